package web

import (
	"cmp"
	"errors"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/node/page"
	"motcua/node/team"
	"motcua/node/view"
)

const teamPath = "/desk/team"

func (h *teamPages) overview(c *call, a directory.Account) error {
	return h.showTeam(c, a, url.Values{"officer": {string(a.ID)}, "from": {c.l.Day(c.date())}}, nil)
}

// showTeam shows who holds how much and who is away, with the form that hands a queue over.
func (h *teamPages) showTeam(c *call, a directory.Account, v url.Values, faults []page.Problem) error {
	roster, err := h.team.Roster()
	if err != nil {
		return err
	}
	loads, err := h.team.Loads(roster)
	if err != nil {
		return err
	}
	out := page.Team{
		Form: page.Form{Once: newOnce(), Problems: faults}, Fields: page.Beside(h.awayFields(c, a, roster, v), faults),
	}
	line := func(name string, id directory.AccountID, l team.Load) page.Colleague {
		return page.Colleague{
			Name: name, Open: page.Count{URL: heldURL(c, "open", id), N: l.Open},
			Late: page.Count{URL: heldURL(c, "overdue", id), N: l.Late}, Uncovered: l.Uncovered,
		}
	}
	for _, m := range roster.Members {
		row := line(m.Name, m.ID, loads[m.ID])
		if away, ok := roster.AbsenceOf(m.ID); ok {
			if row.Away = absenceWords(c, h.team, away); h.team.MayAssign(a, &m) {
				row.Back = c.base() + teamPath + "/" + url.PathEscape(string(m.ID)) + "/back"
			}
		}
		out.Rows = append(out.Rows, row)
	}
	out.Rows = append(out.Rows, line(c.l.T("work.nobody"), view.Nobody, loads[""]))
	return c.show(out)
}

func absenceWords(c *call, tm *team.Team, a team.Absence) string {
	return c.l.T("work.away", c.l.Day(a.Days.From), c.l.Day(a.Days.To), tm.Staff.NameOf(a.Deputy))
}

func (h *teamPages) awayFields(c *call, a directory.Account, roster *team.Roster, v url.Values) (out []page.Field) {
	among := func(name, label string, officers []directory.Account) page.Field {
		chosen := ""
		if m := roster.Member(directory.AccountID(v.Get(name))); m != nil {
			chosen = string(m.ID)
		}
		return selectField(name, c.l.T(label), chosen, officerOptions(officers))
	}
	deputies := roster.Members
	if h.team.Rights.Leads(a) {
		out = append(out, among("officer", "work.officer", roster.Members))
	} else {
		deputies = slices.DeleteFunc(slices.Clone(deputies), func(m directory.Account) bool { return m.ID == a.ID })
	}
	day := func(name, label string) page.Field {
		return page.Field{Name: name, Label: c.l.T(label), Kind: page.DateField, Value: typed(v, name), Width: "m"}
	}
	return append(out,
		among("deputy", "work.deputy", deputies), day("from", "work.away_from"), day("until", "work.away_until"))
}

func (h *teamPages) away(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	from, badFrom := typedDay(c.l, v, "from")
	until, badUntil := typedDay(c.l, v, "until")
	if faults := slices.Concat(badFrom, badUntil); len(faults) > 0 {
		return h.showTeam(c, a, v, faults)
	}
	err = h.team.Away(c.r.Context(), a, team.Absence{
		Officer: cmp.Or(directory.AccountID(v.Get("officer")), a.ID), Deputy: directory.AccountID(v.Get("deputy")),
		Days: directory.Period{From: from, To: until},
	}, c.token(a, v))
	control := "deputy"
	if errors.Is(err, team.ErrDays) {
		control = "until"
	}
	switch faults, err := refusalFault(c, control, err); {
	case err != nil:
		return err
	case faults != nil:
		return h.showTeam(c, a, v, faults)
	}
	return c.seeDone(teamPath, "queue_handed")
}

func (h *teamPages) back(c *call, _ directory.Account) error {
	roster, err := h.team.Roster()
	if err != nil {
		return err
	}
	away, ok := roster.AbsenceOf(directory.AccountID(c.r.PathValue("id")))
	if !ok {
		return c.see(teamPath)
	}
	return c.askForm(page.Ask{
		Heading: c.l.T("work.back"), Button: c.l.T("work.back"), Back: c.base() + teamPath,
		Text: h.team.Staff.NameOf(away.Officer) + " · " + absenceWords(c, h.team, away),
	}, nil)
}

func (h *teamPages) backDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err == nil {
		err = h.team.Back(c.r.Context(), a, directory.AccountID(c.r.PathValue("id")), c.token(a, v))
	}
	if err != nil {
		return refusalPage(c, err)
	}
	return c.seeDone(teamPath, "queue_back")
}

// standing says on the first page that the reader is away, or stands in for somebody.
func (h *teamPages) standing(c *call, a directory.Account) (out []string, err error) {
	roster, err := h.team.Roster()
	if err != nil {
		return nil, err
	}
	for _, away := range roster.Absences {
		if away.Days.Contains(c.date()) && (away.Officer == a.ID || away.Deputy == a.ID) {
			out = append(out, h.team.Staff.NameOf(away.Officer)+" · "+absenceWords(c, h.team, away))
		}
	}
	return out, nil
}
