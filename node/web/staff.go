package web

import (
	"cmp"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/text"
)

// staffPages let the office's admin manage its staff and reset passwords.
type staffPages struct {
	accounts      *people.Accounts
	delegatePages *delegatePages
	lookup        *lookup
	members       *members
	offices       OfficeTables
	rights        admins
	secrets       *repeats
	staff         *people.Staff
}

// list lists the people of the office, for its admin.
func (h *staffPages) list(c *call, a directory.Account) error {
	list, err := h.staff.Members(a)
	if err != nil {
		return err
	}
	var out page.Staff
	for _, x := range list {
		p := page.Person{
			Name: x.Name, Login: x.Login, URL: memberURL(c, x.ID), Closed: x.Disabled, Factor: h.factorTag(c, x),
		}
		for _, g := range grantsHere(c, x) {
			p.Roles = append(p.Roles, h.lookup.grant(c, g))
		}
		acting, _ := h.members.delegations(c, x)
		for _, d := range acting {
			p.Roles = append(p.Roles, c.l.T("case.behalf", d.What, d.Person))
		}
		out.People = append(out.People, p)
	}
	return c.show(out)
}

func memberURL(c *call, id directory.AccountID) string {
	return c.base() + "/desk/staff/" + url.PathEscape(string(id))
}

func (h *staffPages) factorTag(c *call, a directory.Account) page.Tag {
	switch {
	case a.SecondFactor():
		return tag(c.l, "staff.has_factor", text.Good)
	case h.accounts.MustAddFactor(a):
		return tag(c.l, "staff.must_factor", text.Bad)
	}
	return tag(c.l, "staff.no_factor", text.Quiet)
}

// grantsHere are the grants of an account in this office that are not over.
func grantsHere(c *call, a directory.Account) (out []directory.Grant) {
	for _, g := range a.Grants {
		if g.Office == c.here && (g.Valid.To == "" || g.Valid.To >= c.date()) {
			out = append(out, g)
		}
	}
	return out
}

// mayTake tells whether the office's admin gives and takes a role.
func mayTake(r directory.Role) bool { return r == directory.DeskOfficer || r == directory.Specialist }

// member shows one of them, with what may be done.
func (h *staffPages) member(c *call, a directory.Account) error {
	x, err := h.staff.Member(a, directory.AccountID(c.r.PathValue("id")))
	if err != nil {
		return err
	}
	out := page.Member{
		Name: x.Name, URL: memberURL(c, x.ID), Back: c.base() + "/desk/staff", Rows: profileRows(c.l, x),
		Acts: h.memberActs(c, a, x),
	}
	out.Rows = append(out.Rows, page.Row{Label: c.l.T("staff.factor"), Value: h.factorTag(c, x).Label})
	if x.Disabled {
		out.Closed = c.l.T("staff.closed")
		if x.Closed != nil {
			out.Closed = c.l.T("staff.closed_why", x.Closed.Reason, c.l.Time(time.Unix(x.Closed.At, 0)))
		}
	}
	for i, g := range grantsHere(c, x) {
		out.Grants = append(out.Grants, page.GrantRow{
			N: i, What: h.lookup.grant(c, g), MayTake: mayTake(g.Role) && x.ID != a.ID,
		})
	}
	out.Acting, out.Given = h.members.delegations(c, x)
	for i := range out.Given {
		out.Given[i].MayEnd = true
	}
	return c.show(out)
}

// memberActs are what an admin can do about somebody, and why not where he cannot. The directory has the last word.
func (h *staffPages) memberActs(c *call, a, x directory.Account) []page.Act {
	at := memberURL(c, x.ID)
	if x.ID == a.ID {
		return []page.Act{{Label: c.l.T("staff.grant"), Why: c.l.T("staff.self")}}
	}
	alone := true
	for _, g := range x.Grants {
		alone = alone && (g.Office == c.here || g.Valid.To != "" && g.Valid.To < c.date())
	}
	whole := func(key, act string) page.Act {
		if !alone {
			return page.Act{Label: c.l.T(key), Why: c.l.T("staff.elsewhere")}
		}
		return page.Act{Label: c.l.T(key), URL: at + "/" + act}
	}
	if x.Disabled {
		return []page.Act{whole("staff.enable", "enable")}
	}
	out := []page.Act{{Label: c.l.T("staff.grant"), URL: at + "/grant", Main: true}}
	if len(h.staff.Delegable(a.ID, x)) > 0 {
		out = append(out, page.Act{Label: c.l.T("staff.delegate"), URL: at + "/delegate"})
	}
	return append(out, whole("reset.issue", "reset"), whole("staff.disable", "disable"))
}

// memberAct is one of the admin's acts on somebody's account.
type memberAct string

// with makes a handler of this act from one that serves them all.
func (m memberAct) with(h func(*call, memberAct, directory.Account) error) func(*call, directory.Account) error {
	return func(c *call, a directory.Account) error { return h(c, m, a) }
}

func (h *staffPages) memberForm(c *call, m memberAct, a directory.Account) error {
	x, err := h.members.about(c, a)
	if err != nil {
		return err
	}
	return h.showMemberAct(c, m, x, url.Values{}, nil)
}

func (h *staffPages) showMemberAct(
	c *call, m memberAct, x directory.Account, v url.Values, faults []page.Problem,
) error {
	p := page.Ask{Text: x.Name, Back: memberURL(c, x.ID)}
	why := page.DecisionField(c.l, "delegation.why", v.Get("reason"))
	switch m {
	case "grant":
		p.Heading, p.Button = c.l.T("staff.grant"), c.l.T("staff.grant_do")
		p.Fields = append(page.GrantFields(c.l, v, h.lookup.fieldOptions(c, nil, v.Get("field"))),
			page.DecisionField(c.l, "delegation.reason", v.Get("reason")))
	case "ungrant":
		g, ok := grantNumber(c, x, cmp.Or(v.Get("n"), c.r.URL.Query().Get("n")))
		if !ok {
			return errNotFound
		}
		p.Heading, p.Button, p.Danger = c.l.T("staff.take_do"), c.l.T("staff.take_do"), true
		p.Text, p.Fields = x.Name+". "+c.l.T("staff.take_text", h.lookup.grant(c, g)), []page.Field{why}
		p.Hidden = []page.Row{{Label: "n", Value: cmp.Or(v.Get("n"), c.r.URL.Query().Get("n"))}}
	case "delegate":
		return h.delegatePages.askDelegate(c, x, v, faults)
	case "disable":
		p.Heading, p.Button, p.Danger, p.Warning, p.Fields = c.l.T("staff.disable"), c.l.T("staff.disable_do"), true,
			c.l.T("staff.disable_text"), []page.Field{why}
	case "enable":
		p.Heading, p.Button, p.Fields = c.l.T("staff.enable"), c.l.T("staff.enable_do"), []page.Field{why}
	case "reset":
		p.Heading, p.Button, p.Warning = c.l.T("reset.issue"), c.l.T("reset.issue_do"), c.l.T("reset.issue_text")
	}
	return c.askForm(p, faults)
}

func grantNumber(c *call, x directory.Account, n string) (directory.Grant, bool) {
	i, err := strconv.Atoi(n)
	gs := grantsHere(c, x)
	if err != nil || i < 0 || i >= len(gs) || !mayTake(gs[i].Role) {
		return directory.Grant{}, false
	}
	return gs[i], true
}

func (h *staffPages) memberDo(c *call, m memberAct, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	x, err := h.members.about(c, a)
	if err != nil {
		return err
	}
	if m == "reset" {
		return h.issueReset(c, a, x.ID, "", memberURL(c, x.ID), v)
	}
	faults, done, err := h.performMemberAct(c, m, a, x, v)
	if err != nil {
		if faults, err = changeFault(c.l, map[memberAct]string{"grant": "role", "delegate": "to"}[m], err); err != nil {
			return err
		}
	}
	if len(faults) > 0 {
		return h.showMemberAct(c, m, x, v, faults)
	}
	return c.seeDone(strings.TrimPrefix(memberURL(c, x.ID), c.base()), done)
}

func (h *staffPages) performMemberAct(
	c *call, m memberAct, a, x directory.Account, v url.Values,
) (faults []page.Problem, done string, err error) {
	ctx, reason := c.r.Context(), typed(v, "reason")
	if m == "delegate" {
		d, faults := h.delegatePages.typedDelegation(c, x, v)
		if len(faults) == 0 {
			err = h.members.onlyOnce(c, a, v, func() error { return h.staff.Delegate(ctx, a, d) })
		}
		return faults, "delegated", err
	}
	if faults := reasonFaults(c.l, reason); faults != nil {
		return faults, "", nil
	}
	switch m {
	case "grant":
		g, faults := typedGrant(c, v)
		if len(faults) == 0 {
			err = h.members.onlyOnce(c, a, v, func() error {
				return h.staff.Grant(ctx, a, x.ID, []directory.Grant{g}, nil, reason)
			})
		}
		return faults, "granted", err
	case "ungrant":
		g, ok := grantNumber(c, x, v.Get("n"))
		if !ok {
			return nil, "", errNotFound
		}
		return nil, "ungranted", h.staff.Grant(ctx, a, x.ID, nil, []directory.Grant{g}, reason)
	case "disable":
		return nil, "disabled", h.staff.SetDisabled(ctx, a, x.ID, true, reason)
	}
	return nil, "enabled", h.staff.SetDisabled(ctx, a, x.ID, false, reason)
}

// typedGrant reads a role to give.
func typedGrant(c *call, v url.Values) (g directory.Grant, faults []page.Problem) {
	g = directory.Grant{Office: c.here, Role: directory.Role(v.Get("role"))}
	if !mayTake(g.Role) {
		faults = append(faults, page.Problem{Field: "role", Text: c.l.T("fault.what")})
	}
	if f := v.Get("field"); f != "" {
		g.Fields = []string{f}
	}
	if s := v.Get("step"); s != "" {
		g.Steps = []string{s}
	}
	var bad []page.Problem
	g.Valid, bad = typedPeriod(c.l, v, false)
	return g, append(faults, bad...)
}

// typedPeriod reads two days; only a delegation must have both.
func typedPeriod(l text.Lang, v url.Values, both bool) (p directory.Period, faults []page.Problem) {
	for _, d := range []struct {
		name string
		at   *directory.Date
	}{{"from", &p.From}, {"until", &p.To}} {
		if typed(v, d.name) == "" && !both {
			continue
		}
		day, bad := typedDay(l, v, d.name)
		*d.at, faults = day, append(faults, bad...)
	}
	if len(faults) == 0 && p.To != "" && p.From != "" &&
		(p.To < p.From || both && p.To.Time().Sub(p.From.Time()) >= directory.MaxDelegated*24*time.Hour) {
		faults = append(faults, page.Problem{Field: "until", Text: l.T("fault.date_order")})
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

// issueReset makes a code for a new password and shows it, once.
func (h *staffPages) issueReset(
	c *call, a directory.Account, id directory.AccountID, login, back string, v url.Values,
) error {
	r, err := h.staff.IssueReset(c.r.Context(), a, id, login)
	if fault := citizenResetFaults[directory.CodeOf(err)]; id == "" && fault != "" {
		return askCitizenReset(c, login, []page.Problem{{Field: "login", Text: c.l.T(fault)}})
	}
	if err != nil {
		faults, err := changeFault(c.l, "login", err)
		if err != nil {
			return err
		}
		if id == "" {
			return askCitizenReset(c, login, faults)
		}
		x, err := h.members.about(c, a)
		if err != nil {
			return err
		}
		faults[0].Field = ""
		return h.showMemberAct(c, "reset", x, v, faults)
	}
	key := c.token(a, v)
	shown := url.Values{
		"code": {r.Code}, "until": {c.l.Time(r.Until)}, "back": {back},
		"name": {r.For.Name}, "identity": {r.For.Identity}, "login": {r.For.Login},
	}
	h.secrets.put("reset/"+key, shown.Encode())
	http.Redirect(c.w, c.r, c.base()+"/desk/staff/reset?of="+url.QueryEscape(v.Get("once")), http.StatusSeeOther)
	return nil
}

// citizenReset asks for whom at the desk a code is to be made, or shows the one that was just made.
func (h *staffPages) citizenReset(c *call, a directory.Account) error {
	if !h.rights.IsAdmin(a) {
		return directory.Errorf("reset", directory.Denied, "only the office's admin may")
	}
	if of := c.r.URL.Query().Get("of"); of != "" {
		return h.showReset(c, a, of)
	}
	return fresh(func(c *call, _ directory.Account) error { return askCitizenReset(c, "", nil) })(c, a)
}

func (h *staffPages) showReset(c *call, a directory.Account, of string) error {
	kept, ok := h.secrets.take("reset/" + string(a.ID) + "/" + of)
	v, err := url.ParseQuery(kept)
	if !ok || err != nil {
		return c.see("/desk/staff")
	}
	own, _ := h.offices.Node(c.here)
	return c.show(page.Codes{
		Heading: c.l.T("reset.for_title"), Text: c.l.T("reset.for_text"), Codes: v["code"],
		Rows: append(applicantRows(c.l, v.Get("name"), v.Get("identity"), "", "", ""), []page.Row{
			{Label: c.l.T("register.login"), Value: v.Get("login")},
			{Label: c.l.T("reset.until"), Value: v.Get("until")},
			{Label: c.l.T("reset.where"), Value: strings.TrimSuffix(own.Portal, "/") + c.base() + "/reset"},
		}...),
		Next: page.Link{URL: v.Get("back"), Label: c.l.T("codes.done")},
	})
}

func askCitizenReset(c *call, login string, faults []page.Problem) error {
	return c.askForm(page.Ask{
		Heading: c.l.T("staff.citizen_reset"), Text: c.l.T("reset.citizen"), Button: c.l.T("reset.issue_do"),
		Back:   c.base() + "/desk/staff",
		Fields: []page.Field{*page.Named(page.SignInFields(c.l, login), "login")},
	}, faults)
}

func (h *staffPages) citizenResetDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	login := directory.NormalLogin(typed(v, "login"))
	if !directory.ValidLogin(login) {
		return askCitizenReset(c, login, []page.Problem{{Field: "login", Text: c.l.T("fault.login")}})
	}
	return h.issueReset(c, a, "", login, c.base()+"/desk/staff", v)
}
