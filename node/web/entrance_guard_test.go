//go:build e2e

package web

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/account/session"
	"motcua/node/base/i18n"
	"motcua/node/store/peer/vouched"
	accountpages "motcua/node/web/pages/account"
	"motcua/node/web/site"
)

func (w *entranceWorld) namesakeAtADesk(t *testing.T) {
	w.a.register(t, ownerName, "056190000112", "0905000112", "login", "ngoc112")
	reset := func(number string) *browser {
		b := w.a.desk(t, "desk").get("/en/desk/identity").submit("identity", number, "login", "ngoc112")
		return w.seconded(b.sees("has another number").submit("name", ownerName, "do", "reset", "seen", "desk"))
	}
	reset("056185004567").says("another person’s name")
	w.a.signIn(t, "056190000112", password).sees(ownerName)
	reset("056190000121").sees("Hand the code over")
}

func (w *entranceWorld) leftOpen(t *testing.T) {
	o, b := w.a.Office(), w.a.register(t, ownerName, "056190000131", "0905000131")
	a, errAccount := o.Proofs.Holder(vouched.Naming(t.Context(), ownerName, "056190000131"), "056190000131")
	old, errToken := session.Issue(o.Ring.Now(), o.Code, a, time.Now().Add(-time.Hour))
	address, err := url.Parse(w.a.url)
	must(t, errAccount, errToken, err)
	b.get("/en/account/identity").link("/national")
	b.client.Jar.SetCookies(address, []*http.Cookie{{Name: site.CitizenCookie, Value: old, Path: "/"}})
	b.submit("identity", "056185004568", "name", ownerName).sees("Enter your password")
	b.get("/en/account/identity").sees("Not proved").link("/national").sees("Enter your password")
	b.submit("login", a.Identity, "password", password).isAt("/en/account/identity").link("/national")
	b.submit("identity", a.Identity, "name", ownerName).sees("Proved by VNeID")
}

func (w *entranceWorld) nextPerson(t *testing.T) {
	w.a.register(t, ownerName, "056190000141", "0905000141")
	b := w.a.browser(t).get("/en/sign-in").link("/national").submit("identity", "056190000141", "name", ownerName)
	left := b.sees("An account names your").path
	b.get("/en/sign-in").submit("login", "056190000141", "password", password).fill("/sign-out")
	b.get(left).says("Begin again")
}

func (w *entranceWorld) bounds(t *testing.T) {
	o, now := w.a.Office(), time.Now()
	limiter := session.NewLimiter(func() time.Time { return now })
	w.a.register(t, ownerName, "056190000151", "0905000151")
	w.a.register(t, "Lê Văn Khác", "056090000152", "0905000151")
	h, c := &accountpages.SignInPages{Accounts: &o.Accounts, Limiter: limiter}, &site.Request{R: &http.Request{}}
	for name, want := range map[string]int{"0905000151": 5, "056190000151": 9} {
		n := 0
		for ; n < 9 && limiter.Try(name, c.Address()) == 0; n++ {
			h.Right(c, name)
		}
		if n != want {
			t.Errorf("%s: %d right passwords at once, want %d", name, n, want)
		}
	}

	codes := account.NewCodes(&o.Proofs, o.Notifier.Carrier, limiter)
	sent := func(accounts int) (n int) {
		for i := range 220 {
			a := directory.Account{
				ID: directory.AccountID(fmt.Sprint(i % accounts)), Login: "ngoc", Phone: fmt.Sprintf("0906000%03d", i),
			}
			if _, err := codes.AskToConfirm(t.Context(), i18n.EN, a, directory.ByPhone); err == nil {
				<-w.letters
				n++
			}
		}
		return n
	}
	if one, all := sent(1), sent(220); one != 4 || one+all != 200 {
		t.Errorf("one account has %d messages sent, and the others %d", one, all)
	}
	var err error
	named := vouched.Naming(t.Context(), ownerName, "")
	for i := 0; i < 220 && err == nil; i++ {
		_, err = codes.AskToRecover(named, i18n.EN, fmt.Sprint("nobody", i), directory.ByPhone)
	}
	if !errors.Is(err, account.ErrManyCodes) {
		t.Errorf("220 lost passwords at once: %v", err)
	}
}

func (w *entranceWorld) mandatesAfterRecovery(t *testing.T) {
	const number, phone, warning = "056190000250", "84905000250", "A new password ends no mandate"
	owner := w.a.register(t, ownerName, number, "0905000250")
	owner.get("/en/account").link("/confirm/phone").fill("phone").submit("code", w.code(t, phone))
	atDesk := func(do string) *browser {
		b := w.a.desk(t, "desk").get("/en/desk/identity").submit("identity", number)
		return w.seconded(b.submit("name", ownerName, "do", do, "seen", "desk"))
	}
	atDesk("prove").sees("is proved")
	form := owner.get("/en/mandates/give").form("/give")
	for range 2 { // it is told once
		owner.send(form, "", nil, "name", lanName, "identity", lanNumber, "matter", "*", "power", "send").sees()
	}
	w.code(t, phone)

	b := w.forgets(t, number, "phone")
	b.submit("code", w.code(t, phone), "new", nextPassword, "again", nextPassword).sees(warning, lanName)

	code := regexp.MustCompile(`\w{4}(-\w{4}){3}`).FindString(atDesk("reset").text())
	b = w.a.browser(t).get("/en/reset").submit("login", number, "code", code, "new", password, "again", password)
	b.submit("login", number, "password", password).sees(warning).link("/end").fill("/end").sees("is ended")
	w.code(t, phone)
	w.a.signIn(t, number, password).isAt("/en/dossiers")

	desk := w.a.desk(t, "desk").get("/en/desk/mandates").submit("identity", number, "seen", "true").link("/give")
	desk.submit("giver", ownerName, "name", lanName, "identity", lanNumber, "matter", "*", "power", "send")
	w.seconded(desk).sees()
	w.code(t, phone)
}

func TestBehalfAnOfficerIsToldOfAResetByProvinceIT(t *testing.T) {
	w := newEntranceWorld(t)
	n := &node{Office: w.a.Office()}
	look := func() {
		n.Accounts.RefreshStaff(t.Context())
		n.doJob(t, "behalf/staff")
	}
	look()
	const own = "chu.tich@example.vn"
	w.a.desk(t, "signatory").get("/en/desk/account/profile").submit("email", own).sees(own)
	look()
	w.order(w.directory, "/account/edit", map[string]any{"who": "signatory", "profile": map[string]string{"email": ""}})
	w.order(w.directory, "/account/reset", map[string]string{"who": "signatory"})
	look()
	select {
	case m := <-w.told:
		if m.To != own {
			t.Errorf("the notice went to %s, want the earlier address", m.To)
		}
	case <-time.After(time.Minute):
		t.Error("nobody is told")
	}
}

func TestAReplacedAddressGetsALastNotice(t *testing.T) {
	w := newEntranceWorld(t)
	const old = "cu@example.vn"
	owner := w.a.register(t, ownerName, "056190000411", "0905000411", "email", old)
	owner.get("/en/account").link("/confirm/email").fill("email").submit("code", w.code(t, old)).sees("Confirmed")

	owner.get("/en/account/profile").submit("email", "moi@example.vn").sees()
	if len(w.letters) != 1 {
		t.Fatalf("%d messages were sent, want 1", len(w.letters))
	}
	if m := <-w.letters; m.To != old || strings.Contains(m.Text, "moi@") {
		t.Errorf("%s is told: %s", m.To, m.Text)
	}
}
