package web

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"motcua/node/testkit/scantest"
)

// secretOf reads the secret from the confirmation of a dossier, in another tab.
func (b *browser) secretOf(code string) string {
	b.t.Helper()
	tab := *b
	return tab.get("/vi/submissions/" + code).first(`secret=([0-9A-Z]{5}-[0-9A-Z]{5})`)
}

// registersAsHai fills the whole form of a new account.
func (b *browser) registersAsHai() *browser {
	b.t.Helper()
	return b.fill("/register", "name", "Nguyễn Văn Hải", "identity", haiNumber, "phone", haiPhone,
		"login", "hai.nguyen", "password", password)
}

// files hands in a draft, and returns the submission code.
func (b *browser) files() string {
	b.t.Helper()
	at, code := b.drafts()
	b.get(at + "/check").fill("/submit").sees(code)
	return code
}

func (b *browser) findsNone(paths ...string) {
	b.t.Helper()
	for _, path := range paths {
		if b.get(path).status != http.StatusNotFound {
			b.t.Errorf("%s answers %d at %s", path, b.status, b.path)
		}
	}
}

func TestTheCodeOfADraftOpensThatDraftAlone(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	n := p.nodes[commune]
	hai := n.asGuest(t)
	shared, code := hai.drafts()
	other, otherCode := hai.drafts()
	helper := n.browser(t).opens(code, haiPhone).get(shared + "/check").hasThePaper()

	later := hai.files()
	p.carry()
	n.officer(t, "xa").get("/vi/desk/submissions/" + later).fill("/accept")
	hai.get("/vi/dossiers/" + firstCode).hasThePaper()
	helper.get("/vi/dossiers").sees().omits(later).omits(firstCode).omits(other).link(shared)
	helper.findsNone("/vi/dossiers/"+later, "/vi/dossiers/"+firstCode, "/vi/submissions/"+later+"/receipt", other,
		other+"/file", "/vi/dossiers/"+later+"/evidence", "/vi/dossiers/"+later+"/withdraw")

	own, _ := helper.drafts()
	hai.findsNone(own)
	helper.opens(otherCode, haiPhone).get("/vi/dossiers").sees().omits(firstCode)
	for _, at := range []string{shared, other, own} {
		helper.get("/vi/dossiers").link(at).sees()
	}

	check := helper.get(shared + "/check").form("/submit")
	hai.get(shared + "/check").fill("/submit").sees(code)
	helper.send(check, "", nil).omits(code).findsNone("/vi/dossiers/"+code, shared)
}

func TestACodeOpensOneDossierAtEveryPortalAndForAnAccount(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	hai := p.nodes[commune].asGuest(t)
	first, second := hai.files(), hai.files()
	firstSecret, secondSecret := hai.secretOf(first), hai.secretOf(second)
	draft, _ := hai.drafts()
	p.carry()
	p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/" + second).fill("/accept")
	p.carry()
	for _, n := range p.nodes {
		b := n.browser(t).opens(first, firstSecret).hasThePaper()
		b.findsNone("/vi/dossiers/"+second, "/vi/dossiers/"+firstCode, draft)
		b.opens(second, secondSecret).get("/vi/dossiers").sees(first).link("/dossiers/" + firstCode).hasThePaper()
	}

	b := p.nodes[commune].browser(t).opens(first, firstSecret)
	b.get("/vi/dossiers").link("/register").registersAsHai()
	b.sees("đã được đưa vào tài khoản", first).omits(firstCode).omits(draft)
	b.opens(second, secondSecret).sees(firstCode).omits(draft)
	hai.get(draft).sees()
}

// limit gives a member of staff the roles that they have for one field alone.
func (p *province) limit(login, field string) {
	a := p.Accounts[login]
	a.Grants, a.Version = slices.Clone(a.Grants), a.Version+1
	for i := range a.Grants {
		a.Grants[i].Fields = []string{field}
	}
	p.putAccount(a)
}

func TestADeskOpensNoDraftOfAnotherField(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	p.limit("xa", "land")
	_, code := p.nodes[commune].asGuest(t).drafts()
	desk := p.nodes[commune].officer(t, "xa").get(counterPath+"/draft").enter("code", code, "phone", haiPhone)
	desk.omits("Nguyễn Văn Hải").stuck(http.StatusForbidden)
}

func TestAPhonesLinkEndsWithItsOfficersSessionOrRight(t *testing.T) {
	t.Parallel()
	for why, end := range map[string]func(p *province, desk *browser){
		"sign-out": func(_ *province, desk *browser) { desk.get("/en/desk").fill("/sign-out") },
		"password": func(_ *province, desk *browser) {
			desk.get("/en/desk/account/password").
				fill("/password", "old", password, "new", nextPassword, "again", nextPassword).sees()
		},
		"another field": func(p *province, _ *browser) { p.limit("xa", "land") },
		"closed account": func(p *province, _ *browser) {
			a := p.Accounts["xa"]
			a.Disabled, a.Version = true, a.Version+1
			p.putAccount(a)
		},
	} {
		t.Run(why, func(t *testing.T) {
			p, _, desk, at := scanningDesk(t)
			n := p.nodes[commune]
			link := desk.fill("/scan", "do", "phone").first(`(/en/phone/\w+)`)
			phone := n.browser(t).get(link).sees("Take page 1")
			f := phone.form(link)
			end(p, desk)
			n.Accounts.RefreshStaff(t.Context())
			if phone.attach(f, "late.jpg", scantest.Written("Mat sau")).status != http.StatusGone {
				t.Errorf("the link answers %d", phone.status)
			}
			if why == "sign-out" && strings.Contains(n.officer(t, "xa").get(at+"/scan").sees("No pages").body, link) {
				t.Error("the next session shows the link")
			}
		})
	}
}

func TestAGuestsFieldsAreNotRememberedByTheBrowser(t *testing.T) {
	t.Parallel()
	b := filingProvince(t).nodes[commune].browser(t).get("/vi/guest")
	if field := b.first(`(<input[^>]* name="identity"[^>]*>)`); !strings.Contains(field, `autocomplete="off"`) {
		t.Errorf("the identity number is suggested to the next person: %s", field)
	}
}
