package web

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"motcua/node/testkit/officetest"
	"motcua/node/web/site"
)

func TestASessionHoldsElsewhereOnlyWithItsVoucher(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	here, other := p.nodes[commune], p.nodes[island]
	here.registered(t, "hai")
	hai := p.Accounts["hai"]

	local := here.forged(t, here, hai, site.CitizenCookie)
	local.get("/en/dossiers").sees("This portal holds no dossier of yours")
	code := file(t, local, "")
	local.get("/en/dossiers").sees(code, "has not confirmed this sign-in", "Sign in again")
	if page := local.get("/en/dossiers/H32.22327-261125-0099").text(); !strings.Contains(page, "works only here") {
		t.Errorf("a dossier that is not here shows: %s", page)
	}

	address := officetest.MustOf(url.Parse(here.url))
	visitor := here.forged(t, other, hai, site.CitizenCookie)
	s := officetest.MustOf(other.Session(visitor.client.Jar.Cookies(address)[0].Value))
	visitor.get("/en/dossiers/" + code).sees("works only where you signed in")

	opens := func(voucher string) bool {
		visitor.client.Jar.SetCookies(address, []*http.Cookie{{Name: "motcua-voucher-citizen", Value: voucher, Path: "/"}})
		return strings.Contains(visitor.get("/en/dossiers/"+code).text(), "to khai.pdf")
	}
	another := s
	another.Nonce[0]++
	if opens(p.Voucher(another)) {
		t.Error("the voucher of another session opens the dossier")
	}
	if !opens(p.Voucher(s)) {
		t.Error("the session's own voucher does not open the dossier")
	}
	if strings.Contains(visitor.text(), "has not confirmed") {
		t.Error("a confirmed session is warned")
	}
}

func TestTheCounterWorksWithoutAVoucher(t *testing.T) {
	t.Parallel()
	const advice = "Hãy đăng nhập lại để tra cứu"
	p := newProvince(t)
	p.staff("xa", commune)
	n := p.nodes[commune]
	n.officer(t, "xa").get("/vi/desk/list").sees().omits(advice)
	n.browser(t).get("/vi/forgot").fill("/forgot", "login", haiNumber).says("Nhập họ và tên")
	alias := fileWhole(t, n.asGuest(t), "Vĩnh Hòa")

	p.setLine(commune, false)
	clerk := n.officer(t, "xa").get("/vi/desk/submissions/" + alias).fill("/accept").sees(firstCode).omits(advice)
	if secretOnSlip(clerk) == "" {
		t.Error("offline the slip has no secret")
	}

	p.setLine(commune, true)
	clerk.get("/vi/desk/list").sees(advice)
}

func TestTheCentreRecoversPasswords(t *testing.T) {
	t.Parallel()
	p, _, _, _ := inboxProvince(t, centreReceives)
	ward := p.nodes[firstWard].browser(t)
	ward.get("/vi/forgot").sees("Gửi mã qua")

	for _, n := range p.nodes {
		n.Press.Nodes = withPortals{p.tables()}
	}
	ward.get("/vi/forgot").sees("Nhận mã tại cổng của tỉnh").omits("Gửi mã qua")
	if link := "https://" + string(theCentre) + ".example/vi/forgot"; !strings.Contains(ward.body, link) {
		t.Errorf("no link to %s", link)
	}
	p.nodes[theCentre].browser(t).get("/vi/forgot").sees("Gửi mã qua")
}
