package account

import (
	"cmp"
	"errors"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/casework/dualcontrol"
	"motcua/node/document/letterhead"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// staffPages let the office's admin manage its staff and reset passwords.
type staffPages struct {
	behalf   *BehalfPages
	accounts *account.Accounts
	*members
	offices site.OfficeTables
	secrets *site.Repeats
}

// list lists the people of the office, for its admin.
func (h *staffPages) list(c *site.Request, a directory.Account) error {
	list, err := h.staff.Members(a)
	if err != nil {
		return err
	}
	var out Staff
	for _, x := range list {
		p := Person{
			Name: x.Name, Login: x.Login, URL: memberURL(c, x.ID), Closed: x.Disabled, Factor: h.factorTag(c, x),
		}
		if h.isBarred(x) {
			p.Roles = append(p.Roles, c.Lang.T("staff.barred"))
		}
		if h.accounts.Dormant(x) {
			p.Roles = append(p.Roles, c.Lang.T("staff.dormant"))
		}
		for _, g := range grantsHere(c, x) {
			p.Roles = append(p.Roles, c.Lookup.Grant(c, g))
		}
		acting, _ := h.delegations(c, x)
		for _, d := range acting {
			p.Roles = append(p.Roles, c.Lang.T("case.behalf", d.What, d.Person))
		}
		out.People = append(out.People, p)
	}
	return c.Show(out)
}

// isBarred tells whether only this office keeps an account out.
func (h *staffPages) isBarred(x directory.Account) bool {
	return !x.Disabled && h.staff.Rights.Barred(x)
}

// countBarred reminds the admin of the accounts that the directory still takes.
func (h *staffPages) countBarred(c *site.Request, a directory.Account) ([]ui.Count, error) {
	if !h.staff.Rights.IsAdmin(a) {
		return nil, nil
	}

	staff, err := h.staff.Rights.Staff()
	barred := slices.DeleteFunc(staff, func(x directory.Account) bool { return !h.isBarred(x) })
	return []ui.Count{c.Counted("/desk/staff", "staff.barred_count", len(barred))}, err
}

func memberURL(c *site.Request, id directory.AccountID) string {
	return c.Base() + "/desk/staff/" + url.PathEscape(string(id))
}

func (h *staffPages) factorTag(c *site.Request, a directory.Account) ui.Tag {
	switch {
	case a.SecondFactor():
		return site.Tag(c.Lang, "staff.has_factor", i18n.Good)
	case h.accounts.MustAddFactor(a):
		return site.Tag(c.Lang, "staff.must_factor", i18n.Bad)
	}
	return site.Tag(c.Lang, "staff.no_factor", i18n.Quiet)
}

// grantsHere are the grants of an account in this office that are not over.
func grantsHere(c *site.Request, a directory.Account) (out []directory.Grant) {
	for _, g := range a.Grants {
		if g.Office == c.Here && (g.Valid.To == "" || g.Valid.To >= c.Date()) {
			out = append(out, g)
		}
	}
	return out
}

// mayTake tells whether the office's admin gives and takes a role. That of a signatory is given by two people.
func mayTake(r directory.Role) bool {
	return r == directory.DeskOfficer || r == directory.Specialist || r == directory.Signatory
}

// member shows one of them, with what may be done.
func (h *staffPages) member(c *site.Request, a directory.Account) error {
	x, err := h.about(c, a)
	if err != nil {
		return err
	}
	out := Member{
		Name: x.Name, URL: memberURL(c, x.ID), Back: c.Base() + "/desk/staff", Rows: profileRows(c.Lang, x),
		Acts: append(h.appointmentActs(c, x.ID), h.memberActs(c, a, x)...),
	}
	out.Rows = append(out.Rows, ui.Row{Label: c.Lang.T("staff.factor"), Value: h.factorTag(c, x).Label})
	if x.Disabled {
		out.Closed = c.Lang.T("staff.closed")
		if x.Closed != nil {
			out.Closed = c.Lang.T("staff.closed_why", x.Closed.Reason, c.Lang.Time(time.Unix(x.Closed.At, 0)))
		}
	}
	for i, g := range grantsHere(c, x) {
		out.Grants = append(out.Grants, GrantRow{
			N: i, What: c.Lookup.Grant(c, g), MayTake: mayTake(g.Role) && x.ID != a.ID,
		})
	}
	out.Acting, out.Given = h.delegations(c, x)
	for i := range out.Given {
		out.Given[i].MayEnd = true
	}
	return c.Show(out)
}

// memberActs are what an admin can do about somebody, and why not where he cannot. The directory has the last word.
func (h *staffPages) memberActs(c *site.Request, a, x directory.Account) []ui.Act {
	at := memberURL(c, x.ID)
	if x.ID == a.ID {
		return []ui.Act{{Label: c.Lang.T("staff.grant"), Why: c.Lang.T("staff.self")}}
	}
	alone := true
	for _, g := range x.Grants {
		alone = alone && (g.Office == c.Here || g.Valid.To != "" && g.Valid.To < c.Date())
	}
	whole := func(key, act string) ui.Act {
		if !alone {
			return ui.Act{Label: c.Lang.T(key), Why: c.Lang.T("staff.elsewhere")}
		}
		return ui.Act{Label: c.Lang.T(key), URL: at + "/" + act}
	}
	if x.Disabled {
		return []ui.Act{whole("staff.enable", "enable")}
	}
	if h.isBarred(x) {
		lift := ui.Act{Label: c.Lang.T("staff.unbar"), URL: at + "/unbar", Why: c.Lang.T("staff.barred")}
		return []ui.Act{lift, whole("staff.disable", "disable")}
	}
	out := []ui.Act{{Label: c.Lang.T("staff.grant"), URL: at + "/grant", Main: true}}
	if h.accounts.Dormant(x) {
		wake := ui.Act{Label: c.Lang.T("staff.wake"), URL: at + "/wake", Why: c.Lang.T("staff.dormant"), Main: true}
		out[0].Main = false
		out = slices.Insert(out, 0, wake)
	}
	if len(h.staff.Delegable(a.ID, x)) > 0 {
		out = append(out, ui.Act{Label: c.Lang.T("staff.delegate"), URL: at + "/delegate"})
	}
	bar := ui.Act{Label: c.Lang.T("staff.bar"), URL: at + "/bar"}
	return append(out, whole("reset.issue", "reset"), whole("staff.disable", "disable"), bar)
}

// memberAct returns the change that a request is about: the last word of its route.
func memberAct(c *site.Request) string { return path.Base(c.R.URL.Path) }

func (h *staffPages) memberForm(c *site.Request, a directory.Account) error {
	x, err := h.about(c, a)
	if err != nil {
		return err
	}
	return h.showMemberAct(c, memberAct(c), x, url.Values{}, nil)
}

func (h *staffPages) showMemberAct(
	c *site.Request, m string, x directory.Account, v url.Values, faults []ui.Problem,
) error {
	p := ui.Ask{Text: x.Name, Back: memberURL(c, x.ID)}
	why := ui.DecisionField(c.Lang, "delegation.why", v.Get("reason"))
	switch m {
	case "grant":
		p.Heading, p.Button = c.Lang.T("staff.grant"), c.Lang.T("staff.grant_do")
		p.Fields = append(GrantFields(c.Lang, v, c.Lookup.OwnFieldOptions(c, v["field"])),
			ui.DecisionField(c.Lang, "delegation.reason", v.Get("reason")))
	case "ungrant":
		g, ok := grantNumber(c, x, cmp.Or(v.Get("n"), c.Param("n")))
		if !ok {
			return site.ErrNotFound
		}
		p.Heading, p.Button, p.Danger = c.Lang.T("staff.take_do"), c.Lang.T("staff.take_do"), true
		p.Text, p.Fields = x.Name+". "+c.Lang.T("staff.take_text", c.Lookup.Grant(c, g)), []ui.Field{why}
		p.Hidden = []ui.Row{{Label: "n", Value: cmp.Or(v.Get("n"), c.Param("n"))}}
		if g.Role == directory.Signatory {
			p.Warning = c.Lang.T("appoint.end")
			p.Hidden = append(p.Hidden, ui.Row{Label: "role", Value: string(g.Role)})
		}
	case "delegate":
		return h.askDelegate(c, x, v, faults)
	case "disable":
		p.Heading, p.Button, p.Danger, p.Warning, p.Fields = c.Lang.T("staff.disable"), c.Lang.T("staff.disable_do"), true,
			c.Lang.T("staff.disable_text"), []ui.Field{why}
	case "bar":
		p.Heading, p.Button, p.Warning = c.Lang.T("staff.bar"), c.Lang.T("staff.bar"), c.Lang.T("staff.bar_text")
		p.Danger = true
	case "unbar":
		p.Heading, p.Button = c.Lang.T("staff.unbar"), c.Lang.T("staff.unbar")
	case "wake":
		p.Heading, p.Button, p.Warning = c.Lang.T("staff.wake"), c.Lang.T("staff.wake"), c.Lang.T("staff.wake_text")
	case "enable":
		p.Heading, p.Button, p.Fields = c.Lang.T("staff.enable"), c.Lang.T("staff.enable_do"), []ui.Field{why}
	case "reset":
		p.Heading, p.Button, p.Warning = c.Lang.T("reset.issue"), c.Lang.T("reset.issue_do"), c.Lang.T("reset.issue_text")
	}
	return c.AskForm(p, faults)
}

func grantNumber(c *site.Request, x directory.Account, n string) (directory.Grant, bool) {
	i, err := strconv.Atoi(n)
	gs := grantsHere(c, x)
	if err != nil || i < 0 || i >= len(gs) || !mayTake(gs[i].Role) {
		return directory.Grant{}, false
	}
	return gs[i], true
}

func (h *staffPages) memberDo(c *site.Request, a directory.Account) error {
	m := memberAct(c)
	v, err := c.Post()
	if err != nil {
		return err
	}
	x, err := h.about(c, a)
	if err != nil {
		return err
	}
	if m == "reset" {
		return h.issueReset(c, a, x.ID, "", memberURL(c, x.ID), v)
	}
	faults, done, err := h.performMemberAct(c, m, a, x, v)
	if err != nil {
		if faults, err = changeFault(c, map[string]string{"grant": "role", "delegate": "to"}[m], err); err != nil {
			return err
		}
	}
	if len(faults) > 0 {
		return h.showMemberAct(c, m, x, v, faults)
	}
	return c.RedirectDone(strings.TrimPrefix(memberURL(c, x.ID), c.Base()), done)
}

func (h *staffPages) performMemberAct(
	c *site.Request, m string, a, x directory.Account, v url.Values,
) (faults []ui.Problem, done string, err error) {
	ctx, reason := c.R.Context(), site.Typed(v, "reason")
	switch m {
	case "bar":
		return nil, "barred", h.staff.SetBarred(ctx, a, x.ID, true)
	case "unbar":
		return nil, "enabled", h.staff.SetBarred(ctx, a, x.ID, false)
	case "wake":
		return nil, "enabled", h.staff.Wake(ctx, a, x.ID)
	}
	if m == "delegate" {
		d, faults := h.typedDelegation(c, x, v)
		if len(faults) == 0 {
			c.Once(v)
			err = h.staff.Delegate(ctx, a, d)
		}
		return faults, "delegated", err
	}
	if faults := site.ReasonFaults(c.Lang, reason); faults != nil {
		return faults, "", nil
	}
	switch m {
	case "grant":
		g, faults := typedGrant(c, v)
		if len(faults) == 0 && g.Role == directory.Signatory {
			faults, err = h.appoint(c, a, command.Appoint{ID: x.ID, Act: command.ActProposed, Grant: g, Reason: reason})
			return faults, "role_proposed", err
		}
		if len(faults) == 0 {
			c.Once(v)
			err = h.staff.Grant(ctx, a, x.ID, []directory.Grant{g}, nil, reason)
		}
		return faults, "granted", err
	case "ungrant":
		g, ok := grantNumber(c, x, v.Get("n"))
		if !ok {
			return nil, "", site.ErrNotFound
		}
		if g.Role == directory.Signatory {
			if v.Get("role") != string(g.Role) { // a repeated post meant the grant that had this number before
				return faultAt(c, "", "appoint.conflict"), "", nil
			}
			end := command.Appoint{ID: x.ID, Act: directory.ActUngranted, Grant: g, Reason: reason}
			faults, err = h.appoint(c, a, end)
			return faults, "ungranted", err
		}
		return nil, "ungranted", h.staff.Grant(ctx, a, x.ID, nil, []directory.Grant{g}, reason)
	case "disable":
		return nil, "disabled", h.staff.SetDisabled(ctx, a, x.ID, true, reason)
	}
	return nil, "enabled", h.staff.SetDisabled(ctx, a, x.ID, false, reason)
}

// typedGrant reads a role to give.
func typedGrant(c *site.Request, v url.Values) (g directory.Grant, faults []ui.Problem) {
	g = directory.Grant{Office: c.Here, Role: directory.Role(v.Get("role"))}
	if !mayTake(g.Role) {
		faults = append(faults, faultAt(c, "role", "fault.what")...)
	}
	if v.Get("field") != "" {
		g.Fields = slices.Clone(v["field"])
	}
	if s := v.Get("step"); s != "" {
		g.Steps = []string{s}
	}
	var bad []ui.Problem
	g.Valid, bad = typedPeriod(c.Lang, v, false)
	return g, append(faults, bad...)
}

// typedPeriod reads two days; only a delegation must have both.
func typedPeriod(l i18n.Lang, v url.Values, both bool) (p directory.Period, faults []ui.Problem) {
	for _, d := range []struct {
		name string
		at   *directory.Date
	}{{"from", &p.From}, {"until", &p.To}} {
		if site.Typed(v, d.name) == "" && !both {
			continue
		}
		day, bad := site.TypedDay(l, v, d.name)
		*d.at, faults = day, append(faults, bad...)
	}
	if len(faults) == 0 && p.To != "" && p.From != "" &&
		(p.To < p.From || both && p.To.Time().Sub(p.From.Time()) >= directory.MaxDelegated*24*time.Hour) {
		faults = append(faults, ui.Problem{Field: "until", Text: l.T("fault.date_order")})
	}
	return p, faults
}

// citizenResetFaults word why the directory gives no code for a login.
var citizenResetFaults = map[directory.Code]string{
	directory.Exhausted: "fault.resets",
	directory.NotFound:  "fault.reset_nobody",
	directory.Conflict:  "fault.reset_disabled",
	directory.Denied:    "fault.reset_denied",
}

func (h *staffPages) confirmedReset(
	c *site.Request, admin directory.Account, id directory.AccountID, login string,
) (r account.ResetCode, err error) {
	var owner directory.Account
	if id != "" {
		owner, err = h.staff.Member(admin, id)
	} else {
		owner, err = h.staff.ToReset(c.R.Context(), admin, login)
	}
	if err != nil {
		return r, err
	}
	action := dualcontrol.Action{Kind: dualcontrol.ResetPassword, Account: owner, Detail: cmp.Or(login, owner.Login)}
	err = h.behalf.Do(c, admin, action, func() (err error) {
		r, err = h.staff.IssueReset(c.R.Context(), admin, id, login)
		return err
	})
	return r, err
}

// issueReset makes a code for a new password and shows it, once.
func (h *staffPages) issueReset(
	c *site.Request, a directory.Account, id directory.AccountID, login, back string, v url.Values,
) error {
	r, err := h.confirmedReset(c, a, id, login)
	if errors.Is(err, ErrAsked) {
		return nil
	}
	if fault := citizenResetFaults[directory.CodeOf(err)]; id == "" && fault != "" {
		return askCitizenReset(c, login, faultAt(c, "login", fault))
	}
	if err != nil {
		faults, err := changeFault(c, "login", err)
		if err != nil {
			return err
		}
		if id == "" {
			return askCitizenReset(c, login, faults)
		}
		x, err := h.about(c, a)
		if err != nil {
			return err
		}
		faults[0].Field = ""
		return h.showMemberAct(c, "reset", x, v, faults)
	}
	key := c.Token(a, v)
	shown := url.Values{
		"code": {r.Code}, "until": {c.Lang.Time(r.Until)}, "back": {back}, "where": {h.resetPage(c, r.For)},
		"name": {r.For.Name}, "identity": {r.For.Identity}, "login": {r.For.Login},
	}
	h.secrets.Put("reset/"+key, shown.Encode())
	return c.Redirect("/desk/staff/reset?of=" + url.QueryEscape(c.Once(v)))
}

// resetPage is where an account's reset code is typed. Staff can do so only at their office.
func (h *staffPages) resetPage(c *site.Request, of directory.Account) string {
	own, _ := h.offices.Node(c.Here)
	portal := c.Lookup.Portal(own.Portal)
	if of.Kind == directory.Staff {
		return portal.PageAt(c.Here, c.Base()+"/reset")
	}
	return portal.Page(c.Base() + "/reset")
}

// citizenReset asks for whom at the desk a code is to be made, or shows the one that was just made.
func (h *staffPages) citizenReset(c *site.Request, a directory.Account) error {
	if !h.staff.Rights.IsAdmin(a) {
		return directory.Errorf("reset", directory.Denied, "only the office's admin may")
	}
	if of := c.Param("of"); of != "" {
		return h.showReset(c, a, of)
	}
	return site.Reauthenticated(func(c *site.Request, _ directory.Account) error {
		return askCitizenReset(c, "", nil)
	})(c, a)
}

func (h *staffPages) showReset(c *site.Request, a directory.Account, of string) error {
	kept, ok := h.secrets.Take("reset/" + string(a.ID) + "/" + of)
	v, err := url.ParseQuery(kept)
	if !ok || err != nil {
		return c.Redirect("/desk/staff")
	}
	desk := letterhead.Desk(c.Lang, c.Lookup.Contact(c, c.Here).Phone)
	c.ShowsSecret = true
	return c.Show(Codes{
		Heading: c.Lang.T("reset.for_title"), Text: c.Lang.T("reset.for_text"), Codes: v["code"],
		Rows: append(present.ApplicantRows(c.Lang, v.Get("name"), v.Get("identity"), "", "", ""), ui.Rows(c.Lang,
			"register.login", v.Get("login"),
			"reset.until", v.Get("until"),
			"reset.where", cmp.Or(v.Get("where"), desk))...),
		Next: ui.Link{URL: v.Get("back"), Label: c.Lang.T("codes.done")},
	})
}

func askCitizenReset(c *site.Request, login string, faults []ui.Problem) error {
	return c.AskForm(ui.Ask{
		Heading: c.Lang.T("staff.citizen_reset"), Text: c.Lang.T("reset.citizen"), Button: c.Lang.T("reset.issue_do"),
		Back:   c.Base() + "/desk/staff",
		Fields: []ui.Field{*ui.Named(ui.SignInFields(c.Lang, login), "login")},
	}, faults)
}

func (h *staffPages) citizenResetDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	login := directory.NormalLogin(site.Typed(v, "login"))
	if !directory.ValidLogin(login) {
		return askCitizenReset(c, login, faultAt(c, "login", "fault.login"))
	}
	return h.issueReset(c, a, "", login, c.Base()+"/desk/staff", v)
}
