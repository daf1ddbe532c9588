package offer

import (
	"cmp"
	"strconv"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/offer"
	"motcua/node/dossier/eligibility"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// figures shows the head how many were due, offered and served: this year, or the last.
func (p deskPages) figures(c *site.Request, a directory.Account) error {
	now := c.Date().Time().Year()
	year := now
	if c.Param("year") == strconv.Itoa(now-1) {
		year--
	}
	counts, err := p.offers.Figures(c.R.Context(), a, year)
	if err != nil {
		return err
	}
	return c.Show(figuresPage(c.Lang, counts, year, now))
}

func figuresPage(l i18n.Lang, counts []offer.Count, year, now int) ui.Board {
	page := ui.Board{Heading: l.T("offers.figures")}
	for _, y := range []int{now, now - 1} {
		page.Terms = append(page.Terms, ui.View{
			Label: l.T("offers.year", y), URL: address(l, figuresPath+"?year="+strconv.Itoa(y)), Here: y == year,
		})
	}
	of := func(a eligibility.Action) (out []offer.Count) {
		for _, n := range counts {
			if cmp.Or(n.Rule.Action, eligibility.Prepare) == a {
				out = append(out, n)
			}
		}
		return out
	}
	all := sum(of(eligibility.Prepare))
	page.Answer = l.T("offers.figures_answer", year, number(l, all.Due), number(l, all.Offered), number(l, all.Served))
	page.Sections = []ui.BoardSection{
		figureTable(l, "offers.prepared", of(eligibility.Prepare), preparedColumns()),
		figureTable(l, "offers.reminders", of(eligibility.Remind), reminderColumns()),
		figureTable(l, "offers.tasks", of(eligibility.Task), taskColumns()),
		{Notes: []string{l.T("offers.figures_note")}},
	}
	return page
}

type figureColumn struct {
	head string
	of   func(offer.Count) int
}

var (
	dueColumn     = figureColumn{"offers.n_due", func(n offer.Count) int { return n.Due }}
	offeredColumn = figureColumn{"offers.n_offered", func(n offer.Count) int { return n.Offered }}
	waitingColumn = figureColumn{"offers.n_waiting", func(n offer.Count) int { return n.Waiting }}
	missedColumn  = figureColumn{"offers.n_missed", func(n offer.Count) int { return n.Missed }}
	unfitColumn   = figureColumn{"offers.n_unfit", func(n offer.Count) int { return n.Unfit }}
)

func preparedColumns() []figureColumn {
	return []figureColumn{
		dueColumn, offeredColumn, {"offers.n_filed", func(n offer.Count) int { return n.Filed }},
		{"offers.n_served", func(n offer.Count) int { return n.Served }},
		{"offers.n_declined", func(n offer.Count) int { return n.Declined }}, waitingColumn, missedColumn, unfitColumn,
	}
}

func reminderColumns() []figureColumn {
	return []figureColumn{dueColumn, offeredColumn, waitingColumn, missedColumn, unfitColumn}
}

func taskColumns() []figureColumn {
	return []figureColumn{
		dueColumn, {"offers.n_done", func(n offer.Count) int { return n.Served }},
		{"offers.n_open", func(n offer.Count) int { return n.Waiting + n.Missed + n.Offered - n.Served }}, unfitColumn,
	}
}

func number(l i18n.Lang, n int) string { return l.Number(int64(n)) }

func sum(counts []offer.Count) (all offer.Count) {
	for _, n := range counts {
		all.Due, all.Offered, all.Filed = all.Due+n.Due, all.Offered+n.Offered, all.Filed+n.Filed
		all.Served, all.Declined = all.Served+n.Served, all.Declined+n.Declined
		all.Waiting, all.Missed, all.Unfit = all.Waiting+n.Waiting, all.Missed+n.Missed, all.Unfit+n.Unfit
	}
	return all
}

func figureTable(l i18n.Lang, title string, counts []offer.Count, columns []figureColumn) ui.BoardSection {
	out := ui.BoardSection{Title: l.T(title), Empty: l.T("offers.no_figures"), Heads: []string{l.T("offers.service")}}
	for _, c := range columns {
		out.Heads = append(out.Heads, l.T(c.head))
	}
	add := func(name string, n offer.Count, total bool) {
		row := ui.TableRow{Cells: []ui.Cell{{Text: name}}, Sum: total}
		for _, c := range columns {
			row.Cells = append(row.Cells, ui.Cell{Text: number(l, c.of(n))})
		}
		out.Lines = append(out.Lines, row)
	}
	for _, n := range counts {
		add(cmp.Or(n.Rule.Name.In(string(l)), l.T("offers.gone_rule")), n, false)
	}
	if len(counts) > 1 {
		add(l.T("offers.total"), sum(counts), true)
	}
	return out
}
