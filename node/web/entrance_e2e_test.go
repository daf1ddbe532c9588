//go:build e2e

package web

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"motcua/directory"
	"motcua/node/account/techid"
	"motcua/node/testkit/mock/identitymock"
)

// The stories share one province, for founding it takes longer than they do. The last two take it apart.
func TestTheWaysIn(t *testing.T) {
	w := newEntranceWorld(t)
	t.Run("by any name", w.byAnyName)
	t.Run("lost password by code", w.lostPasswordByCode)
	t.Run("a code ends with a change of the password", w.codeAfterAnotherPassword)
	t.Run("lost password at a desk", w.lostPasswordAtADesk)
	t.Run("a desk takes the number from a claimer", w.deskAgainstClaimer)
	t.Run("the owner stops a recovery", w.ownerStopsARecovery)
	t.Run("strangers are masked", w.strangersAreMasked)
	t.Run("mandates are told and reviewed", w.mandatesAfterRecovery)
	t.Run("national identity", w.nationalIdentity)
	t.Run("national identity takes the number from a claimer", w.nationAgainstClaimer)
	t.Run("national identity for enterprises, and the accounts' ids", w.nationForEnterprises)
	t.Run("national identity for officers and on a bad day", w.nationForOfficers)
	t.Run("a namesake at a desk", w.namesakeAtADesk)
	t.Run("a session that was left open proves nothing", w.leftOpen)
	t.Run("the next person at a computer", w.nextPerson)
	t.Run("bounds", w.bounds)
	t.Run("tool for staff", w.toolForStaff)
	t.Run("tool for citizens", w.toolForCitizens)
	t.Run("one sign-in", w.oneSignIn)
	t.Run("line cut", w.lineCut)
	t.Run("a living node", w.livingNode)
}

func (w *entranceWorld) byAnyName(t *testing.T) {
	w.a.register(t, ownerName, "056190000001", "0905000001", "email", "ngoc@example.vn")
	w.a.register(t, "Trần Văn Cháu", "056200000002", "0905000001", "password", nextPassword)
	for _, name := range []string{"+84 905 000 001", "056 190 000 001", "Ngoc@Example.vn"} {
		w.b.signIn(t, name, password).sees(ownerName)
	}
	w.b.signIn(t, "0905.000.001", nextPassword).sees("Trần Văn Cháu")
	w.b.signIn(t, "056190000001", nextPassword).says("is not right")
	w.a.register(t, "Trần Văn Ông", "056050000003", "0905000001")
	w.b.signIn(t, "0905000001", password).says("Several accounts")
	w.a.desk(t, deskIdentity).sees("Cán bộ desk")

	b := w.a.browser(t).get("/vi/search?q=khai+sinh").link("/sign-in").link("/en/sign-in")
	b.submit("login", "056190000001", "password", "wrong").submit("password", password).isAt("/en/search?q=khai+sinh")
}

// forgets asks for a code at an office that does not know the owner.
func (w *entranceWorld) forgets(t *testing.T, login, way string) *browser {
	return w.b.browser(t).get("/en/account").link("/forgot").submit("login", login, "name", ownerName, "way", way)
}

func (w *entranceWorld) lostPasswordByCode(t *testing.T) {
	owner := w.a.register(t, ownerName, "056190000011", "0905000011", "email", "code@example.vn")
	ask := func(name, way string) *browser {
		return w.forgets(t, name, way).sees("If there is")
	}
	set := func(b *browser, code string) *browser {
		return b.submit("code", code, "new", nextPassword, "again", nextPassword)
	}
	ask("0905999999", "phone")
	if ask("0905000011", "phone"); len(w.letters) != 0 {
		t.Fatal("a code went to a telephone that is not confirmed")
	}
	for way, to := range map[string]string{"phone": "84905000011", "email": "code@example.vn"} {
		owner.get("/en/account").link("/confirm/"+way).fill(way).submit("code", "1").says("is not right")
		owner.submit("code", w.code(t, to)).sees("Confirmed. If you forget")
	}
	guesser := ask("056190000011", "phone")
	for range 5 {
		set(guesser, "1").says("is not right")
	}
	set(guesser, w.code(t, "84905000011")).says("tried too often")

	late, early := ask("056190000011", "phone"), w.code(t, "84905000011")
	owner.get("/en/account/profile").submit("phone", "0905000012").get("/en/account").sees("Not confirmed")
	w.code(t, "84905000012")
	set(late, early).says("has ended")

	b := ask("0905000012", "email")
	page, code := b.path, w.code(t, "code@example.vn")
	set(b, code[:4]+" "+code[4:]).isAt("/en/account").link("/history").sees("set anew by a code sent by e-mail")
	set(b.get(page), code).says("has ended")
	w.a.signIn(t, "056190000011", password).says("is not right")
	w.a.signIn(t, "056190000011", nextPassword).sees("waiting period")
	w.b.signIn(t, "056190000011", nextPassword).sees(ownerName)
	owner.get("/en/account").isAt("/en/sign-in")
}

// useDeskCode has a person set a password with the code that a desk shows.
func (w *entranceWorld) useDeskCode(t *testing.T, desk *browser, number string) *browser {
	t.Helper()
	code := regexp.MustCompile(`\w{4}(-\w{4}){3}`).FindString(desk.sees("Hand the code over").text())
	b := w.a.browser(t).get("/en/account").link("/forgot").link("/reset")
	b.submit("login", number, "code", code, "new", nextPassword, "again", nextPassword)
	return b.submit("login", number, "password", nextPassword).isAt("/en/account")
}

func (w *entranceWorld) lostPasswordAtADesk(t *testing.T) {
	const scan = "056190000021||" + ownerName + "|01011990|Nữ|Thôn 1|15042021"
	w.b.register(t, "tran thi bich ngoc", "056190000021", "0905000021").get("/en/account").sees("Not proved")
	if b := w.a.desk(t, "admin").get("/en/desk/identity"); b.status != http.StatusForbidden {
		t.Errorf("somebody without the desk's role gets %d", b.status)
	}
	desk := w.a.desk(t, "desk").get("/en/desk/menu").link("/desk/identity").submit("identity", scan).sees("… 021")
	desk.submit("phone", "", "do", "reset").says("There is a problem").submit("phone", "", "seen", "desk")
	w.b.signIn(t, "0905000021", password).isAt("/en/dossiers")
	w.seconded(desk)
	w.b.signIn(t, "0905000021", password).says("is not right")
	w.useDeskCode(t, desk, "056190000021").sees("Proved at a one-stop desk", ownerName).
		link("/history").sees("Cán bộ desk")
}

func (w *entranceWorld) deskAgainstClaimer(t *testing.T) {
	claimer := w.a.register(t, "Lê Văn Khác", "056190000031", "0905000031", "login", "khac")
	desk := w.a.desk(t, "desk").get("/en/desk/identity").submit("identity", "056190000031")
	desk.submit("name", ownerName, "do", "reset", "seen", "chip")
	w.seconded(desk).says("another person’s name")
	w.seconded(desk.submit("phone", "0905000032", "do", "open"))
	w.useDeskCode(t, desk, "056190000031").sees("by the card’s chip")
	claimer.get("/en/account").sees("another account proved")

	desk.get("/en/desk/identity").submit("identity", "056090000033", "login", "khac")
	desk.submit("name", "Lê Văn Khác", "do", "prove", "seen", "desk")
	w.seconded(desk).sees("is proved")
	claimer.get("/en/account").sees("056090000033", "Proved").link("/history").sees("Identity number lost", "Cán bộ desk")
}

func (w *entranceWorld) nationalIdentity(t *testing.T) {
	person := []string{"identity", "056190000041", "name", ownerName}
	w.a.register(t, "Ngoc", "056190000041", "0905000041")
	b := w.a.browser(t).get("/en/account").link("/national").submit(person...).sees("An account names your")
	b.submit("password", "wrong").says("is not right").submit("password", password)
	b.isAt("/en/account").sees("Proved by VNeID", ownerName)

	b = w.b.browser(t).get("/en/account").link("/national").submit(person...).isAt("/en/account")
	b.link("/profile").sees("Enter your password").link("/forgot").link("/national").submit(person...)
	b.submit("new", nextPassword, "again", nextPassword).isAt("/en/account/profile")

	other := w.a.register(t, "Lê Văn Khác", "056090000042", "0905000042")
	prove := func() *browser { return other.get("/en/account").link("/identity").link("/national") }
	prove().submit("identity", "056190000043", "name", ownerName).says("another person’s")
	prove().submit("identity", "056090000042", "name", "Lê Văn Khác", "how", "chip").sees("Proved by the card’s chip")
}

func (w *entranceWorld) nationAgainstClaimer(t *testing.T) {
	claimer := w.a.register(t, ownerName, "056190000051", "0905000051")
	b := w.a.browser(t).get("/en/account").link("/national").submit("identity", "056190000051", "name", ownerName)
	b.submit("phone", "0905000052", "new", nextPassword, "again", nextPassword).
		submit("code", w.code(t, "84905000052")).sees("Proved by VNeID", "0905000052")
	claimer.get("/en/account").sees("another account proved")
	w.b.signIn(t, "056190000051", password).says("is not right")
	b.get("/en/sign-in/national/password").says("Begin again")
}

func (w *entranceWorld) nationForEnterprises(t *testing.T) {
	const taxCode, company = "0100109106", "Công ty TNHH Thử Nghiệm"
	begin := func() *browser { return w.a.browser(t).get("/en/account").link("/national") }
	begin().submit("identity", taxCode, "name", company, "how", "organisation").says("an enterprise with a tax code")
	begin().submit("identity", "225123456", "name", ownerName).says("only an old card’s number")
	b := begin().submit("identity", taxCode, "name", company)
	b.submit("phone", "0905000061", "new", nextPassword, "again", nextPassword).
		submit("code", w.code(t, "84905000061")).sees("Proved by VNeID", company, taxCode)

	o := w.a.Office()
	a, err := o.Proofs.Holder(t.Context(), taxCode)
	id, errID := o.TechIDs.Serve(t.Context(), "", techid.Account{ID: a.ID, Identity: taxCode})
	if must(t, err, errID); a.Kind != directory.Business || id != identitymock.TechID(taxCode) {
		t.Errorf("an account of the kind %v with the id %q", a.Kind, id)
	}
	report := w.a.Connections(t.Context()).String()
	if !strings.Contains(report, "agrees   the claims") || !strings.Contains(report, "agrees   client id") {
		t.Error(report)
	}
}

func (w *entranceWorld) nationForOfficers(t *testing.T) {
	begin := func(n *realNode) *browser { return n.browser(t).get("/en/desk/list").link("/national") }
	begin(w.a).submit("identity", deskIdentity, "name", "x").isAt("/en/desk/list").sees("Cán bộ desk")
	begin(w.b).submit("identity", deskIdentity, "name", "x").says("exactly one officer")
	begin(w.a).submit("identity", deskIdentity, "name", "x", "how", "low").says("level 2")
	begin(w.a).submit("name", "", "decline", "yes").says("was cancelled")
	b := begin(w.a)
	b.client = begin(w.a).client // the answer comes to another browser
	b.submit("identity", deskIdentity, "name", "x").says("another browser")
	w.dark.Store(true)
	defer w.dark.Store(false)
	begin(w.a).says("cannot be used").submit("login", "desk", "password", password).isAt("/en/desk/list")
}

// stockTool is a program that signs people in with the usual libraries.
type stockTool struct {
	*oidc.Provider
	oauth2.Config
	admin *browser
}

func (w *entranceWorld) tool(t *testing.T, audience string) *stockTool {
	site := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	t.Cleanup(site.Close)
	admin := w.a.desk(t, "admin").get("/en/desk/settings").link("/desk/tools")
	admin.submit("name", "Văn bản", "addresses", "http://example.vn/", "for", audience).says("with https://")
	admin.submit("addresses", site.URL+"/back").says("needs a second officer")
	w.a.desk(t, "signatory").get(confirmationsPage).fill(confirmationsPage).sees()
	shown := admin.submit("addresses", site.URL+"/back").sees("shown once").text()
	m := regexp.MustCompile(`issuer (\S+) client_id (\S+) client_secret (\S+)`).FindStringSubmatch(shown)
	p, err := oidc.NewProvider(t.Context(), m[1])
	must(t, err)
	return &stockTool{p, oauth2.Config{
		ClientID: m[2], ClientSecret: m[3], Endpoint: p.Endpoint(), RedirectURL: site.URL + "/back",
		Scopes: []string{"openid", "profile", "identity", "phone"},
	}, admin}
}

func (tool *stockTool) open(b *browser, more string) *browser {
	return b.get(strings.TrimPrefix(tool.AuthCodeURL("s", oidc.Nonce("n")), b.base) + "&ui_locales=en" + more)
}

func (tool *stockTool) claims(b *browser) (claims map[string]any, _ oauth2.TokenSource) {
	b.t.Helper()
	back, _ := url.Parse(b.isAt("/back?code=").path)
	token, err := tool.Exchange(b.t.Context(), back.Query().Get("code"))
	must(b.t, err)
	id, err := tool.Verifier(&oidc.Config{ClientID: tool.ClientID}).
		Verify(b.t.Context(), token.Extra("id_token").(string))
	must(b.t, err)
	must(b.t, id.Claims(&claims))
	return claims, oauth2.StaticTokenSource(token)
}

func (w *entranceWorld) toolForStaff(t *testing.T) {
	tool, b := w.tool(t, "staff"), w.a.browser(t)
	tool.open(b, "&prompt=none").isAt("/back?error=login_required")
	claims, token := tool.claims(tool.open(b, "").submit("login", "desk", "password", password))
	if got := fmt.Sprint(claims["name"], claims["roles"], claims["nonce"]); got != "Cán bộ desk[desk]n" {
		t.Errorf("the tool learns %v", claims)
	}
	tool.claims(tool.open(b, "&prompt=none"))
	_, err := tool.UserInfo(t.Context(), token)
	if must(t, err); b.get("/en/desk/tools").status != http.StatusForbidden {
		t.Error("a desk officer sees the tools")
	}
	b.get("/en/desk").fill("/sign-out")
	if _, err := tool.UserInfo(t.Context(), token); err == nil {
		t.Error("the token outlives the sign-out")
	}
	tool.admin.link("/remove/" + tool.ClientID).fill(tool.ClientID).sees("is removed")
	tool.open(b, "").says("invalid_client")
}

func (w *entranceWorld) toolForCitizens(t *testing.T) {
	tool, b := w.tool(t, "public"), w.a.register(t, ownerName, "056190000061", "0905000061")
	tool.open(b, "&prompt=none").isAt("/back?error=consent_required")
	tool.open(b, "").sees("+84905000061").send(*b.last(), "", nil, "allow", "no").isAt("/back?error=access_denied")
	claims, _ := tool.claims(tool.open(b, "").send(*b.last(), "", nil, "allow", "yes"))
	if claims["name"] != ownerName || claims["identity_number"] != nil || claims["phone_number_verified"] != false {
		t.Errorf("of an account that has proved nothing the tool learns %v", claims)
	}
}

func (w *entranceWorld) oneSignIn(t *testing.T) {
	atA := w.a.register(t, ownerName, "056190000071", "0905000071")
	atB := atA.atSite(w.b.url).get("/en/account").isAt("/en/account").sees(ownerName)
	atB.fill("/sign-out").sees("signed out")
	atA.get("/en/account").isAt("/en/sign-in")
	atA.submit("login", "0905000071", "password", password).isAt("/en/account")
	atB.get("/en/account").sees(ownerName)
}

func (w *entranceWorld) lineCut(t *testing.T) {
	w.a.register(t, ownerName, "056190000081", "0905000081", "login", "ngoc81")
	w.order(w.a.Admin(), "/line", map[string]bool{"up": false})
	w.a.signIn(t, "0905000081", password).sees(ownerName)
	desk := w.a.desk(t, deskIdentity).get("/en/desk/counter/account")
	desk.submit("identity", "056190000081", "account", "ngoc81", "seen", "yes")
	w.seconded(desk).sees(ownerName)
	w.b.signIn(t, "0905000081", password).get("/en/account").sees("Not proved")
	w.order(w.a.Admin(), "/line", map[string]bool{"up": true})
	w.a.Office().Accounts.WithPassword(t.Context(), "desk", password) // the card waits for an officer's sign-in
	w.a.signIn(t, "0905000081", password).get("/en/account").sees("Proved at a one-stop desk")
}

func (w *entranceWorld) livingNode(t *testing.T) {
	door := w.a.register(t, ownerName, "056190000091", "0905000091").atSite(w.door)
	w.a.stop()
	door.get("/en/search?q=x").isAt("/en/search?q=x").sees(ownerName, "Nha Trang")
	w.doorOff.Store(true)
	w.b.signIn(t, "0905000091", password).sees(ownerName).fill("/sign-out").sees("sign out there too")
	w.doorOff.Store(false)
	w.b.stop()
	door.get("/").says("No office answers")
}
