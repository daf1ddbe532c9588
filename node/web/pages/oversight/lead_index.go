package oversight

import (
	"motcua/directory"
	"motcua/node/dossier/indicator"
	"motcua/node/oversight/statistics"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// index shows the office's own count of the index of service.
func (h *leadPages) index(c *site.Request, a directory.Account, in statistics.Query) error {
	q, err := h.figures.Quality(c.R.Context(), a, in)
	if err != nil {
		return err
	}
	x := h.figures.Definitions(in.To).Index
	s := indexSection(c, in, x, q.Numbers)
	s.Notes = append(s.Notes, figuresNotes(c, in, statistics.Table{AsOf: c.Now(), Whole: q.Whole})...)
	out := partOfLead(c, "/index", "lead.index", in)
	out.Chart = ui.Chart{
		Title: c.Lang.T("lead.index_got", pointsOf(c, x.Score(q.Numbers))), Head: c.Lang.T("lead.part"),
		Series: []ui.Series{
			series(c, "lead.index_won", ui.ToneMain), series(c, "lead.index_lost", ui.ToneLate),
			series(c, "lead.index_unknown", ui.ToneOther),
		},
	}
	for _, g := range x.Groups {
		score := g.Score(q.Numbers)
		row := ui.ChartRow{Label: c.In(g.Name), Says: pointsOf(c, score)}
		for _, n := range []int{score.Got, score.Known - score.Got, score.All - score.Known} {
			row.Values = append(row.Values, ui.ChartValue{N: float64(n), Text: c.Lang.Hundredths(n)})
		}
		out.Chart.Rows = append(out.Chart.Rows, row)
	}
	out.Sections = []ui.BoardSection{s}
	return c.Show(out)
}

func pointsOf(c *site.Request, s indicator.Score) string {
	if s.Known == 0 {
		return "–"
	}
	return c.Lang.Hundredths(s.Got) + " / " + c.Lang.Hundredths(s.Known)
}

func indexSection(c *site.Request, in statistics.Query, x indicator.Index, n indicator.Numbers) ui.BoardSection {
	s := ui.BoardSection{
		ID: "index", Title: c.In(x.Name), Text: c.In(x.Unconfirmed), Notes: []string{c.Lang.T("lead.index_how")},
		Heads:  ui.Heads(c.Lang, "lead.part", "lead.share", "lead.points", "lead.most"),
		Narrow: true,
	}
	add := func(name string, share ui.Cell, score indicator.Score) {
		s.Lines = append(s.Lines, ui.TableRow{Sum: share.Text == "", Cells: []ui.Cell{
			{Text: name}, share, {Text: pointsOf(c, score)}, {Text: c.Lang.Hundredths(score.All)},
		}})
	}
	for _, g := range x.Groups {
		add(c.In(g.Name), ui.Cell{}, g.Score(n))
		for _, p := range g.Parts {
			add(c.In(p.Name), shareCell(c, in, p, n), p.Score(n))
		}
	}
	add(c.Lang.T("figures.sum"), ui.Cell{}, x.Score(n))
	return s
}

func shareCell(c *site.Request, in statistics.Query, p indicator.Part, n indicator.Numbers) ui.Cell {
	offered, certifies := n[p.Offered]
	switch _, counted := n[p.Of]; {
	case offered > 0:
		return ui.Cell{Text: c.Lang.T("lead.offered")}
	case certifies:
		return ui.Cell{Text: c.Lang.T("lead.not_offered")}
	case p.Offered != "":
		return ui.Cell{Text: c.Lang.T("lead.nothing")}
	case p.Of == indicator.ToSync && !counted:
		return ui.Cell{Text: c.Lang.T("lead.unasked")}
	case p.Of == "":
		return ui.Cell{Text: c.Lang.T("lead.unknown")}
	case n[p.Of] == 0:
		return ui.Cell{Text: c.Lang.T("lead.nothing")}
	}
	out := ui.Cell{
		Text: c.Lang.Share(n[p.Count], n[p.Of]) + " = " + number(c.Lang, n[p.Count]) + " / " +
			number(c.Lang, n[p.Of]),
	}
	if p.FullAt > 0 {
		out.Small = c.Lang.T("lead.full_at", c.Lang.Hundredths(int(p.FullAt*100)))
	}
	if _, listed := indicator.ParseCell(p.Count); listed {
		out.URL = figuresURL(c, "/list", in, "cell", p.Count)
	}
	return out
}
