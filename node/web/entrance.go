package web

import (
	"errors"
	"net/http"
	"net/url"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/front"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/session"
	"motcua/node/sso"
)

// entrance has the ways of signing in. They lead to each other, so they are made together.
type entrance struct {
	signIn   signInPages
	door     doorPages
	national nationalIdentityPages
	passkeys passkeyPages
	codes    codePages
	cards    cardPages
	tools    *toolPages
}

func newEntrance(h *host, factors *factorPages, slots *accountSlots) *entrance {
	o, e := h.office, new(entrance)
	tools := &sso.Tools{Premises: o.Premises, Rights: &o.Rights, Revocations: o.Revocations}
	*e = entrance{
		signIn: signInPages{
			accounts: &o.Accounts, gate: h.gate, limiter: h.limiter, sessions: h.sessions, signIns: &o.SignIns,
			signer: h.Signer, door: &e.door, national: &e.national, passkeys: &e.passkeys, slots: slots,
		},
		door: doorPages{
			edition: h.Edition, gate: h.gate, here: o.Code, offices: h.Offices, sessions: h.sessions,
			signIns: &o.SignIns, today: o.Today, office: front.NewOffice(&e.door, o.Now),
		},
		national: nationalIdentityPages{
			factors: factors, links: &o.Links, proofs: &o.Proofs, settings: sso.National{Premises: o.Premises},
			shown: session.NewShelf[people.Shown](o.Now, nationalLife), signIn: &e.signIn,
		},
		passkeys: passkeyPages{
			ceremonies: session.NewCeremonies(o.Now), door: &e.door, factors: factors, proofs: &o.Proofs,
			signIn: &e.signIn,
		},
		codes: codePages{
			codes: people.NewCodes(&o.Proofs, o.Notifier.Carrier, h.limiter), national: &e.national,
			repeats: h.repeats, signIn: &e.signIn,
		},
		cards: cardPages{
			codes: session.NewShelf[people.ResetCode](o.Now, people.AccountFresh), door: &e.door, links: &o.Links,
			proofs: &o.Proofs, repeats: h.repeats, roles: o.Roles,
		},
		tools: newToolPages(tools, &e.door, h.repeats),
	}
	return e
}

func (e *entrance) mountPortal(h *host) {
	self := func(serve func(*call, directory.Account) error) handler { return h.gate.self(stageNone, serve) }
	h.portal("GET /register", e.signIn.register)
	h.portal("POST /register", e.signIn.registerDo)
	h.portal("GET /sign-in", e.signIn.signIn)
	h.portal("POST /sign-in", e.signIn.signInDo)
	h.portal("POST /sign-out", e.signIn.signOut)
	h.portal("GET "+front.EnterPath, e.door.enter)
	h.portal("GET "+front.BackPath, e.door.back)
	h.portal("POST /sign-in/key", e.passkeys.signInDo)
	h.portal("GET /sign-in/national", e.national.begin(toSignIn))
	h.portal("GET /sign-in/national/back", e.national.back)
	h.portal("GET POST /sign-in/national/account", e.national.known(e.national.firstVisit))
	h.portal("GET POST /sign-in/national/claimed", e.national.known(e.national.claimed))
	h.portal("GET POST /sign-in/national/password", e.national.known(e.national.password))
	h.portal("GET POST /forgot", e.codes.forgot)
	h.portal("GET POST /forgot/code/{ticket}", e.codes.recover)
	h.portal("GET /forgot/national", e.national.begin(toRecover))
	h.portal("GET /account/identity", self(e.national.identity))
	h.portal("GET /account/identity/national", self(e.national.beginProof))
	h.portal("GET POST /account/confirm/{way}", self(lately(e.codes.send)))
	h.portal("GET POST /account/confirm/{way}/{ticket}/confirm", self(e.codes.confirm))
	h.portal("GET POST /account/key", self(lately(e.passkeys.add)))
	h.portal("GET POST /account/passkeys/{key}/remove", self(lately(e.passkeys.remove)))
	h.portal("GET POST /tools/open/{ticket}", e.tools.open)
	e.door.office.Mount(h.programRoutes())
	e.tools.provider.Mount(h.programRoutes(), issuerPath)
}

func (e *entrance) mountDesk(h *host) {
	h.deskEntrance("GET /desk/sign-in", e.signIn.signIn)
	h.deskEntrance("POST /desk/sign-in", e.signIn.signInDo)
	h.deskEntrance("POST /desk/sign-out", e.signIn.signOut)
	h.deskEntrance("GET /desk/sign-in/national", e.national.begin(toSignIn))
	h.deskEntrance("GET /desk/tools/open/{ticket}", e.tools.open)
	h.desk("GET POST /desk/identity", fresh(e.cards.find))
	h.desk("GET /desk/identity/{code}", e.cards.code)
	h.desk("GET POST /desk/tools", fresh(e.tools.list))
	h.desk("GET POST /desk/tools/remove/{tool}", fresh(e.tools.remove))
	h.menu.link(menuWork, 30, "card.title", "/desk/identity", e.cards.atDesk)
	h.menu.link(menuOffice, 40, "tools.title", "/desk/tools", h.office.Rights.IsAdmin)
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
