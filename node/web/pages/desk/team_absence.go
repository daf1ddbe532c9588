package desk

import (
	"cmp"
	"errors"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/casework/team"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const teamPath = "/desk/team"

func (h *teamPages) overview(c *site.Request, a directory.Account) error {
	return h.showTeam(c, a, url.Values{"officer": {string(a.ID)}, "from": {c.Lang.Day(c.Date())}}, nil)
}

// showTeam shows who holds how much and who is away, with the form that hands a queue over.
func (h *teamPages) showTeam(c *site.Request, a directory.Account, v url.Values, faults []ui.Problem) error {
	roster, err := h.team.Roster()
	if err != nil {
		return err
	}
	loads, err := h.team.Loads(roster)
	if err != nil {
		return err
	}
	out := Team{
		Form: site.NewForm(faults...), Fields: ui.Beside(h.awayFields(c, a, roster, v), faults),
	}
	var addresses []listAddress
	members := append(slices.Clone(roster.Members), directory.Account{ID: query.Nobody, Name: c.Lang.T("work.common")})
	for _, m := range members {
		addresses = append(addresses, heldList("progress", m.ID), heldList("overdue", m.ID))
	}
	counts, err := count(c, h.lists, a, addresses...)
	if err != nil {
		return err
	}
	for i, m := range members {
		open, late := counts[2*i], counts[2*i+1]
		row := Colleague{
			Name: m.Name, Open: ui.Count{URL: open.URL, N: open.N}, Late: ui.Count{URL: late.URL, N: late.N},
			Uncovered: loads[m.ID].Uncovered,
		}
		var lines []ui.Link
		for _, away := range absencesOf(roster, m.ID) {
			line := ui.Link{Label: absenceWords(c, h.team, away)}
			if h.team.MayAssign(a, &m) {
				line.URL = backURL(c, away)
			}
			lines = append(lines, line)
		}
		if len(lines) > 0 {
			row.Away, row.Back, row.Later = lines[0].Label, lines[0].URL, lines[1:]
		}
		out.Rows = append(out.Rows, row)
	}
	return c.Show(out)
}

func absencesOf(roster *team.Roster, officer directory.AccountID) []team.Absence {
	return slices.DeleteFunc(slices.Clone(roster.Absences), func(a team.Absence) bool { return a.Officer != officer })
}

func backURL(c *site.Request, a team.Absence) string {
	return c.Base() + teamPath + "/" + url.PathEscape(string(a.Officer)) + "/back?from=" + string(a.Days.From)
}

func absenceWords(c *site.Request, tm *team.Team, a team.Absence) string {
	return c.Lang.T("work.away", c.Lang.Day(a.Days.From), c.Lang.Day(a.Days.To), tm.Staff.NameOf(a.Deputy))
}

func (h *teamPages) awayFields(
	c *site.Request, a directory.Account, roster *team.Roster, v url.Values,
) (out []ui.Field) {
	among := func(name, label string, officers []directory.Account) ui.Field {
		chosen := ""
		if m := roster.Member(directory.AccountID(v.Get(name))); m != nil {
			chosen = string(m.ID)
		}
		return selectField(name, c.Lang.T(label), chosen, officerOptions(officers))
	}
	deputies := roster.Members
	if h.team.Rights.Leads(a) {
		out = append(out, among("officer", "work.officer", roster.Members))
	} else {
		deputies = slices.DeleteFunc(slices.Clone(deputies), func(m directory.Account) bool { return m.ID == a.ID })
	}
	day := func(name, label string) ui.Field {
		return ui.Field{Name: name, Label: c.Lang.T(label), Kind: ui.DateField, Value: site.Typed(v, name), Width: "m"}
	}
	return append(out,
		among("deputy", "work.deputy", deputies), day("from", "work.away_from"), day("until", "work.away_until"))
}

func (h *teamPages) away(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	from, badFrom := site.TypedDay(c.Lang, v, "from")
	until, badUntil := site.TypedDay(c.Lang, v, "until")
	if faults := slices.Concat(badFrom, badUntil); len(faults) > 0 {
		return h.showTeam(c, a, v, faults)
	}

	away := team.Absence{
		Officer: cmp.Or(directory.AccountID(v.Get("officer")), a.ID), Deputy: directory.AccountID(v.Get("deputy")),
		Days: directory.Period{From: from, To: until},
	}
	before, err := h.team.Roster()
	if err != nil {
		return err
	}

	switch faults, err := h.absenceFaults(c, away, h.team.Away(c.R.Context(), a, away, c.Token(a, v))); {
	case err != nil:
		return err
	case faults != nil:
		return h.showTeam(c, a, v, faults)
	case slices.ContainsFunc(before.Absences, away.Shortens):
		return c.RedirectDone(teamPath, "absence_shortened")
	}
	return c.RedirectDone(teamPath, "queue_handed")
}

// absenceFaults puts a refusal beside its control, and names the absence that stands in the way.
func (h *teamPages) absenceFaults(c *site.Request, away team.Absence, refused error) ([]ui.Problem, error) {
	switch {
	case errors.Is(refused, team.ErrDays):
		return refusalFault(c, "until", refused)
	case !errors.Is(refused, team.ErrOverlap):
		return refusalFault(c, "deputy", refused)
	}

	roster, err := h.team.Roster()
	if err != nil {
		return nil, err
	}
	words := refusalWords(c, refused)
	if i := slices.IndexFunc(roster.Absences, away.ConflictsWith); i >= 0 {
		words += " " + absenceWords(c, h.team, roster.Absences[i]) + "."
	}
	return []ui.Problem{{Field: "from", Text: words}}, nil
}

func (h *teamPages) back(c *site.Request, _ directory.Account) error {
	roster, err := h.team.Roster()
	if err != nil {
		return err
	}
	all, first := absencesOf(roster, directory.AccountID(c.R.PathValue("id"))), c.Param("from")
	i := slices.IndexFunc(all, func(a team.Absence) bool { return first == "" || string(a.Days.From) == first })
	if i < 0 {
		return c.Redirect(teamPath)
	}

	away := all[i]
	return c.AskForm(ui.Ask{
		Hidden:  ui.Hidden("from", string(away.Days.From)),
		Heading: c.Lang.T("work.back"), Button: c.Lang.T("work.back"), Back: c.Base() + teamPath,
		Text: h.team.Staff.NameOf(away.Officer) + " · " + absenceWords(c, h.team, away),
	}, nil)
}

func (h *teamPages) backDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err == nil {
		officer, first := directory.AccountID(c.R.PathValue("id")), directory.Date(v.Get("from"))
		err = h.team.BackFrom(c.R.Context(), a, officer, first, c.Token(a, v))
	}
	if err != nil {
		return refusalPage(c, err)
	}
	return c.RedirectDone(teamPath, "queue_back")
}

// standing says on the first page that the reader is away, or stands in for somebody.
func (h *teamPages) standing(c *site.Request, a directory.Account) (out []string, err error) {
	roster, err := h.team.Roster()
	if err != nil {
		return nil, err
	}
	for _, away := range roster.Absences {
		if away.Days.Contains(c.Date()) && (away.Officer == a.ID || away.Deputy == a.ID) {
			out = append(out, h.team.Staff.NameOf(away.Officer)+" · "+absenceWords(c, h.team, away))
		}
	}
	return out, nil
}
