package web

import (
	"errors"
	"net/http"
	"net/url"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/front"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/session"
	"motcua/node/sso"
)

// entrancePages are the ways into an account beside login and password.
type entrancePages struct {
	cards    *cardPages
	codes    *codePages
	door     *doorPages
	national *nationalIdentityPages
	passkeys *passkeyPages
	tools    *toolPages
}

func wireEntrance(s *site, o *office.Office, n Node) *entrancePages {
	e := new(entrancePages)
	e.door = &doorPages{
		edition: n.Edition, gate: s.gate, here: o.Code, offices: n.Offices, sessions: s.sessions, signIns: &o.SignIns,
		today: o.Today,
	}
	e.door.office = front.NewOffice(e.door, o.Now)
	e.national = &nationalIdentityPages{
		factors: s.factors, links: &o.Links, proofs: &o.Proofs, settings: sso.National{Premises: o.Premises},
		shown: session.NewShelf[people.Shown](o.Now, nationalLife), signIn: s.signIn,
	}
	e.passkeys = &passkeyPages{
		ceremonies: session.NewCeremonies(o.Now), door: e.door, factors: s.factors, proofs: &o.Proofs, signIn: s.signIn,
	}
	e.codes = &codePages{
		codes: people.NewCodes(&o.Proofs, o.Notifier.Carrier, s.limiter), national: e.national, repeats: s.repeats,
		signIn: s.signIn,
	}
	e.cards = &cardPages{
		codes: session.NewShelf[people.ResetCode](o.Now, people.AccountFresh), door: e.door, links: &o.Links,
		proofs: &o.Proofs, repeats: s.repeats, roles: o.Roles,
	}
	tools := &sso.Tools{Premises: o.Premises, Rights: &o.Rights, Revocations: o.Revocations}
	e.tools = newToolPages(tools, e.door, s.repeats)
	s.signIn.door, s.signIn.national, s.signIn.passkeys = e.door, e.national, e.passkeys
	s.account.door, s.framer.door = e.door, e.door.address
	s.menu.link(menuWork, "card.title", "/desk/identity", e.cards.atDesk)
	s.menu.link(menuWork, "mandate.title", deskMandates, e.cards.atDesk)
	s.menu.link(menuOffice, "tools.title", "/desk/tools", o.Rights.IsAdmin)
	return e
}

func (e *entrancePages) portalRoutes(gt *gate, add func(string, handler)) {
	form := func(path string, h handler) { add("GET "+path, h); add("POST "+path, h) }
	owner := func(h func(*call, directory.Account) error) handler { return gt.self(stageNone, lately(h)) }
	add("GET "+front.EnterPath, e.door.enter)
	add("GET "+front.BackPath, e.door.back)
	add("POST /sign-in/key", e.passkeys.signInDo)
	add("GET /sign-in/national", e.national.begin(toSignIn))
	add("GET /sign-in/national/back", e.national.back)
	form("/sign-in/national/account", e.national.known(e.national.firstVisit))
	form("/sign-in/national/claimed", e.national.known(e.national.claimed))
	form("/sign-in/national/password", e.national.known(e.national.password))
	form("/forgot", e.codes.forgot)
	form("/forgot/code/{ticket}", e.codes.recover)
	add("GET /forgot/national", e.national.begin(toRecover))
	add("GET /account/identity", gt.self(stageNone, e.national.identity))
	add("GET /account/identity/national", gt.self(stageNone, e.national.beginProof))
	form("/account/confirm/{way}", owner(e.codes.send))
	form("/account/confirm/{way}/{ticket}/confirm", gt.self(stageNone, e.codes.confirm))
	form("/account/key", owner(e.passkeys.add))
	form("/account/passkeys/{key}/remove", owner(e.passkeys.remove))
	form("/tools/open/{ticket}", e.tools.open)
}

func (e *entrancePages) deskRoutes(gt *gate, add func(string, handler)) {
	form := func(path string, h handler) { add("GET "+path, h); add("POST "+path, h) }
	add("GET /desk/sign-in/national", e.national.begin(toSignIn))
	form("/desk/identity", gt.officer(fresh(e.cards.find)))
	add("GET /desk/identity/{code}", gt.officer(e.cards.code))
	form("/desk/tools", gt.officer(fresh(e.tools.list)))
	form("/desk/tools/remove/{tool}", gt.officer(fresh(e.tools.remove)))
	add("GET /desk/tools/open/{ticket}", e.tools.open)
}

// before serves what programs ask, in front of the pages and their guard: it reads no cookie.
func (e *entrancePages) before(pages http.Handler) http.Handler {
	mux := http.NewServeMux()
	e.door.office.Mount(mux)
	e.tools.provider.Mount(mux, issuerPath)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, pattern := mux.Handler(r); pattern != "" {
			mux.ServeHTTP(w, r)
		} else {
			pages.ServeHTTP(w, r)
		}
	})
}

// withPassword is for changes of a citizen's account. The directory makes them only for an office that was shown the
// password, so whoever came in by another way is asked for it first.
func withPassword(h func(*call, directory.Account) error) func(*call, directory.Account) error {
	return func(c *call, a directory.Account) error {
		if c.door == page.Portal && a.Verifier == "" {
			return askForPassword(c, c.r.URL.RequestURI())
		}
		return h(c, a)
	}
}

// lately is withPassword for what adds a way into the account: a session that was left open is not enough.
func lately(h func(*call, directory.Account) error) func(*call, directory.Account) error {
	return withPassword(func(c *call, a directory.Account) error {
		within := people.AccountFresh
		if c.r.Method == http.MethodPost {
			within += people.FormGrace
		}
		if signedInFor(c) >= within {
			return askForPassword(c, c.r.URL.RequestURI())
		}
		return h(c, a)
	})
}

func signedInFor(c *call) time.Duration { return c.now().Sub(time.Unix(c.signed.Issued, 0)) }

func askForPassword(c *call, next string) error {
	return c.seeDone("/sign-in?next="+url.QueryEscape(next), "ask_password")
}

// entranceOf makes pages that lead on to where this request is going.
func entranceOf(c *call) page.Entrance {
	return page.Entrance{Lang: c.l, Next: c.next(c.r.URL.Query().Get("next"))}
}

// showWays shows a page whose forms come back to this address.
func showWays(c *call, p page.Ways, faults ...page.Problem) error {
	at := entranceOf(c).To(pathOf(c))
	c.path = strings.TrimPrefix(at, c.base())
	return c.show(p.Sent(at, page.Form{Once: newOnce(), Problems: faults}))
}

// refusedWays shows a page again with the words for an error beside a field. An error without words is returned.
func refusedWays(c *call, p page.Ways, field string, err error) error {
	for cause, key := range map[error]string{
		people.ErrNotSent: "code.not_sent", people.ErrManyCodes: "code.many", people.ErrWrongCode: "code.wrong",
		people.ErrOldCode: "code.old", people.ErrOtherPerson: "card.other_person", session.ErrKey: "passkey.refused",
	} {
		if errors.Is(err, cause) {
			return showWays(c, p, page.Problem{Field: field, Text: c.l.T(key)})
		}
	}
	faults, err := changeFault(c.l, field, err)
	if err != nil {
		return err
	}
	return showWays(c, p, faults...)
}

// goTo is call.see for a whole address.
func goTo(c *call, address string) error {
	http.Redirect(c.w, c.r, address, http.StatusSeeOther)
	return nil
}

// remember gives the browser a cookie for a step of signing in; a negative life takes it away.
func remember(c *call, name, value string, life time.Duration) {
	http.SetCookie(c.w, &http.Cookie{
		Name: name, Value: value, Path: "/", MaxAge: int(life / time.Second), HttpOnly: true,
		SameSite: http.SameSiteLaxMode, Secure: c.r.TLS != nil,
	})
}

func remembered(c *call, name string) string {
	if k, err := c.r.Cookie(name); err == nil {
		return k.Value
	}
	return ""
}

// signInPath is the sign-in page of this call's door.
func signInPath(c *call) string { return strings.TrimSuffix(c.account(), "account") + "sign-in" }
