package account

import (
	"cmp"
	"errors"
	"net/url"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/securitylog"
	"motcua/node/account"
	"motcua/node/account/session"
	"motcua/node/account/signinlog"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// SignInPages let people register, sign in and sign out.
type SignInPages struct {
	log      signinlog.Log
	codes    *CodePages
	Accounts *account.Accounts
	auth     *site.Auth
	Limiter  *session.Limiter
	sessions *account.Sessions
	signIns  *account.SignIns
	signer   site.Signer

	door     *frontPages
	slots    *Slots
	national *nationalIdentityPages
	passkeys *passkeyPages
}

func (h *SignInPages) signIn(c *site.Request) error {
	if c.Site == ui.Portal {
		h.auth.Greet(c)
	}
	next := site.EntranceOf(c).Next
	if h.door.ask(c, next) {
		return nil
	}
	return h.show(c, "", next)
}

// show offers every way of signing in that this office has.
func (h *SignInPages) show(c *site.Request, login, next string, faults ...ui.Problem) error {
	c.OwnPath = strings.TrimPrefix(ui.Entrance{Lang: c.Lang, Next: next}.To(signInPath(c)), c.Base())
	fields := ui.SignInFields(c.Lang, login)
	if c.Site == ui.Desk {
		fields[0].Hint = "" // it speaks of tax codes and passports
	}
	fields = append(fields, ui.Field{
		Name: "stay", Kind: ui.CheckField, Label: c.Lang.T("sign_in.stay"), Hint: c.Lang.T("sign_in.stay_hint"),
		Value: c.R.PostForm.Get("stay"),
	})
	return c.Show(SignIn{
		Form: site.NewForm(faults...), Next: next, Key: h.passkeys.ask(c, next),
		Fields: ui.Beside(fields, faults), National: h.national.entrance(c).National,
	})
}

func (h *SignInPages) signInDo(c *site.Request) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	login, next := directory.NormalLogin(site.Typed(v, "login")), c.Next(v.Get("next"))
	a, fault, err := h.prove(c, login, v.Get("password"))
	if err != nil {
		return err
	}
	if fault != "" {
		return h.show(c, login, next, faultAt(c, "login", fault)...)
	}
	return h.enter(c, a, signinlog.Password, client.Claim{Password: v.Get("password")}, next, "")
}

// prove checks a login and password within the bounds of guessing. The fault is the words for a no, "" for a yes.
func (h *SignInPages) prove(c *site.Request, name, password string) (a directory.Account, fault string, err error) {
	ctx, desk := c.R.Context(), c.Site == ui.Desk
	if desk {
		ctx = session.AtDesk(ctx)
	}
	login := countedAs(name)
	if len(name) > client.MaxLogin { // nobody has it, and the limiter must not keep it
		return a, "fault.sign_in", nil
	}
	if h.Limiter.Try(login, c.Address()) > 0 {
		meant, _ := h.Accounts.Named(name)
		h.log.Throttled(ctx, signinlog.Password, meant...)
		return a, "fault.too_many", nil
	}
	a, err = h.Accounts.AuthenticateFrom(ctx, name, password, desk, device(c, h.Limiter, login))
	if directory.CodeOf(err) == directory.Denied {
		meant, _ := h.Accounts.Named(name) // as many as can be read
		h.log.Failed(ctx, signinlog.Password, c.Origin(), meant...)
	}
	switch directory.CodeOf(err) {
	case "":
		h.Right(c, name)
		h.Accounts.NotePassword(ctx, a, password)
		return a, "", nil
	case directory.Denied:
		return a, h.shut(c, name, err), nil
	case directory.Conflict:
		h.Limiter.RightForSome(login)
		return a, "fault.several", nil
	}
	h.Limiter.Void(login, c.Address())
	switch directory.CodeOf(err) {
	case directory.NoLeader:
		return a, "fault.sign_in_cut", nil
	case directory.Exhausted:
		return a, "fault.too_many", nil
	}
	return a, "", err
}

// countedAs is what the tries of a name are counted under: a number is one, however it is written.
func countedAs(name string) string { return cmp.Or(directory.Alias(name), name) }

// Right tells the limiter of a right password. Anybody can register another's telephone, so at a shared name it must
// not wipe out the wrong ones.
func (h *SignInPages) Right(c *site.Request, name string) {
	if h.Accounts.Shared(name) {
		h.Limiter.RightForSome(countedAs(name))
	} else {
		h.Limiter.Right(countedAs(name), c.Address())
	}
}

// shut words why somebody does not come in. Only who knows the password reads that it was right.
func (h *SignInPages) shut(c *site.Request, name string, err error) string {
	switch {
	case errors.Is(err, account.ErrNoRole):
		h.Right(c, name)
		return "fault.no_role"
	case errors.Is(err, account.ErrClosed):
		h.Right(c, name)
		return "fault.closed"
	case c.Site == ui.Desk && h.passwordVoid(name):
		return "fault.password_void"
	case !errors.Is(err, account.ErrOtherDoor):
		return "fault.sign_in"
	}
	h.Right(c, name)
	if c.Site == ui.Desk {
		return "fault.citizen_door"
	}
	return "fault.other_door"
}

// openSession makes a session the request's, and returns its token.
func (h *SignInPages) openSession(c *site.Request, a directory.Account, shown client.Claim) (token string, err error) {
	if token, err = h.signer.Issue(a); err != nil {
		return "", err
	}
	if c.Session, err = h.signer.Session(token); err != nil {
		return "", err
	}
	if nonce, fixed := shown.FixedNonce(); fixed {
		c.Session.Nonce = nonce
		if token, err = session.WithNonce(h.Accounts.Ring.Now(), c.Session, nonce); err != nil {
			return "", err
		}
	}
	return token, h.signIns.SignedIn(c.R.Context(), a, c.Session, c.Origin())
}

// enter opens a session, has the directory vouch for what was shown, and goes on.
func (h *SignInPages) enter(
	c *site.Request, a directory.Account, way signinlog.Way, shown client.Claim, next, done string,
) error {
	if wait := a.Proofs.AccessWait; wait.Excludes(c.Here, c.Now()) {
		n, _ := h.door.offices.Node(wait.Office)
		return showWait(c, a, n.Portal)
	}
	h.national.forget(c)
	token, err := h.openSession(c, a, shown)
	if err != nil {
		return err
	}
	c.UseVoucher(h.Accounts.Vouch(c.R.Context(), c.Session, shown))
	if a.Name == "" { // the directory names the owner of a passkey only to its voucher
		a = h.sessions.Visitor(c.R.Context(), a)
	}
	h.log.Succeeded(c.R.Context(), way, c.Origin(), a.ID)
	c.Stay(c.R.PostForm.Get("stay") != "")
	c.SetSession(token, c.Session)
	if s := h.auth.Stage(c, a); s == site.StageFactor {
		return c.Redirect("/desk/confirm?next=" + url.QueryEscape(next))
	}
	claimed, err := h.auth.ClaimVisit(c, a)
	if err != nil {
		return err
	}
	regained := done == "recovered" || a.Reset != nil && c.Now().Sub(time.Unix(a.Reset.Used, 0)) < time.Hour
	if done == "" || claimed != "" {
		done = cmp.Or(signInNotice(c, h.Limiter, a), claimed)
	}
	if next == "" {
		next = c.Base() + map[ui.Site]string{ui.Portal: "/dossiers", ui.Desk: "/desk"}[c.Site]
	}
	if regained && c.Site == ui.Portal {
		if err := h.slots.Recovered.Fill(c, Recovered{a, &next}); err != nil {
			return err
		}
	}
	if done != "" {
		c.SetNotice(next, done)
	}
	return h.door.passBy(c, next)
}

// device is where a sign-in comes from, for the directory to tell its owner's devices from strangers': a keyed name of
// the address, which says nothing else.
func device(c *site.Request, limiter *session.Limiter, login string) client.Device {
	source, known := limiter.Source(login, c.Address())
	return client.Device{Source: source, Known: known}
}

// signOut ends the session.
func (h *SignInPages) signOut(c *site.Request) error {
	h.national.forget(c)
	if err := h.auth.EndVisit(c); err != nil {
		return err
	}
	if s, ok := h.auth.Session(c); ok {
		if err := errors.Join(h.slots.SignOut.Fill(c, s), h.sessions.End(c.R.Context(), s)); err != nil {
			return err
		}
		securitylog.Write(c.R.Context(), c.Log, "sign_out", securitylog.OK, s.Account)
	}
	return h.door.leave(c)
}

func (h *SignInPages) register(c *site.Request) error {
	h.auth.Greet(c)
	return c.Show(Register{
		Form: site.NewForm(), Next: c.Next(c.Param("next")),
		Fields: ui.RegisterFields(c.Lang, h.auth.GuestValues(c)),
	})
}

func (h *SignInPages) registerDo(c *site.Request) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	in, faults := typedRegistration(c.Lang, v)
	again := func(faults []ui.Problem) error {
		return c.Show(Register{
			Form: site.NewForm(faults...), Next: c.Next(v.Get("next")),
			Fields: ui.Beside(ui.RegisterFields(c.Lang, site.TypedAll(v)), faults),
		})
	}
	if len(faults) == 0 && h.Limiter.Join(c.Address()) > 0 {
		faults = faultAt(c, "", "fault.too_many")
	}
	if len(faults) > 0 {
		return again(faults)
	}
	a, provisional, err := h.Accounts.Register(c.R.Context(), in)
	if rule := passwordRule(c, h.Accounts, err); rule != "" {
		return again([]ui.Problem{{Field: "password", Text: rule}})
	}
	if directory.CodeOf(err) == directory.Invalid && a.Abroad() {
		return again(faultAt(c, "", "fault.abroad_later"))
	}
	if directory.CodeOf(err) == directory.Known {
		return again(faultAt(c, "identity", "fault.known"))
	}
	if directory.CodeOf(err) == directory.Conflict {
		var fault string
		typed := a
		if a, fault, err = h.own(c, in); fault != "" {
			return again(faultAt(c, "login", fault))
		}
		if err == nil && particularsOf(a) != particularsOf(typed) {
			return again(faultAt(c, "", "fault.registered", a.Login, a.Name))
		}
	}
	if err != nil {
		return err
	}
	next, done := c.Next(v.Get("next")), "in_store"
	if !provisional { // only the directory can note that a number is confirmed
		next, done = h.codes.welcome(c, a, v.Get("once"), next)
	}
	return h.enter(c, a, signinlog.Password, client.Claim{Password: in.Password}, next, done)
}

func particularsOf(a directory.Account) [5]string {
	return [5]string{a.Name, a.Identity, a.Phone, a.Email, a.Address}
}

// own finds the account of a form that was sent twice: whoever knows the password is who made it. Here too a password
// is tried, so the bounds of guessing hold.
func (h *SignInPages) own(c *site.Request, in account.Registration) (a directory.Account, fault string, err error) {
	a, fault, err = h.prove(c, in.Login, in.Password)
	if fault != "" && fault != "fault.too_many" {
		fault = "fault.login_taken"
	}
	return a, fault, err
}

// signInNotice is the notice for somebody who is in at last: that a code was issued with which others could come in,
// or that they have tried; "" for nothing to say.
func signInNotice(c *site.Request, limiter *session.Limiter, a directory.Account) string {
	failures := limiter.Told(a.Login).N
	for _, alias := range a.Aliases() {
		failures += limiter.Told(alias).N
	}
	switch {
	case resetShown(c, a):
		return "code_issued"
	case failures > 0:
		return "failures"
	}
	return ""
}
