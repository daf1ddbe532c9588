//go:build e2e

package web

import (
	"maps"
	"net/http"
	"strings"
	"testing"
	"time"

	"motcua/node/testkit/chromium"
	"motcua/node/testkit/printtest"
	"motcua/node/web/pages/payment"
)

const (
	bothSign   = "cần nhiều người ký: Nguyễn Thị Hồng (Bên nữ); Trần Văn Minh (Bên nam)"
	toTheWard  = "Kính gửi: Ủy ban nhân dân phường Vĩnh Hòa"
	madeOnTime = "Vĩnh Hòa, ngày 25 tháng 11 năm 2026"
)

func TestAnybodyGetsTheBlankForm(t *testing.T) {
	_, n := officialProvince(t)
	b := n.browser(t).get("/vi/procedures/" + marriageCode).sees("chỗ ký cho nhiều người: Bên nữ; Bên nam")
	b.link("/print").printed("TỜ KHAI ĐĂNG KÝ KẾT HÔN", "Kính gửi: ....", "ngày ...... tháng")
	b.get("/en/procedures/" + birthCode).omits("Several people").omits("system's own")
	b.link("/print").printed("Quê quán: ....")
	b.get("/en/procedures/2.000815").sees("system's own").link("/print").printed("người yêu cầu: ....")
	if b.get("/vi/procedures/9.999999/print"); b.status != http.StatusNotFound {
		t.Errorf("an unknown procedure: status %d", b.status)
	}
}

func TestAFilledFormPrintsForThoseWhoSeeItsAnswers(t *testing.T) {
	p, n := officialProvince(t)
	p.staff("moi", island)
	hai := n.registered(t, "hai.nguyen").opensForm(marriageCode)
	draft := strings.TrimSuffix(hai.path, "/form")
	hai.fill("/form", p.sampleOf(marriageCode, "")...).get(draft + "/check").sees(bothSign)
	hai.link("/print").printed("Họ, chữ đệm, tên Nguyễn Thị Hồng Trần Văn Minh", toTheWard, madeOnTime)
	other := n.registered(t, "sau.tran")
	if other.get(draft + "/print"); other.status != http.StatusNotFound {
		t.Errorf("another's draft: status %d", other.status)
	}
	alias := strings.TrimPrefix(hai.get(draft+"/check").fill("/submit").path, "/vi/submissions/")
	xa := n.officer(t, "xa")
	at := xa.get("/vi/desk/submissions/" + alias).sees(bothSign).link("/desk/print/").path
	xa.printed(alias, "Trần Văn Minh")
	xa.get("/vi/desk/submissions/" + alias).fill("/accept")

	p.later(48 * time.Hour)
	hai, xa = n.browser(t).get("/vi/sign-in").signInAs("hai.nguyen"), n.officer(t, "xa")
	looks := func() int { return strings.Count(hai.get("/vi/dossiers/"+firstCode).text(), "Cán bộ xa") }
	before := looks()
	given := xa.get(at).printed(firstCode+", in ngày 27/11/2026", toTheWard, madeOnTime)
	if looks() != before+1 {
		t.Errorf("the print is not among the looks: %s", hai.text())
	}
	if hai.sees(bothSign).link(firstCode + "/print"); hai.body != string(given) {
		t.Error("desk and applicant have different forms")
	}
	stranger := n.browser(t).get("/vi/sign-in").signInAs("sau.tran")
	for name, b := range map[string]*browser{
		"another citizen": stranger.get("/vi/dossiers/" + firstCode + "/print"),
		"another office":  p.nodes[island].officer(t, "moi").get(at), "nobody": n.browser(t).get(at),
	} {
		if strings.HasPrefix(b.body, "%PDF") {
			t.Errorf("%s gets the form", name)
		}
	}
}

func TestTheCounterPrintsTheFormBeforeAndAfterItReceives(t *testing.T) {
	p, n := officialProvince(t)
	xa := n.officer(t, "xa").link("/desk/counter")
	p.setLine(commune, false)
	xa.omits("In tờ khai để ký").enter("identity", hoaCard)
	xa.enter("phone", "0905123456", "q", marriageCode).sees("Bên nữ; Bên nam")
	presses := func(typed ...string) *browser { // in another tab
		tab, f := *xa, *xa.last()
		f.values, tab.forms, tab.links = maps.Clone(f.values), nil, nil
		return tab.send(f, "", nil, typed...)
	}
	presses("print", "filled").printed("Lê Thị Hoa", "07/05/1990", "056190000456", madeOnTime)
	presses("print", "filled", "form-wife.born", "31/02/1990").says("rồi in lại")
	blank := presses("print", "blank", "form-wife.born", "31/02/1990").printed(toTheWard, "ngày ...... tháng")
	if strings.Contains(printtest.Pages(t, blank)[0], "Hoa") {
		t.Error("the blank form is filled in")
	}
	xa.enter(append(p.sampleOf(marriageCode, payment.FormPrefix), "look", "1")...).sees(bothSign)
	before := presses("print", "filled").printed("Nguyễn Thị Hồng Trần Văn Minh", toTheWard)
	if len(n.roots()) > 0 {
		t.Fatal("printing has received the dossier")
	}
	for i := 0; i < 4 && len(n.roots()) == 0; i++ {
		xa.enter("confirm", "store")
	}
	after := xa.sees("Đã tiếp nhận", bothSign).link("/desk/print/").printed(firstCode)
	text := func(pdf []byte) string { _, s, _ := strings.Cut(printtest.Pages(t, pdf)[0], "CỘNG HÒA"); return s }
	if text(before) == "" || text(before) != text(after) {
		t.Errorf("signed was %s\nand received is %s", text(before), text(after))
	}
}

func TestAReleasedFormPrintsWithItsApplicant(t *testing.T) {
	p := newProvince(t)
	xa := acceptedAtCommune(t, p)
	xa.link("/desk/print/").printed("người yêu cầu: Nguyễn Văn Hải", haiNumber, "tên) Nguyễn Văn Hải", firstCode)
}

func TestTheCounterPrintsTheFormInATabOfItsOwn(t *testing.T) {
	_, n := officialProvince(t)
	k := n.keyboard(t, "xa")
	k.types(numberOf(1) + "\nNguyễn Thị Hường\t0905123456\tThôn Văn Đăng\n")
	k.types(marriageCode + "\n").sees("In tờ khai để ký")
	k.eval(`addEventListener("submit", (e) => { window.held = e.defaultPrevented; e.preventDefault() })`)
	k.Click(chromium.CSS("[name=print]"))
	if held := k.eval("window.held"); held != "false" {
		t.Errorf("the script has kept the button from opening its tab: %s", held)
	}
	if k.shot("print"); len(n.roots()) > 0 {
		t.Error("the button has received the dossier")
	}
}
