package account

import (
	"cmp"
	"errors"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/securitylog"
	"motcua/directory/verdict"
	"motcua/node/account"
	"motcua/node/account/session"
	"motcua/node/base/i18n"
	"motcua/node/casework/customer"
	"motcua/node/store/env"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// accountPages let people see and change their own account.
type accountPages struct {
	accounts *account.Accounts
	codes    *CodePages
	door     *frontPages
	limiter  *session.Limiter
	*members
	sessions *account.Sessions
	signIns  *account.SignIns
	signer   site.Signer
}

// overview shows one's own account.
func (h *accountPages) overview(c *site.Request, a directory.Account) error {
	out := Account{
		Form: site.NewForm(), Base: c.Base() + c.AccountPath(), Profile: profileRows(c.Lang, a),
		Conflict: h.accounts.Conflicted(c.R.Context(), a.ID),
		Staff:    a.Kind == directory.Staff, Reset: h.resetWords(c, a),
	}
	if out.Staff {
		if err := h.staffSelf(c, a, &out); err != nil {
			return err
		}
	} else {
		out.Access = site.EntranceOf(c).Access(a, account.Reaches)
		if waits := waitWords(c, a); waits != "" {
			out.Access = append([]ui.Way{{Title: c.Lang.T("undo.waits_title"), Warning: waits}}, out.Access...)
		}
	}
	list, err := h.signIns.List(a)
	if err != nil {
		return err
	}
	for _, s := range list {
		r := SignInRow{ID: s.ID, Agent: s.Agent, Place: s.Place, At: s.At, Here: s.ID == account.SignInID(c.Session)}
		if r.Agent == "" {
			r.Agent = c.Lang.T("account.browser")
		}
		out.SignIns = append(out.SignIns, r)
	}
	return c.Show(out)
}

// resetTold is for how long an owner is shown that a reset code was issued: many sign in a few times a year.
const resetTold = 30 * 24 * time.Hour

func resetShown(c *site.Request, a directory.Account) bool {
	return a.Reset != nil && c.Now().Sub(time.Unix(max(a.Reset.At, a.Reset.Used), 0)) < resetTold
}

// resetWords says when and by whom a reset code was issued, and whether it was used; "" where there is none to speak
// of.
func (h *accountPages) resetWords(c *site.Request, a directory.Account) string {
	if !resetShown(c, a) {
		return ""
	}
	by := h.changedBy(c, a, a.Reset.By)
	if a.Reset.By.Office != "" {
		by = c.Lookup.OfficeName(c, a.Reset.By.Office)
	}
	at := c.Lang.Time(time.Unix(a.Reset.At, 0))
	if a.Reset.Used == 0 {
		return c.Lang.T("account.reset_issued", at, by)
	}
	return c.Lang.T("account.reset_used", at, by, c.Lang.Time(time.Unix(a.Reset.Used, 0)))
}

func profileRows(l i18n.Lang, a directory.Account) []ui.Row {
	return append(ui.Rows(l, "register.login", a.Login),
		present.ApplicantRows(l, a.Name, a.Identity, a.Phone, a.Email, a.Address)...)
}

// faultAt returns one problem in the language of the request. Without a field, it is about the whole form.
func faultAt(c *site.Request, field, key string, args ...any) []ui.Problem {
	return ui.FaultAt(c.Lang, field, key, args...)
}

// staffSelf adds what staff have beside: factors, roles, delegations.
func (h *accountPages) staffSelf(c *site.Request, a directory.Account, out *Account) error {
	factors, left, err := h.signIns.Factors(a)
	if err != nil {
		return err
	}
	out.CodesLeft = left
	for _, f := range factors {
		out.Factors = append(out.Factors, FactorRow{
			ID: f.ID, Label: f.Label, Kind: c.Lang.T("account.kind." + string(f.Kind)), Added: f.Added, Used: f.Used,
		})
	}
	if from := h.accounts.NeedsFactor(a); from != "" {
		out.MustFrom = c.Lang.T("add_factor.soon", c.Lang.Day(from))
	}
	for _, g := range grantsHere(c, a) {
		out.Roles = append(out.Roles, c.Lookup.Grant(c, g))
	}
	out.Acting, out.Given = h.delegations(c, a)
	out.MayGive = len(h.staff.OwnGrants(a)) > 0
	return nil
}

// changeFault words why an account was not changed, beside a field; an error that has no words stays one.
func changeFault(c *site.Request, field string, err error) ([]ui.Problem, error) {
	key := ""
	switch directory.CodeOf(err) {
	case directory.NoLeader:
		key = "fault.no_directory"
	case directory.Internal:
		if _, ok := errors.AsType[*directory.Error](err); ok {
			return nil, err
		}
		key = "fault.no_directory" // no server has answered
	case directory.Exhausted:
		key = "fault.too_many"
	case directory.Denied:
		key = deniedFault(err)
	case directory.Conflict:
		key = "fault.login_taken"
	case directory.Known:
		key = "fault.known"
	case directory.Invalid, directory.NotFound:
		return faultAt(c, field, "fault.refused", plain(err)), nil
	default:
		return nil, err
	}
	return faultAt(c, field, key), nil
}

// deniedFault names the words for a change that the directory has denied.
func deniedFault(err error) string {
	switch plain(err) {
	case directory.ErrVoucher.Message:
		return "fault.unvouched"
	case verdict.AccountWaits.Refuse().Error():
		return "fault.account_waits"
	}
	return "fault.stale"
}

// plain is the message of the directory.
func plain(err error) string {
	if e, ok := errors.AsType[*directory.Error](err); ok {
		return e.Message
	}
	return err.Error()
}

func (h *accountPages) profile(c *site.Request, a directory.Account) error {
	return askProfile(c, a, account.Contact{Phone: a.Phone, Email: a.Email, Address: a.Address}, nil)
}

func askProfile(c *site.Request, a directory.Account, in account.Contact, faults []ui.Problem) error {
	p := ui.Ask{
		Heading: c.Lang.T("profile.title"), Button: c.Lang.T("profile.do"), Back: c.Base() + c.AccountPath(),
		Fields: ui.ContactFields(c.Lang, in.Phone, in.Email, in.Address), Help: c.Lang.T("profile.notices"),
	}
	if a.Kind == directory.Staff {
		p.Help = c.Lang.T("profile.staff")
	}
	return c.AskForm(p, faults)
}

func (h *accountPages) profileDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	in, faults := site.TypedContact(c.Lang, v, a.Phone != "")
	faults = append(faults, ui.Overlong(c.Lang, ui.ContactFields(c.Lang, in.Phone, in.Email, in.Address)...)...)
	if waits := waitWords(c, a); waits != "" {
		faults = append(faults, ui.Problem{Text: waits})
	}
	if len(faults) == 0 {
		err := h.accounts.EditSelf(c.R.Context(), a, in)
		if err == nil {
			h.codes.Codes.TellReplaced(c.R.Context(), c.Lang, a, in.Email)
		}
		if err == nil && c.Site == ui.Portal && in.Phone != a.Phone {
			a.Phone = in.Phone
			return h.codes.confirmChanged(c, a, v.Get("once"))
		}
		if err == nil {
			return c.RedirectDone(c.AccountPath(), "profile")
		}
		if faults, err = changeFault(c, "phone", err); err != nil {
			return err
		}
	}
	in.Phone, in.Email = site.Typed(v, "phone"), site.Typed(v, "email")
	return askProfile(c, a, in, faults)
}

func (h *accountPages) password(c *site.Request, a directory.Account) error {
	return h.askPassword(c, a, nil)
}

func (h *accountPages) askPassword(c *site.Request, a directory.Account, faults []ui.Problem) error {
	p := ui.Ask{
		Heading: c.Lang.T("password.title"), Button: c.Lang.T("password.do"), Back: c.Base() + c.AccountPath(),
		Fields: withPasswordRule(c, h.accounts, PasswordFields(c.Lang)),
	}
	p.Action = site.EntranceOf(c).To(site.PathOf(c))
	if a.MustChange {
		p.Back, p.Warning = "", c.Lang.T("password.must")
	} else if why := h.accounts.PasswordDue(a); why != nil {
		p.Back = ""
		p.Warning = passwordRule(c, h.accounts, why)
	}
	return c.AskForm(p, faults)
}

// passwordFaults lists what is wrong with a new password.
func passwordFaults(l i18n.Lang, next, again string) (out []ui.Problem) {
	if n := len([]rune(next)); n < session.MinPassword || n > session.MaxPassword {
		out = append(out, ui.Problem{Field: "new", Text: l.T("fault.password")})
	}
	if next != again {
		out = append(out, ui.Problem{Field: "again", Text: l.T("fault.password_same")})
	}
	return out
}

func (h *accountPages) passwordDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	faults := policyFaults(c, h.accounts, v.Get("new"), v.Get("again"))
	if len(faults) == 0 && v.Get("old") == v.Get("new") {
		faults = faultAt(c, "new", "fault.password_new")
	}
	if len(faults) == 0 && h.limiter.Try(a.Login, c.Address()) > 0 {
		faults = faultAt(c, "old", "fault.too_many")
	}
	if len(faults) > 0 {
		return h.askPassword(c, a, faults)
	}
	ctx := c.R.Context()
	if c.Site == ui.Desk {
		ctx = session.AtDesk(ctx)
	}
	err = h.accounts.ChangePassword(ctx, a, v.Get("old"), v.Get("new"))
	switch {
	case errors.Is(err, account.ErrPassword):
		c.Journal("change_account", securitylog.Failed)
		return h.askPassword(c, a, faultAt(c, "old", "fault.old_password"))
	case err != nil:
		h.limiter.Void(a.Login, c.Address())
		if rule := passwordRule(c, h.accounts, err); rule != "" {
			return h.askPassword(c, a, []ui.Problem{{Field: "new", Text: rule}})
		}
		if faults, err = changeFault(c, "old", err); err != nil {
			return err
		}
		return h.askPassword(c, a, faults)
	}
	h.limiter.Right(a.Login, c.Address())
	return h.renewSession(c, a, v.Get("new"))
}

// renewSession issues a new session: the change has ended all earlier ones. A second factor stays shown.
func (h *accountPages) renewSession(c *site.Request, a directory.Account, password string) error {
	proven := c.Session.Factor != 0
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
	if err := h.signIns.SignedIn(c.R.Context(), h.sessions.Account(s), s, c.Origin()); err != nil {
		return err
	}
	c.UseVoucher(h.accounts.Vouch(c.R.Context(), s, client.Claim{Password: password}))
	c.SetSession(token, s)
	next := cmp.Or(site.EntranceOf(c).Next, c.Base()+c.AccountPath())
	c.SetNotice(next, "password")
	return h.door.passBy(c, next)
}

// endSignIns ends one sign-in at this node, or all of them at every office.
func (h *accountPages) endSignIns(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	if id := v.Get("id"); id != "" {
		if err := h.signIns.End(c.R.Context(), a.ID, id); err != nil {
			return err
		}
		return c.RedirectDone(c.AccountPath(), "ended")
	}
	everywhere, err := h.sessions.EndAll(c.R.Context(), a)
	if err != nil {
		return err
	}
	if !everywhere {
		return c.SignedOut("/sign-in", "ended_here")
	}
	return c.SignedOut("/sign-in", "ended_all")
}

// login lets a citizen choose another login: above all one whose login turned out to be somebody else's.
func (h *accountPages) login(c *site.Request, a directory.Account) error { return askLogin(c, "", nil) }

func askLogin(c *site.Request, typed string, faults []ui.Problem) error {
	return c.AskForm(ui.Ask{
		Heading: c.Lang.T("login.title"), Text: c.Lang.T("login.text"), Button: c.Lang.T("login.do"), Back: c.Base() +
			c.AccountPath(),
		Fields: []ui.Field{ui.LoginField(c.Lang, typed)},
	}, faults)
}

func (h *accountPages) loginDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	login := directory.NormalLogin(site.Typed(v, "login"))
	if faults := ui.Overlong(c.Lang, ui.LoginField(c.Lang, login)); faults != nil {
		return askLogin(c, login, faults)
	}
	if !directory.ValidLogin(login) {
		return askLogin(c, login, faultAt(c, "login", "fault.login"))
	}
	err = h.accounts.ChooseLogin(c.R.Context(), a, login)
	switch directory.CodeOf(err) {
	case "":
		return c.RedirectDone(c.AccountPath(), "login")
	case directory.Exhausted:
		return askLogin(c, login, faultAt(c, "login", "fault.login_soon"))
	}
	faults, err := changeFault(c, "login", err)
	if err != nil {
		return err
	}
	return askLogin(c, login, faults)
}

// accountPass tells a citizen how to get the dossiers of counters into the account.
func accountPass(c *site.Request, who env.Citizen) error {
	qr, err := ui.NewQR(customer.Code(who.ID))
	if err != nil {
		return err
	}
	return c.Show(AccountPass{Login: who.Login, Code: customer.Code(who.ID), QR: qr})
}
