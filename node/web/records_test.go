package web

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/records/destruction"
)

func TestAWithdrawnSubmissionIsDestroyedThroughThePages(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	n := p.nodes[commune]
	for _, login := range []string{"xa", "pho", "quay"} {
		p.staff(login, commune)
	}
	quay := p.Accounts["quay"]
	quay.Grants = []directory.Grant{{Office: commune, Role: directory.DeskOfficer}}
	p.putAccount(quay)
	var codes []string
	for _, login := range []string{"hai", "binh", "cuc"} {
		who := n.registered(t, login)
		code := file(t, who, "")
		who.get("/vi/dossiers/" + code).link("/withdraw").fill("/withdraw")
		codes = append(codes, code)
	}
	gone, out, held := codes[0], codes[1], codes[2]
	find := func(b *browser, code string) *browser { return b.get("/en/desk").fill("/desk/find", "find", code) }

	xa := n.officer(t, "xa")
	find(xa, gone).sees("Kept until", "31/12/2028 (2 years)", "Refused, or withdrawn before acceptance")
	xa.get("/en/desk/records").sees("No record has reached the end")
	p.later(3 * 365 * 24 * time.Hour)
	if b := n.officer(t, "quay").get("/en/desk/records/lists"); b.status != http.StatusForbidden {
		t.Errorf("an officer who is no records clerk gets %d", b.status)
	}
	xa = n.officer(t, "xa")
	xa.get("/en/desk/records/classes").sees("Permanent", "No period is set")
	xa.get("/en/desk/records").fill("/records").says("Tick at least one group")
	xa.fill("/records", "group", "class-not_accepted-2026").sees("It proposes to destroy 3 dossiers", "has not confirmed")
	list := xa.path
	xa.link("/sheet").showsPDF()
	xa.get(list).link("/parts/1").sees(gone, out, held, "To be destroyed").link("code=" + out)
	xa.fill("/take-out").says("Fill this in")
	xa.fill("/take-out", "reason", "Còn <b>cần</b>").sees("It proposes to destroy 2 dossiers")
	xa.link("/approve").fill("/approve").sees("1 of 2 approvals", "another person must too")
	pho := n.officer(t, "pho").get(list).link("/approve")
	pho.fill("/approve").says("Fill this in")
	pho.fill("/approve", "decision", "5/QĐ-UBND").sees("The system will destroy 2 dossiers")

	find(xa, held).sees("The dossier is on list HTL-").link("/holds/new")
	xa.fill("/holds/new", "reference", "58/TTr", "year", "năm ngoái").says("in four digits")
	xa.fill("/holds/new", "year", "").sees("58/TTr", held, "In force")
	xa.get(list).sees("some dossiers will stay: held by an order (1)")

	p.later(destruction.Wait)
	must(t, n.Disposal.CarryOut(t.Context()))
	xa = n.officer(t, "xa")
	xa.get(list).sees("Destroyed: 1 dossier", "Database written anew").link("/sheet").showsPDF()
	xa.get(list+"/parts/1?marked").sees("Còn <b>cần</b>", "Stays: held by an order")
	day := p.clock().Format("02/01/2006")
	guest := n.browser(t).get("/en/track").fill("/track", "code", strings.ToLower(gone), "last", "0000")
	for _, b := range []*browser{find(xa, gone), guest} {
		told := strings.Contains(b.text(), gone+" reached the end of its retention, and was destroyed on "+day)
		if !told || b.status != http.StatusGone || strings.Contains(b.text(), "Hải") {
			t.Errorf("%s: %d\n%s", b.path, b.status, b.text())
		}
	}
	xa.get("/en/desk/records/holds").link("/lift").fill("/lift", "ground", "Đã kết luận").sees("Lifted on")
	xa.get("/en/desk/records").fill("/records", "group", "class-not_accepted-2026").link("/call-off")
	xa.fill("/call-off", "reason", "Lập lại sau").sees("It has destroyed nothing", "Lập lại sau")
}
