package web

import (
	"context"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/law"
	"motcua/node/result"
)

// readOnlyDirectory shows an editor the tables of a province, and no proposals.
type readOnlyDirectory struct {
	p *province
}

func (d readOnlyDirectory) Get(_ context.Context, _ string, out any) error {
	if c, ok := out.(*admin.Catalogue); ok {
		c.Offices = khanhhoa.Offices2025()
		c.Procedures = d.p.full.Procedures
		c.Annexes = d.p.Annexes
	}
	return nil
}

func (readOnlyDirectory) Post(context.Context, string, any, any) error { return nil }

// editorOf appoints an editor at the first ward, and signs them in.
func editorOf(t *testing.T, p *province, login string) *browser {
	n := p.nodes[firstWard]
	n.Centre.As = func(directory.Account) admin.Tool { return readOnlyDirectory{p: p} }
	p.staff(login, firstWard)
	b := n.officer(t, login)
	n.enrol(b)

	a := p.Accounts[login]
	a.Grants = append(a.Grants, directory.Grant{Office: firstWard, Role: directory.Editor})
	a.Version++
	p.putAccount(a)
	return b
}

func TestADepartmentsListBeginsWithWhatIsReceivedMost(t *testing.T) {
	t.Parallel()
	p, _, clerk := onlyOffice(t, firstWard)
	clerk.takesWhole(1, "1.004873")

	editor := editorOf(t, p, "bientap").get("/en/desk/province").sees("See the corrections")
	editor.get("/en/desk/province/confirm?department=H32.02").sees("at 1 of 1 offices", "no rate yet", "its own")
	if first := editor.omits("1.014027").first(`id="p-([\d.]+)"`); first != "1.004873" {
		t.Errorf("the list begins with %s, want the procedure that was received", first)
	}
}

// TestTheCivilStatusLawEnds rehearses 1 March 2027. The citation of the next law is made up: its text is not known.
func TestTheCivilStatusLawEnds(t *testing.T) {
	t.Parallel()
	const code, old, leftOut = "1.004873", "60/2014/QH13", "Không dẫn 60/2014/QH13"
	const ended, watch = "đã hết hiệu lực từ 01/03/2027", "/vi/desk/province/law/act?number=" + old
	p, _, _ := onlyOffice(t, firstWard)
	n := p.nodes[firstWard]
	var clerk, hai *browser
	goTo := func(day directory.Date) {
		p.later(day.Time().Add(9 * time.Hour).Sub(p.clock()))
		clerk = n.officer(t, "xa")
		hai = n.portalOf(t, "hai")
	}
	decides := func(at string) {
		clerk.get(at+"/draft").proposes("", nil,
			"outcome", "approved", "field-born", "02/03/1950", "field-sex", "female", "field-ethnic_group", "Kinh",
			"field-nationality", "Việt Nam", "field-paper", "Căn cước", "field-residence", "Thôn Đông",
			"field-time", "now", "field-status", "single", "field-purpose", "other", "field-other_purpose", "Vay vốn",
		).sees("Đã trình")
		clerk.get(at + "/review").fill("/tick").fill(queuePage).sees()
	}

	// On the Friday before, only the editor is warned.
	goTo("2027-02-26")
	editorOf(t, p, "truoc").get(watch).sees("sẽ hết hiệu lực", "01/03/2027", code)
	draft := hai.get("/vi/procedures/" + code).omits(ended).link("/start").fill("/start").sees().path
	hai.postsForm(draft, p.sampleOf(code, "")...)
	issued, open := clerk.takesWhole(1, code), clerk.takesWhole(2, code)
	decides(issued)
	clerk.resultSays(issued, old)
	signed := resultAt(clerk, issued)
	clerk.get(open + "/draft").omits(leftOut)

	// On Monday everybody is told, and the work goes on.
	goTo("2027-03-01")
	editorOf(t, p, "sau").get(watch).sees("đã hết hiệu lực", code, "Giấy xác nhận tình trạng hôn nhân")
	hai.get("/vi/procedures/" + code).sees(ended).get(draft + "/check").fill("/submit").sees()
	clerk.takesWhole(3, code)
	words, err := result.Words([]byte(clerk.get(open + "/draft").sees(leftOut).get(open + "/draft/pdf").body))
	must(t, err)
	if strings.Contains(words, old) || !strings.Contains(words, "123/2015") {
		t.Errorf("want the decrees without the law: %s", words)
	}

	// One entry of the editor puts the next law on the result of the open dossier.
	next, _ := law.Parse(nil).Act("03/2026/QH16")
	next.Citation = "Luật thử số 03/2026/QH16 ngày 01/01/2026"
	p.Annexes = append(p.Annexes, law.Parse(nil).With(next).Annex())
	clerk.get(open + "/draft").omits(leftOut)
	decides(open)
	clerk.resultSays(open, next.Citation)
	if resultAt(clerk, issued) != signed {
		t.Error("the issued result has changed")
	}
}
