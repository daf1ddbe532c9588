package web

import (
	"cmp"
	"errors"
	"time"

	"motcua/directory"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/session"
	"motcua/node/text"
)

// accountPages let people see and change their own account.
type accountPages struct {
	accounts *people.Accounts
	door     *doorPages
	limiter  *session.Limiter
	lookup   *lookup
	members  *members
	sessions *people.Sessions
	signIns  *people.SignIns
	signer   Signer
	staff    *people.Staff
}

// overview shows one's own account.
func (h *accountPages) overview(c *call, a directory.Account) error {
	out := page.Account{
		Form: page.Form{Once: newOnce()}, Base: c.base() + c.account(), Profile: profileRows(c.l, a),
		Conflict: h.accounts.Conflicted(c.r.Context(), a.ID),
		Staff:    a.Kind == directory.Staff, Reset: h.resetWords(c, a),
	}
	if out.Staff {
		if err := h.staffSelf(c, a, &out); err != nil {
			return err
		}
	} else {
		out.Access = entranceOf(c).Access(a, people.Reaches)
	}
	list, err := h.signIns.List(a)
	if err != nil {
		return err
	}
	for _, s := range list {
		r := page.SignInRow{ID: s.ID, Agent: s.Agent, Place: s.Place, At: s.At, Here: s.ID == people.SignInID(c.signed)}
		if r.Agent == "" {
			r.Agent = c.l.T("account.browser")
		}
		out.SignIns = append(out.SignIns, r)
	}
	return c.show(out)
}

// resetTold is for how long an owner is shown that a reset code was issued: many sign in a few times a year.
const resetTold = 30 * 24 * time.Hour

func resetShown(c *call, a directory.Account) bool {
	return a.Reset != nil && c.now().Sub(time.Unix(max(a.Reset.At, a.Reset.Used), 0)) < resetTold
}

// resetWords says when and by whom a reset code was issued, and whether it was used; "" where there is none to speak
// of.
func (h *accountPages) resetWords(c *call, a directory.Account) string {
	if !resetShown(c, a) {
		return ""
	}
	by := h.members.changedBy(c, a, a.Reset.By)
	if a.Reset.By.Office != "" {
		by = h.lookup.officeName(c, a.Reset.By.Office)
	}
	at := c.l.Time(time.Unix(a.Reset.At, 0))
	if a.Reset.Used == 0 {
		return c.l.T("account.reset_issued", at, by)
	}
	return c.l.T("account.reset_used", at, by, c.l.Time(time.Unix(a.Reset.Used, 0)))
}

func profileRows(l text.Lang, a directory.Account) []page.Row {
	return append([]page.Row{{Label: l.T("register.login"), Value: a.Login}},
		applicantRows(l, a.Name, a.Identity, a.Phone, a.Email, a.Address)...)
}

// staffSelf adds what staff have beside: factors, roles, delegations.
func (h *accountPages) staffSelf(c *call, a directory.Account, out *page.Account) error {
	factors, left, err := h.signIns.Factors(a)
	if err != nil {
		return err
	}
	out.CodesLeft = left
	for _, f := range factors {
		out.Factors = append(out.Factors, page.FactorRow{
			ID: f.ID, Label: f.Label, Kind: c.l.T("account.kind." + string(f.Kind)), Added: f.Added, Used: f.Used,
		})
	}
	if from := h.accounts.NeedsFactor(a); from != "" {
		out.MustFrom = c.l.T("add_factor.soon", c.l.Date(from.Time()))
	}
	for _, g := range a.Grants {
		if g.Office == c.here && (g.Valid.To == "" || g.Valid.To >= c.date()) {
			out.Roles = append(out.Roles, h.lookup.grant(c, g))
		}
	}
	out.Acting, out.Given = h.members.delegations(c, a)
	out.MayGive = len(h.staff.OwnGrants(a)) > 0
	return nil
}

// changeFault words why an account was not changed, beside a field; an error that has no words stays one.
func changeFault(l text.Lang, field string, err error) ([]page.Problem, error) {
	key := ""
	switch directory.CodeOf(err) {
	case directory.NoLeader:
		key = "fault.no_directory"
	case directory.Internal:
		var e *directory.Error
		if errors.As(err, &e) {
			return nil, err
		}
		key = "fault.no_directory" // no server has answered
	case directory.Exhausted:
		key = "fault.too_many"
	case directory.Denied:
		key = "fault.stale"
	case directory.Conflict:
		key = "fault.login_taken"
	case directory.Known:
		key = "fault.known"
	case directory.Invalid, directory.NotFound:
		return []page.Problem{{Field: field, Text: l.T("fault.refused", plain(err))}}, nil
	default:
		return nil, err
	}
	return []page.Problem{{Field: field, Text: l.T(key)}}, nil
}

// plain is the message of the directory.
func plain(err error) string {
	if e, ok := errors.AsType[*directory.Error](err); ok {
		return e.Message
	}
	return err.Error()
}

func (h *accountPages) profile(c *call, a directory.Account) error {
	return askProfile(c, a, people.Contact{Phone: a.Phone, Email: a.Email, Address: a.Address}, nil)
}

func askProfile(c *call, a directory.Account, in people.Contact, faults []page.Problem) error {
	p := page.Ask{
		Heading: c.l.T("profile.title"), Button: c.l.T("profile.do"), Back: c.base() + c.account(),
		Fields: page.ContactFields(c.l, in.Phone, in.Email, in.Address),
	}
	if a.Kind == directory.Staff {
		p.Help = c.l.T("profile.staff")
	}
	return c.askForm(p, faults)
}

func (h *accountPages) profileDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	in, faults := typedContact(c.l, v, a.Phone != "")
	faults = append(faults, page.Overlong(c.l, page.ContactFields(c.l, in.Phone, in.Email, in.Address)...)...)
	if len(faults) == 0 {
		if err := h.accounts.EditSelf(c.r.Context(), a, in); err == nil {
			return c.seeDone(c.account(), "profile")
		} else if faults, err = changeFault(c.l, "phone", err); err != nil {
			return err
		}
	}
	in.Phone, in.Email = typed(v, "phone"), typed(v, "email")
	return askProfile(c, a, in, faults)
}

func (h *accountPages) password(c *call, a directory.Account) error { return askPassword(c, a, nil) }

func askPassword(c *call, a directory.Account, faults []page.Problem) error {
	p := page.Ask{
		Heading: c.l.T("password.title"), Button: c.l.T("password.do"), Back: c.base() + c.account(),
		Fields: page.PasswordFields(c.l),
	}
	p.Action = entranceOf(c).To(pathOf(c))
	if a.MustChange {
		p.Back, p.Warning = "", c.l.T("password.must")
	}
	return c.askForm(p, faults)
}

// passwordFaults lists what is wrong with a new password.
func passwordFaults(l text.Lang, next, again string) (out []page.Problem) {
	if n := len([]rune(next)); n < session.MinPassword || n > session.MaxPassword {
		out = append(out, page.Problem{Field: "new", Text: l.T("fault.password")})
	}
	if next != again {
		out = append(out, page.Problem{Field: "again", Text: l.T("fault.password_same")})
	}
	return out
}

func (h *accountPages) passwordDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	faults := passwordFaults(c.l, v.Get("new"), v.Get("again"))
	if len(faults) == 0 && v.Get("old") == v.Get("new") {
		faults = []page.Problem{{Field: "new", Text: c.l.T("fault.password_new")}}
	}
	if len(faults) == 0 && h.limiter.Try(a.Login, c.address()) > 0 {
		faults = []page.Problem{{Field: "old", Text: c.l.T("fault.too_many")}}
	}
	if len(faults) > 0 {
		return askPassword(c, a, faults)
	}
	ctx := c.r.Context()
	if c.door == page.Desk {
		ctx = session.AtDesk(ctx)
	}
	err = h.accounts.ChangePassword(ctx, a, v.Get("old"), v.Get("new"))
	switch {
	case errors.Is(err, people.ErrPassword):
		return askPassword(c, a, []page.Problem{{Field: "old", Text: c.l.T("fault.old_password")}})
	case err != nil:
		h.limiter.Void(a.Login, c.address())
		if faults, err = changeFault(c.l, "old", err); err != nil {
			return err
		}
		return askPassword(c, a, faults)
	}
	h.limiter.Right(a.Login, c.address())
	return h.renewSession(c, a, "password")
}

// renewSession issues a new session: the change has ended all earlier ones. A second factor stays shown.
func (h *accountPages) renewSession(c *call, a directory.Account, done string) error {
	proven := c.signed.Factor != 0
	token, err := h.signer.Issue(a)
	if err != nil {
		return err
	}
	s, err := h.signer.Session(token)
	if err == nil && proven {
		token, err = h.signer.Prove(s)
	}
	if err != nil {
		return err
	}
	if err := h.signIns.SignedIn(c.r.Context(), h.sessions.Account(s), s, c.origin()); err != nil {
		return err
	}
	c.setSession(token, s)
	next := cmp.Or(entranceOf(c).Next, c.base()+c.account())
	c.tell(next, done)
	return h.door.passBy(c, next)
}

// endSignIns ends one sign-in at this node, or all of them at every office.
func (h *accountPages) endSignIns(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	if id := v.Get("id"); id != "" {
		if err := h.signIns.End(c.r.Context(), a.ID, id); err != nil {
			return err
		}
		return c.seeDone(c.account(), "ended")
	}
	everywhere, err := h.sessions.EndAll(c.r.Context(), a)
	if err != nil {
		return err
	}
	if !everywhere {
		return c.signedOut("/sign-in", "ended_here")
	}
	return c.signedOut("/sign-in", "ended_all")
}

// login lets a citizen choose another login: above all one whose login turned out to be somebody else's.
func (h *accountPages) login(c *call, a directory.Account) error { return askLogin(c, "", nil) }

func askLogin(c *call, typed string, faults []page.Problem) error {
	return c.askForm(page.Ask{
		Heading: c.l.T("login.title"), Text: c.l.T("login.text"), Button: c.l.T("login.do"), Back: c.base() + c.account(),
		Fields: []page.Field{page.LoginField(c.l, typed)},
	}, faults)
}

func (h *accountPages) loginDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	login := directory.NormalLogin(typed(v, "login"))
	if faults := page.Overlong(c.l, page.LoginField(c.l, login)); faults != nil {
		return askLogin(c, login, faults)
	}
	if !directory.ValidLogin(login) {
		return askLogin(c, login, []page.Problem{{Field: "login", Text: c.l.T("fault.login")}})
	}
	err = h.accounts.ChooseLogin(c.r.Context(), a, login)
	switch directory.CodeOf(err) {
	case "":
		return c.seeDone(c.account(), "login")
	case directory.Exhausted:
		return askLogin(c, login, []page.Problem{{Field: "login", Text: c.l.T("fault.login_soon")}})
	}
	faults, err := changeFault(c.l, "login", err)
	if err != nil {
		return err
	}
	return askLogin(c, login, faults)
}
