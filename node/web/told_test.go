package web

import (
	"net"
	"net/textproto"
	"strings"
	"testing"
	"time"

	"motcua/node/mail"
	"motcua/node/testkit/mock/mailbox"
)

// TestTheDeskSeesWhoWasNotTold: first on the page of the dossier, and in what has not arrived; and no log holds the
// address that the mail server repeats.
func TestTheDeskSeesWhoWasNotTold(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer l.Close()
	asked := make(chan string, 9)
	go (&mailbox.Box{Refuse: func(to string) error {
		asked <- to
		return &textproto.Error{Code: 550, Msg: "5.1.1 <" + to + "> unknown"}
	}}).Serve(l)
	post := &mail.Post{Hasty: true}
	post.Set(mail.Settings{Mail: &mail.MailServer{Server: "smtp://" + l.Addr().String(), From: "xa@vidu.gov.vn"}})
	n := p.nodes[commune]
	n.Notifier.Carrier = post
	n.background(t)

	hai := p.nodes[island].registered(t, "hai.nguyen")
	hai.get("/vi/account/profile").fill("/profile", "email", "hai@nham.vn")
	alias := file(t, hai, "Vĩnh Hòa")
	p.carry()
	xa := n.officer(t, "xa")
	xa.get("/vi/desk/submissions/" + alias).link("/ask")
	xa.fill("/ask", "title-0", "Bản vẽ", "other-0", "Chưa nộp")
	if to := <-asked; to != "hai@nham.vn" {
		t.Errorf("written to %q", to)
	}
	for deadline := time.Now().Add(time.Minute); !strings.Contains(xa.get("/vi/desk/submissions/"+alias).text(),
		"không đến được hai@nham.vn"); {
		if time.Now().After(deadline) {
			t.Fatalf("the desk sees nothing: %s", xa.text())
		}
	}
	xa.sees("Chưa báo được cho người nộp", "cần bổ sung", "550 5.1.1", "Hãy gọi điện")
	xa.get("/vi/desk/outbox").sees("Chưa báo được cho người nộp", alias)
	p.carry()
	hai.get("/vi/dossiers").link("/dossiers/" + alias).sees("Bản vẽ")
	hai.fill("/reply").link("/papers")
	hai.attach(hai.forms[uploadForm(hai)], "ban ve.pdf", pdf).fill("/papers", "continue", "true").fill("/submit")
	p.carry()
	if xa.get("/vi/desk/outbox"); strings.Contains(xa.text(), "Chưa báo được") {
		t.Error("he has replied, and is still to be called")
	}
	if strings.Contains(p.log.String(), "nham.vn") {
		t.Errorf("a log holds the address:\n%s", p.log.String())
	}
}
