package web

import (
	"cmp"
	"errors"
	"net/url"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/session"
)

// signInPages let people register, sign in and sign out.
type signInPages struct {
	accounts *people.Accounts
	gate     *gate
	limiter  *session.Limiter
	sessions *people.Sessions
	signIns  *people.SignIns
	signer   Signer

	door     *doorPages
	slots    *accountSlots
	national *nationalIdentityPages
	passkeys *passkeyPages
}

func (h *signInPages) signIn(c *call) error {
	if c.door == page.Portal {
		h.gate.greet(c)
	}
	next := entranceOf(c).Next
	if h.door.ask(c, next) {
		return nil
	}
	return h.show(c, "", next)
}

// show offers every way of signing in that this office has.
func (h *signInPages) show(c *call, login, next string, faults ...page.Problem) error {
	c.path = strings.TrimPrefix(page.Entrance{Lang: c.l, Next: next}.To(signInPath(c)), c.base())
	fields := page.SignInFields(c.l, login)
	if c.door == page.Desk {
		fields[0].Hint = "" // it speaks of tax codes and passports
	}
	return c.show(page.SignIn{
		Form: page.Form{Once: newOnce(), Problems: faults}, Next: next, Key: h.passkeys.ask(c, next),
		Fields: page.Beside(fields, faults), National: h.national.entrance(c).National,
	})
}

func (h *signInPages) signInDo(c *call) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	login, next := directory.NormalLogin(typed(v, "login")), c.next(v.Get("next"))
	a, fault, err := h.prove(c, login, v.Get("password"))
	if err != nil {
		return err
	}
	if fault != "" {
		return h.show(c, login, next, page.Problem{Field: "login", Text: c.l.T(fault)})
	}
	return h.enter(c, a, next, "")
}

// prove checks a login and password within the bounds of guessing. The fault is the words for a no, "" for a yes.
func (h *signInPages) prove(c *call, name, password string) (a directory.Account, fault string, err error) {
	ctx, desk := c.r.Context(), c.door == page.Desk
	if desk {
		ctx = session.AtDesk(ctx)
	}
	login := countedAs(name)
	if len(name) > client.MaxLogin { // nobody has it, and the limiter must not keep it
		return a, "fault.sign_in", nil
	}
	if h.limiter.Try(login, c.address()) > 0 {
		return a, "fault.too_many", nil
	}
	a, err = h.accounts.AuthenticateFrom(ctx, name, password, desk, device(c, h.limiter, login))
	switch directory.CodeOf(err) {
	case "":
		h.right(c, name)
		return a, "", nil
	case directory.Denied:
		return a, h.shut(c, name, err), nil
	case directory.Conflict:
		h.limiter.RightForSome(login)
		return a, "fault.several", nil
	}
	h.limiter.Void(login, c.address())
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

// right tells the limiter of a right password. Anybody can register another's telephone, so at a shared name it must
// not wipe out the wrong ones.
func (h *signInPages) right(c *call, name string) {
	if h.accounts.Shared(name) {
		h.limiter.RightForSome(countedAs(name))
	} else {
		h.limiter.Right(countedAs(name), c.address())
	}
}

// shut words why somebody does not come in. Only who knows the password reads that it was right.
func (h *signInPages) shut(c *call, name string, err error) string {
	switch {
	case errors.Is(err, people.ErrNoRole):
		h.right(c, name)
		return "fault.no_role"
	case errors.Is(err, people.ErrClosed):
		h.right(c, name)
		return "fault.closed"
	case !errors.Is(err, people.ErrOtherDoor):
		return "fault.sign_in"
	}
	h.right(c, name)
	if c.door == page.Desk {
		return "fault.citizen_door"
	}
	return "fault.other_door"
}

// openSession makes a session the request's, and returns its token.
func (h *signInPages) openSession(c *call, a directory.Account) (token string, err error) {
	if token, err = h.signer.Issue(a); err != nil {
		return "", err
	}
	if c.signed, err = h.signer.Session(token); err != nil {
		return "", err
	}
	return token, h.signIns.SignedIn(c.r.Context(), a, c.signed, c.origin())
}

// enter opens a session and goes on.
func (h *signInPages) enter(c *call, a directory.Account, next, done string) error {
	h.national.forget(c)
	token, err := h.openSession(c, a)
	if err != nil {
		return err
	}
	c.setSession(token, c.signed)
	if s := h.gate.stage(c, a); s == stageFactor {
		return c.see("/desk/confirm?next=" + url.QueryEscape(next))
	}
	claimed, err := h.gate.claimVisit(c, a)
	if err != nil {
		return err
	}
	regained := done == "recovered" || a.Reset != nil && c.now().Sub(time.Unix(a.Reset.Used, 0)) < time.Hour
	if done == "" || claimed != "" {
		done = cmp.Or(signInNotice(c, h.limiter, a), claimed)
	}
	if next == "" {
		next = c.base() + map[page.Site]string{page.Portal: "/dossiers", page.Desk: "/desk"}[c.door]
	}
	if regained && c.door == page.Portal {
		if err := h.slots.recovered.fill(c, recovered{a, &next}); err != nil {
			return err
		}
	}
	if done != "" {
		c.tell(next, done)
	}
	return h.door.passBy(c, next)
}

// device is where a sign-in comes from, for the directory to tell its owner's devices from strangers': a keyed name of
// the address, which says nothing else.
func device(c *call, limiter *session.Limiter, login string) client.Device {
	source, known := limiter.Source(login, c.address())
	return client.Device{Source: source, Known: known}
}

// signOut ends the session.
func (h *signInPages) signOut(c *call) error {
	h.national.forget(c)
	if err := h.gate.endVisit(c); err != nil {
		return err
	}
	if s, ok := h.gate.session(c); ok {
		if err := errors.Join(h.slots.signOut.fill(c, s), h.sessions.End(c.r.Context(), s)); err != nil {
			return err
		}
	}
	return h.door.leave(c)
}

func (h *signInPages) register(c *call) error {
	h.gate.greet(c)
	return c.show(page.Register{
		Form: page.Form{Once: newOnce()}, Next: c.next(c.r.URL.Query().Get("next")),
		Fields: page.RegisterFields(c.l, h.gate.guestValues(c)),
	})
}

func (h *signInPages) registerDo(c *call) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	in, faults := typedRegistration(c.l, v)
	again := func() error {
		return c.show(page.Register{
			Form: page.Form{Once: newOnce(), Problems: faults}, Next: c.next(v.Get("next")),
			Fields: page.Beside(page.RegisterFields(c.l, typedAll(v)), faults),
		})
	}
	if len(faults) == 0 && h.limiter.Join(c.address()) > 0 {
		faults = []page.Problem{{Text: c.l.T("fault.too_many")}}
	}
	if len(faults) > 0 {
		return again()
	}
	a, provisional, err := h.accounts.Register(c.r.Context(), in)
	if directory.CodeOf(err) == directory.Invalid && a.Abroad() {
		faults = []page.Problem{{Text: c.l.T("fault.abroad_later")}}
		return again()
	}
	if directory.CodeOf(err) == directory.Known {
		faults = []page.Problem{{Field: "identity", Text: c.l.T("fault.known")}}
		return again()
	}
	if directory.CodeOf(err) == directory.Conflict {
		var fault string
		if a, fault, err = h.own(c, in); fault != "" {
			faults = []page.Problem{{Field: "login", Text: c.l.T(fault)}}
			return again()
		}
	}
	if err != nil {
		return err
	}
	done := "welcome"
	if provisional {
		done = "in_store"
	}
	return h.enter(c, a, c.next(v.Get("next")), done)
}

// own finds the account of a form that was sent twice: whoever knows the password is who made it. Here too a password
// is tried, so the bounds of guessing hold.
func (h *signInPages) own(c *call, in people.Registration) (a directory.Account, fault string, err error) {
	a, fault, err = h.prove(c, in.Login, in.Password)
	if fault != "" && fault != "fault.too_many" {
		fault = "fault.login_taken"
	}
	return a, fault, err
}

// signInNotice is the notice for somebody who is in at last: that a code was issued with which others could come in,
// or that they have tried; "" for nothing to say.
func signInNotice(c *call, limiter *session.Limiter, a directory.Account) string {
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
