package account

import (
	"errors"
	"net/http"
	"net/url"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/account/entrypoint"
	"motcua/node/account/session"
	"motcua/node/account/sso"
	"motcua/node/casework/dualcontrol"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// entrance has the ways of signing in. They lead to each other, so they are made together.
type entrance struct {
	signIn   SignInPages
	door     frontPages
	national nationalIdentityPages
	passkeys passkeyPages
	codes    CodePages
	cards    cardPages
	behalf   BehalfPages
	tools    *toolPages
}

func newEntrance(h *site.Host, factors *factorPages, slots *Slots) *entrance {
	o, e := h.Office, new(entrance)
	tools := &sso.Tools{Env: o.Env, Rights: &o.Rights, Revocations: o.Revocations}
	codes := h.Services.Codes
	*e = entrance{
		behalf: BehalfPages{Service: h.Services.Behalf},
		signIn: SignInPages{
			Accounts: &o.Accounts, auth: h.Auth, Limiter: h.Limiter, sessions: h.Sessions, signIns: &o.SignIns,
			signer: h.Signer, door: &e.door, national: &e.national, passkeys: &e.passkeys, slots: slots,
			codes: &e.codes, log: factors.log,
		},
		door: frontPages{
			edition: h.Edition, auth: h.Auth, here: o.Code, offices: h.Offices, sessions: h.Sessions,
			signIns: &o.SignIns, today: o.Today, office: entrypoint.NewOffice(&e.door, o.Now), log: factors.log,
			centre: o.Portal.Copies.Centre, premises: o.Env,
		},
		national: nationalIdentityPages{
			factors: factors, links: &o.Links, proofs: &o.Proofs, settings: sso.National{Env: o.Env},
			shown: session.NewShelf[visitor](o.Now, nationalLife), signIn: &e.signIn, techIDs: &o.TechIDs,
		},
		passkeys: passkeyPages{
			ceremonies: session.NewCeremonies(o.Now), door: &e.door, factors: factors, proofs: &o.Proofs,
			signIn: &e.signIn,
		},
		codes: CodePages{
			Codes: codes, national: &e.national, centre: o.Portal.Copies.OtherCentre,
			Repeats: h.Repeats, signIn: &e.signIn, sends: o.Notifier.SendsCodes,
		},
		cards: cardPages{
			codes: session.NewShelf[account.ResetCode](o.Now, account.AccountFresh), door: &e.door, links: &o.Links,
			proofs: &o.Proofs, roles: o.Roles, behalf: &e.behalf,
		},
		tools: newToolPages(tools, &e.door, h.Auth),
	}
	return e
}

func (e *entrance) mountPortal(h *site.Host) {
	self := func(serve site.DeskHandler) site.Handler {
		return h.Auth.Self(site.StageNone, serve)
	}
	h.Portal("GET /register", e.signIn.register)
	h.Portal("POST /register", e.signIn.registerDo)
	h.Portal("GET /sign-in", e.signIn.signIn)
	h.Portal("POST /sign-in", e.signIn.signInDo)
	h.Portal("POST /sign-out", e.signIn.signOut)
	h.Portal("GET "+entrypoint.EnterPath, e.door.enter)
	h.Portal("GET "+entrypoint.BackPath, e.door.back)
	h.Portal("POST /sign-in/key", e.passkeys.signInDo)
	h.Portal("GET /sign-in/national", e.national.begin(toSignIn))
	h.Portal("GET /sign-in/national/back", e.national.back)
	h.Portal("GET POST /sign-in/national/account", e.national.known(e.national.firstVisit))
	h.Portal("GET POST /sign-in/national/claimed", e.national.known(e.national.claimed))
	h.Portal("GET POST /sign-in/national/password", e.national.known(e.national.password))
	h.Portal("GET POST /forgot", e.codes.forgot)
	h.Portal("GET POST /stop", e.codes.undo)
	h.Portal("GET POST /forgot/code/{ticket}", e.codes.recover)
	h.Portal("GET /forgot/national", e.national.begin(toRecover))
	h.Portal("GET /account/identity", self(e.national.identity))
	h.Portal("GET /account/identity/national", self(e.national.beginProof))
	h.Portal("GET POST /account/confirm/{way}", self(lately(e.codes.send)))
	h.Portal("GET POST /account/confirm/{way}/{ticket}/confirm", self(e.codes.confirm))
	h.Portal("GET POST /account/key", self(lately(e.passkeys.add)))
	h.Portal("GET POST /account/passkeys/{key}/remove", self(recently(e.passkeys.remove)))
	h.Portal("GET POST /tools/open/{ticket}", e.tools.open)
	e.door.office.Mount(h.ProgramRoutes())
	e.tools.provider.Mount(h.ProgramRoutes(), issuerPath)
}

func (e *entrance) mountDesk(h *site.Host) {
	h.DeskEntrance("GET /desk/sign-in", e.signIn.signIn)
	h.DeskEntrance("POST /desk/sign-in", e.signIn.signInDo)
	h.DeskEntrance("GET POST "+site.UnlockPath, e.signIn.unlock)
	h.DeskEntrance("GET POST "+site.UnlockPath+"/left", e.signIn.timeLeft)
	h.DeskEntrance("POST /desk/sign-out", e.signIn.signOut)
	h.DeskEntrance("GET /desk/sign-in/national", e.national.begin(toSignIn))
	h.DeskEntrance("GET /desk/tools/open/{ticket}", e.tools.open)
	h.Desk("GET POST /desk/identity", site.Reauthenticated(e.cards.find))
	h.Desk("GET /desk/identity/{code}", e.cards.code)
	h.Desk("GET POST /desk/tools", site.Reauthenticated(e.tools.list))
	h.Desk("GET POST /desk/tools/remove/{tool}", site.Reauthenticated(e.tools.remove))
	h.Menu.Add(site.Entry{
		Group: site.MenuCounter, Rank: 70, Label: "card.title", Path: "/desk/identity", Icon: "card",
		About: "about.card", For: e.cards.atDesk,
	})
	h.Menu.Add(site.Entry{
		Group: site.MenuSystem, Rank: 40, Label: "tools.title", Path: "/desk/tools", Icon: "key",
		About: "about.tools", For: h.Office.Rights.IsAdmin,
	})
}

// WithPassword is for changes of a citizen's account. The directory makes them only for an office that was shown the
// password, so whoever came in by another way is asked for it first.
func WithPassword(h site.DeskHandler) site.DeskHandler {
	return func(c *site.Request, a directory.Account) error {
		if c.Site == ui.Portal && c.NeedsPassword(a) {
			return askForPassword(c, c.R.URL.RequestURI())
		}
		return h(c, a)
	}
}

// lately is WithPassword for what adds a way into the account: a session that was left open is not enough.
func lately(h site.DeskHandler) site.DeskHandler {
	return WithPassword(recently(h))
}

// recently demands a recent sign-in of any kind, at an office that was once shown the password.
func recently(h site.DeskHandler) site.DeskHandler {
	return func(c *site.Request, a directory.Account) error {
		within := account.AccountFresh
		if c.R.Method == http.MethodPost {
			within += account.FormGrace
		}
		if a.Verifier == "" || signedInFor(c) >= within {
			return askForPassword(c, c.R.URL.RequestURI())
		}
		return h(c, a)
	}
}

func signedInFor(c *site.Request) time.Duration { return c.Now().Sub(time.Unix(c.Session.Issued, 0)) }

func askForPassword(c *site.Request, next string) error {
	return c.RedirectDone("/sign-in?next="+url.QueryEscape(next), "ask_password")
}

// showWays shows a page whose forms come back to this address.
func showWays(c *site.Request, p ui.Ways, faults ...ui.Problem) error {
	at := site.EntranceOf(c).To(site.PathOf(c))
	c.OwnPath = strings.TrimPrefix(at, c.Base())
	return c.Show(p.Sent(at, site.NewForm(faults...)))
}

// refusedWays shows a page again with the words for an error beside a field. An error without words is returned.
func refusedWays(c *site.Request, p ui.Ways, field string, err error) error {
	if errors.Is(err, account.ErrPasswordWeak) {
		return showWays(c, p, faultAt(c, "new", "password.weak")...)
	}
	for cause, key := range map[error]string{
		account.ErrNotSent: "code.not_sent", account.ErrManyCodes: "code.many", account.ErrWrongCode: "code.wrong",
		account.ErrOldCode: "code.old", account.ErrOtherPerson: "card.other_person", session.ErrKey: "passkey.refused",
		dualcontrol.ErrUnconfirmed: "behalf.not_yet",
	} {
		if errors.Is(err, cause) {
			return showWays(c, p, faultAt(c, field, key)...)
		}
	}
	faults, err := changeFault(c, field, err)
	if err != nil {
		return err
	}
	return showWays(c, p, faults...)
}

// goTo is call.see for a whole address.
func goTo(c *site.Request, address string) error {
	http.Redirect(c.W, c.R, address, http.StatusSeeOther)
	return nil
}

// remember gives the browser a cookie for a step of signing in; a negative life takes it away. With zero it ends with
// the browser.
func remember(c *site.Request, name, value string, life time.Duration) {
	http.SetCookie(c.W, &http.Cookie{
		Name: name, Value: value, Path: "/", MaxAge: int(life / time.Second), HttpOnly: true,
		SameSite: http.SameSiteLaxMode, Secure: c.R.TLS != nil,
	})
}

// signInPath is the sign-in page of this call's door.
func signInPath(c *site.Request) string {
	return strings.TrimSuffix(c.AccountPath(), "account") + "sign-in"
}
