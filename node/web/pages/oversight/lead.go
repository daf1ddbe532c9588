package oversight

import (
	"cmp"
	"net/url"
	"strings"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/casework/team"
	"motcua/node/dossier/indicator"
	"motcua/node/office"
	"motcua/node/oversight/statistics"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/national"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// leadPages are the head's: how the office stands against its goals, what needs a decision, and where time is lost.
type leadPages struct {
	beneath *officePages
	systems *national.MinistryPages
	why     *whyPages
	raised  *EscalationPages
	lists   *query.Lists
	figures *statistics.Counter
	team    *team.Team
	ratings *office.Ratings
	rights  *account.Rights
	slot    *site.Slot[desk.StaffSlot[Lead]]
}

// What is in progress or overdue today is counted by the lists, never by the statutory table.
var (
	inProgress = query.Filter{InProgress: true, All: true}
	overdue    = query.Filter{Overdue: true, All: true}
)

// officeListURL is a list of the desk with the work of the whole office.
func officeListURL(c *site.Request, name string) string {
	return c.Base() + "/desk/list?view=" + name + "&scope=all" + sameDivision(c)
}

// sameDivision ends the address of a list, so that it has the fields of the number that leads to it.
func sameDivision(c *site.Request) string {
	if c.HasParam(desk.Division) {
		return "&" + desk.Division + "=1"
	}
	return ""
}

func leadURL(c *site.Request, at string, in statistics.Query, more ...string) string {
	return periodURL(c, "/desk/lead"+at, in, more...)
}

// periodOf returns a query for the same days, and for all dossiers.
func periodOf(in statistics.Query) statistics.Query {
	return statistics.Query{From: in.From, To: in.To}
}

func periodWords(l i18n.Lang, in statistics.Query) string {
	return l.T("takings.period", l.Day(in.From), l.Day(in.To))
}

// countValue is a number of a chart. It leads to its list, unless that is empty.
func countValue(c *site.Request, n int, at string) ui.ChartValue {
	if n == 0 {
		at = ""
	}
	return ui.ChartValue{N: float64(n), Text: number(c.Lang, n), URL: at}
}

func series(c *site.Request, key string, tone ui.Tone) ui.Series {
	return ui.Series{Name: c.Lang.T(key), Tone: tone}
}

func number(l i18n.Lang, n int) string { return l.Number(int64(n)) }

// inPeriod serves a page to a head, for the period of the address.
func (h *leadPages) inPeriod(
	serve func(*site.Request, directory.Account, statistics.Query) error,
) site.DeskHandler {
	return func(c *site.Request, a directory.Account) error {
		in, faults := present.AskedFigures(c, c.R.URL.Query())
		switch {
		case !h.raised.leads(a):
			return directory.Errorf("lead", directory.Denied, "only a signatory of office %s may", c.Here)
		case len(faults) > 0:
			return site.ErrNotFound
		case !h.figures.IsHead(a) && sameDivision(c) == "":
			q := c.R.URL.Query()
			q.Set(desk.Division, "1")
			return c.Redirect(strings.TrimPrefix(c.R.URL.Path, c.Base()) + "?" + q.Encode())
		}
		return serve(c, desk.InDivision(c, h.team, a), periodOf(in))
	}
}

// counts tells a head what is overdue with anybody.
func (h *leadPages) counts(c *site.Request, a directory.Account) ([]ui.Count, error) {
	if !h.figures.IsHead(a) {
		return nil, nil
	}
	n, err := h.lists.Counts(a, overdue)
	if err != nil {
		return nil, err
	}
	return []ui.Count{{Label: c.Lang.T("lead.overdue"), URL: officeListURL(c, "overdue"), N: n[0], Alarm: true}}, nil
}

func (h *leadPages) overview(c *site.Request, a directory.Account, in statistics.Query) error {
	sum, err := h.figures.Summary(a, in)
	if err != nil {
		return err
	}
	out := Lead{
		Terms: termsOf(c, in, func(in statistics.Query) string { return leadURL(c, "", in) }),
		Files: filesMenu(c, in, h.figures.IsHead(a)), Notes: figuresNotes(c, in, sum.Table),
	}
	out.Files.Items = append(out.Files.Items,
		ui.PopItem{Label: c.Lang.T("lead.late_xlsx"), URL: leadURL(c, "/late", in, "xlsx", "all")})
	err = cmp.Or(h.addMatters(c, a, &out), h.addGoals(c, a, in, sum, &out), h.addTime(c, a, in, sum.Pace, &out),
		h.addLateness(c, a, in, &out), h.addLoads(c, a, &out), h.slot.Fill(c, desk.StaffSlot[Lead]{Actor: a, Page: &out}))
	if err != nil {
		return err
	}
	if h.figures.IsHead(a) {
		h.beneath.addSum(c, a, in, &out)
		if err := h.addOtherSystems(c, a, in, &out); err != nil {
			return err
		}
	}
	out.Links = []ui.Link{
		link(c.Lang, "lead.late", leadURL(c, "/late", in)),
		link(c.Lang, "lead.pace", leadURL(c, "/pace", in)),
		link(c.Lang, "lead.index", leadURL(c, "/index", in)),
		link(c.Lang, "figures.title", figuresURL(c, "", in)),
		c.Link("/desk/raised", "raised.title"),
		c.Link("/desk/team", "work.team"),
		c.Link("/desk/outages", "outage.title"),
	}
	return c.Show(out)
}

// addOtherSystems links the dossiers that the report counts, and the overview does not.
func (h *leadPages) addOtherSystems(c *site.Request, a directory.Account, in statistics.Query, out *Lead) error {
	sources, err := h.systems.Sources(c, a, in)
	if n := withSources(indicator.Count{}, sources)[indicator.Received]; n > 0 {
		out.OtherSystems = ui.Link{
			URL: figuresURL(c, "", in), Label: c.Lang.T("lead.other_systems", number(c.Lang, n)),
		}
	}
	return err
}

func (h *leadPages) addTime(
	c *site.Request, a directory.Account, in statistics.Query, pace statistics.Pace, out *Lead,
) error {
	weeks, err := h.figures.Weeks(a, in)
	spent, errSpent := h.figures.Spendings(a, in)
	out.Weeks, out.Stages = weeksChart(c, weeks), stagesChart(c, in, spent)
	if gains := gainWords(c.Lang, spent, pace); len(gains) > 0 {
		out.Gain = gains[0]
	}
	return cmp.Or(err, errSpent)
}

func weeksChart(c *site.Request, weeks []statistics.Week) ui.Chart {
	out := ui.Chart{
		ID: "weeks", Title: c.Lang.T("lead.weeks"), Head: c.Lang.T("lead.week"), Empty: c.Lang.T("lead.none_settled"),
		Series: []ui.Series{
			series(c, "lead.timely", ui.ToneMain), series(c, "figures.late", ui.ToneLate),
		},
	}
	for _, w := range weeks {
		value := func(n int, cell indicator.Cell) ui.ChartValue {
			return countValue(c, n, figuresURL(c, "/list", w.Query, "cell", cell.String()))
		}
		out.Rows = append(out.Rows, ui.ChartRow{
			Label: daysOf(c.Lang, w.From, w.To), Short: c.Lang.Day(w.From)[:len("02/01")],
			Values: []ui.ChartValue{value(w.Timely, indicator.Timely), value(w.Late, indicator.Late)},
		})
	}
	return out
}

func (h *leadPages) addLateness(c *site.Request, a directory.Account, in statistics.Query, out *Lead) error {
	all, err := h.delays(c, a, in)
	out.ByPerson, out.ByField = delayCharts(c, in, all)
	return err
}

// addLoads shows who holds how much today.
func (h *leadPages) addLoads(c *site.Request, a directory.Account, out *Lead) error {
	roster, err := h.team.Roster()
	if err != nil {
		return err
	}
	holders := append([]directory.Account{{ID: query.Nobody, Name: c.Lang.T("lead.nobody")}}, roster.Members...)
	var filters []query.Filter
	for _, m := range holders {
		filters = append(filters, query.Filter{InProgress: true, Holder: m.ID}, query.Filter{Overdue: true, Holder: m.ID})
	}
	n, err := h.lists.Counts(a, append(filters, inProgress)...)
	if err != nil {
		return err
	}
	out.InProgress = ui.Link{URL: officeListURL(c, "progress"), Label: c.Lang.N("lead.in_progress", n[len(filters)])}
	out.Loads = ui.Chart{
		ID: "loads", Title: c.Lang.T("lead.load"), Head: c.Lang.T("lead.officer"), Empty: c.Lang.T("lead.no_load"),
		Most: chartRows, Series: []ui.Series{
			series(c, "figures.open", ui.ToneMain), {Name: c.Lang.T("lead.load_late")},
		},
	}
	for i, m := range holders {
		at := c.Base() + "/desk/list?holder=" + url.QueryEscape(string(m.ID)) + sameDivision(c)
		open, late := n[2*i], n[2*i+1]
		row := ui.ChartRow{Label: m.Name, Values: []ui.ChartValue{
			countValue(c, open, at+"&view=progress"), countValue(c, late, at+"&view=overdue"),
		}}
		if late > 0 {
			row.Says = c.Lang.T("lead.load_says", row.Values[0].Text, row.Values[1].Text)
		}
		if row.URL = row.Values[0].URL; open > 0 {
			out.Loads.Rows = append(out.Loads.Rows, row)
		}
	}
	longestFirst(out.Loads.Rows)
	return nil
}

// partOfLead begins a page that the head's page leads to.
func partOfLead(c *site.Request, at, title string, in statistics.Query) LeadPart {
	return LeadPart{
		Heading: c.Lang.T(title), Back: leadURL(c, "", in),
		Terms: termsOf(c, in, func(in statistics.Query) string { return leadURL(c, at, in) }),
	}
}

// showList shows the list behind a number of the head's page, or sends it as a workbook.
func (h *leadPages) showList(c *site.Request, title string, in statistics.Query, s ui.BoardSection) error {
	return h.raised.made.ShowOrExportBoard(c, title, ui.Board{
		Heading: title + ", " + periodWords(c.Lang, in),
		Back:    leadURL(c, "", in), Sections: []ui.BoardSection{s},
	})
}

func link(l i18n.Lang, key, address string) ui.Link { return ui.Link{URL: address, Label: l.T(key)} }
