package mail_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"motcua/node/base/probe"
	"motcua/node/mail"
	"motcua/node/testkit/mock/mailbox"
)

func TestAMailServerIsProbedWithoutAMessage(t *testing.T) {
	l := listen(t)
	got := taken(t, &mailbox.Box{User: "dien-an", Secret: "right-password"}, l)
	foreign := httptest.NewUnstartedServer(nil)
	defer foreign.Close()
	go func() {
		if c, err := foreign.Listener.Accept(); err == nil {
			fmt.Fprintf(c, "HTTP/1.1 %d Bad Request\r\n", http.StatusBadRequest)
			c.Close()
		}
	}()
	mute := listen(t)
	defer mute.Close()
	go func() {
		if c, err := mute.Accept(); err == nil {
			c.Close()
		}
	}()
	for _, c := range []struct {
		server, password string
		want             probe.Verdict
		says             string
	}{
		{l.Addr().String(), "right-password", probe.Agrees, ""},
		{l.Addr().String(), "wrong-password", probe.Differs, "refused with 535"},
		{foreign.Listener.Addr().String(), "right-password", probe.Differs, "none of SMTP"},
		{mute.Addr().String(), "right-password", probe.Silent, "closed without an answer"},
	} {
		m := mail.MailServer{
			Server: "smtp://" + c.server, From: "xa@example.vn", User: "dien-an", Secret: write(t, "smtp", c.password),
		}
		found := m.Probe(t.Context())
		if all := fmt.Sprint(found); found[0].Verdict != c.want || !strings.Contains(found[0].Says, c.says) ||
			strings.Contains(all, c.password) || c.want == probe.Agrees && found[1].Verdict != probe.Agrees {
			t.Errorf("%s, want %s %q", all, c.want, c.says)
		}
	}
	if len(*got) != 0 {
		t.Errorf("the probe has sent %v", *got)
	}
}
