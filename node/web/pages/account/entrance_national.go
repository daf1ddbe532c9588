package account

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"net/url"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/account"
	"motcua/node/account/oidc"
	"motcua/node/account/session"
	"motcua/node/account/signinlog"
	"motcua/node/account/sso"
	"motcua/node/account/techid"
	"motcua/node/base/i18n"
	"motcua/node/casework/customer"
	"motcua/node/store/env"
	"motcua/node/store/peer/vouched"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// A browser has the first cookie while it is at the national identity, and the second while it has no account yet.
const (
	attemptCookie = "motcua-national"
	shownCookie   = "motcua-shown"
	nationalLife  = 15 * time.Minute
)

// Why somebody goes to the national identity.
const (
	toSignIn  = "sign-in"
	toProve   = "prove"
	toRecover = "recover"
)

// adopter puts the dossiers of counters into an account whose number was proved.
type adopter interface {
	Adopt(ctx context.Context, actor, a directory.Account) (customer.Confirmed, error)
}

// nationalIdentityPages sign citizens and officers in by the national identity.
type nationalIdentityPages struct {
	factors  *factorPages
	links    adopter
	proofs   *account.Proofs
	settings sso.National
	shown    *session.Shelf[visitor]
	techIDs  *techid.Register
	signIn   *SignInPages
}

// visitor is somebody whom the national identity has signed in.
type visitor struct {
	account.Shown
	techID string
	token  *client.Token
}

// showing returns a context whose requests show the visitor's token.
func (h *nationalIdentityPages) showing(c *site.Request, v visitor) context.Context {
	return client.WithToken(c.R.Context(), v.token)
}

// holder finds the account that has or claims a visitor's number.
func (h *nationalIdentityPages) holder(c *site.Request, v visitor) (directory.Account, error) {
	ctx := vouched.Naming(h.showing(c, v), v.Name, v.Identity)
	return h.proofs.Holder(ctx, v.Identity)
}

// enter signs a visitor in to a proved account. A TechID that cannot be stored keeps nobody out.
func (h *nationalIdentityPages) enter(c *site.Request, a directory.Account, v visitor, next, notice string) error {
	if err := h.techIDs.Keep(c.R.Context(), a, v.techID); err != nil {
		c.Log.Warn("the id of a national account was not kept", "account", a, "err", err)
	}
	return h.signIn.enter(c, a, signinlog.National, client.Claim{Token: v.token}, next, notice)
}

func (h *nationalIdentityPages) entrance(c *site.Request) ui.Entrance {
	e := site.EntranceOf(c)
	_, e.National = h.settings.Service()
	return e
}

func (h *nationalIdentityPages) identity(c *site.Request, a directory.Account) error {
	return showWays(c, h.entrance(c).Identity(a))
}

// refuse shows the sign-in page with a fault, so that the other ways are at hand.
func (h *nationalIdentityPages) refuse(c *site.Request, next, fault string) error {
	h.signIn.auth.Greet(c)
	return h.signIn.show(c, "", next, faultAt(c, "", fault)...)
}

func (h *nationalIdentityPages) failed(c *site.Request, next string, err error) error {
	switch {
	case errors.Is(err, oidc.ErrDeclined):
		return h.refuse(c, next, "vneid.declined")
	case errors.Is(err, oidc.ErrLevel):
		return h.refuse(c, next, "vneid.level")
	case errors.Is(err, oidc.ErrKind):
		return h.refuse(c, next, "vneid.kind")
	case errors.Is(err, oidc.ErrOldCard):
		return h.refuse(c, next, "vneid.old_card")
	}
	c.Log.Warn("the national identity has signed nobody in", "err", err)
	return h.refuse(c, next, "vneid.down")
}

// beginProof asks for the password of a session that was left open. That form leads back to the page before: the
// pages' policy lets no form lead to another site.
func (h *nationalIdentityPages) beginProof(c *site.Request, a directory.Account) error {
	if c.NeedsPassword(a) || signedInFor(c) >= account.AccountFresh {
		return askForPassword(c, site.EntranceOf(c).To("/account/identity"))
	}
	return h.begin(toProve)(c)
}

func (h *nationalIdentityPages) begin(why string) site.Handler {
	return func(c *site.Request) error {
		service, ok := h.settings.Service()
		next, origin := site.EntranceOf(c).Next, h.factors.keySite(c).Origin
		switch {
		case !ok || !h.signIn.auth.Line.Line():
			return h.refuse(c, next, "vneid.down")
		case origin == "": // the service sends people back to the portal's address alone
			return h.signIn.show(c, "", next, faultAt(c, "", "vneid.elsewhere", h.signIn.door.portal())...)
		case h.signIn.Limiter.Ask(c.Address()) > 0:
			return h.refuse(c, next, "fault.too_many")
		}
		attempt := oidc.Attempt{Secret: string(c.Here) + "/" + rand.Text(), Callback: origin + sso.Callback}
		to, err := service.Begin(c.R.Context(), attempt, string(c.Lang))
		if err != nil {
			return h.failed(c, next, err)
		}
		remember(c, attemptCookie, url.Values{
			"secret": {attempt.Secret}, "why": {why}, "next": {next}, "lang": {string(c.Lang)}, "door": {signInPath(c)},
		}.Encode(), nationalLife)
		return goTo(c, to)
	}
}

// back is the one address to which the service returns. The cookie says in which language, and at which door.
func (h *nationalIdentityPages) back(c *site.Request) error {
	kept, _ := url.ParseQuery(c.Cookie(attemptCookie))
	if l, ok := i18n.ParseLang(kept.Get("lang")); ok {
		c.Lang = l
	}
	if kept.Get("door") == "/desk/sign-in" {
		c.Site = ui.Desk
	}
	next := c.Next(kept.Get("next"))
	attempt := oidc.Attempt{Secret: kept.Get("secret"), Callback: h.factors.keySite(c).Origin + sso.Callback}
	service, ok := h.settings.Service()
	if !ok || !attempt.Began(c.R.URL.Query()) || h.signIn.Limiter.Ask(c.Address()) > 0 {
		return h.refuse(c, next, "vneid.old")
	}
	remember(c, attemptCookie, "", -time.Second)
	p, token, err := service.EndWithToken(c.R.Context(), attempt, c.R.URL.Query(), c.Now)
	h.settings.Note(c.R.Context(), err)
	if err != nil {
		h.signIn.log.Failed(c.R.Context(), signinlog.National, c.Origin())
		return h.failed(c, next, err)
	}
	shown := account.Shown{Way: directory.ByNational, Identity: p.Identity, Name: p.Name}
	if p.Chip {
		shown.Way = directory.ByChip
	}
	v := visitor{shown, p.TechID, token}
	if c.Site == ui.Desk {
		return h.officer(c, v, next)
	}
	return h.citizen(c, v, kept.Get("why"), next)
}

// officer stands in for the password alone: a second factor is asked as after it.
func (h *nationalIdentityPages) officer(c *site.Request, s visitor, next string) error {
	a, err := h.proofs.Officer(s.Identity)
	if errors.Is(err, account.ErrNoRole) {
		h.signIn.log.Failed(c.R.Context(), signinlog.National, c.Origin())
		return h.refuse(c, next, "vneid.no_officer")
	}
	if err != nil {
		return err
	}
	return h.signIn.enter(c, a, signinlog.National, client.Claim{Token: s.token}, next, "")
}

// citizen never opens an account that only claims the number: a stranger may have made it, and may know its password.
func (h *nationalIdentityPages) citizen(c *site.Request, s visitor, why, next string) error {
	holder, err := h.holder(c, s)
	who, in := h.signIn.auth.SignedIn(c)
	proves, path := why == toProve && in && !(holder.Proved() && holder.ID == who.ID), "/sign-in/national/account"
	switch {
	case env.OutOfReach(err):
		return h.refuse(c, next, "fault.no_directory")
	case err != nil:
		return err
	case proves && signedInFor(c) >= account.AccountFresh+nationalLife:
		// A namesake must not take an account that was left open. The browser's cookie says "why", so ask here too.
		return askForPassword(c, ui.Entrance{Lang: c.Lang, Next: next}.To("/account/identity"))
	case proves:
		return h.prove(c, who.Account, s, cmp.Or(next, c.Base()+"/account"))
	case holder.Proved() && holder.Disabled:
		h.signIn.log.Failed(c.R.Context(), signinlog.National, c.Origin(), holder.ID)
		return h.refuse(c, next, "fault.closed")
	case holder.Proved() && why != toRecover:
		return h.enter(c, holder, s, next, "")
	case holder.Proved():
		path = "/sign-in/national/password"
	}
	remember(c, shownCookie, h.shown.Put(s), 0)
	return goTo(c, ui.Entrance{Lang: c.Lang, Next: next}.To(path))
}

// prove gives the number to an account whose password was shown, and goes in.
func (h *nationalIdentityPages) prove(c *site.Request, a directory.Account, s visitor, next string) error {
	a, err := h.proofs.Prove(h.showing(c, s), a, a, s.Shown)
	switch {
	case errors.Is(err, account.ErrOtherPerson):
		return h.refuse(c, next, "vneid.other_person")
	case directory.CodeOf(err) == directory.Known:
		return h.refuse(c, next, "vneid.has_account")
	case directory.CodeOf(err) == directory.Denied:
		return h.failed(c, next, err)
	case env.OutOfReach(err):
		return h.refuse(c, next, "fault.no_directory")
	case err != nil:
		return err
	}
	if _, err := h.links.Adopt(c.R.Context(), a, a); err != nil {
		c.Log.Error("dossiers of counters not put into a proved account", "account", a, "err", err)
	}
	return h.enter(c, a, s, next, "proved")
}

// forget drops whom the national identity has shown in this browser: the next person at it could set their password.
func (h *nationalIdentityPages) forget(c *site.Request) { h.shown.Take(c.Cookie(shownCookie)) }

// newcomer is somebody whom the national identity has signed in a moment ago.
type newcomer struct {
	visitor
	holder directory.Account // of the number; zero for none
	form   url.Values        // nil unless one was sent
}

// known lets newcomers through to a handler.
func (h *nationalIdentityPages) known(do func(*site.Request, ui.Entrance, newcomer) error) site.Handler {
	return func(c *site.Request) (err error) {
		s, ok := h.shown.Get(c.Cookie(shownCookie))
		if !ok {
			return h.refuse(c, site.EntranceOf(c).Next, "vneid.old")
		}
		n := newcomer{visitor: s}
		if n.holder, err = h.holder(c, s); err == nil {
			n.form, err = site.PostedForm(c)
		}
		if err != nil {
			return err
		}
		return do(c, site.EntranceOf(c), n)
	}
}

func (n newcomer) page(e ui.Entrance) ui.Ways {
	return e.NationalAccount(n.Name, n.holder.ID != "", site.TypedAll(n.form))
}

func (h *nationalIdentityPages) firstVisit(c *site.Request, e ui.Entrance, n newcomer) error {
	if n.form == nil {
		return showWays(c, n.page(e))
	}
	to, faults := site.TypedContact(c.Lang, n.form, true)
	faults = slices.Concat(faults, ui.Overlong(c.Lang, ui.ContactFields(c.Lang, to.Phone, to.Email, to.Address)...),
		passwordFaults(c.Lang, n.form.Get("new"), n.form.Get("again")))
	if len(faults) > 0 {
		return showWays(c, n.page(e), faults...)
	}
	if n.holder.Proved() {
		return h.refuse(c, e.Next, "vneid.has_account")
	}
	a, err := h.proofs.Open(c.R.Context(), n.Shown, to, n.form.Get("new"))
	if err != nil {
		return refusedWays(c, n.page(e), "", err)
	}
	next, _ := h.signIn.codes.welcome(c, a, n.form.Get("once"), e.Next)
	c.R = c.R.WithContext(h.signIn.Accounts.WithPassword(c.R.Context(), a.ID, n.form.Get("new")))
	return h.prove(c, a, n.visitor, next)
}

func (h *nationalIdentityPages) claimed(c *site.Request, e ui.Entrance, n newcomer) error {
	if n.form == nil || n.holder.ID == "" {
		return showWays(c, n.page(e))
	}
	a, fault, err := h.signIn.prove(c, n.holder.Login, n.form.Get("password"))
	if err != nil {
		return err
	}
	if fault != "" {
		return showWays(c, n.page(e), faultAt(c, "password", fault)...)
	}
	c.R = c.R.WithContext(h.signIn.Accounts.WithPassword(c.R.Context(), a.ID, n.form.Get("password")))
	return h.prove(c, a, n.visitor, e.Next)
}

func (h *nationalIdentityPages) password(c *site.Request, e ui.Entrance, n newcomer) error {
	p := e.NationalPassword(n.Name)
	if n.form == nil {
		return showWays(c, p)
	}
	if faults := passwordFaults(c.Lang, n.form.Get("new"), n.form.Get("again")); faults != nil {
		return showWays(c, p, faults...)
	}
	a, err := h.proofs.Recover(h.showing(c, n.visitor), n.holder.ID, n.Way, n.Identity, n.form.Get("new"))
	if err != nil {
		return refusedWays(c, p, "", err)
	}
	return h.enter(c, a, n.visitor, e.Next, "recovered")
}
