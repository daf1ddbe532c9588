package oversight

import (
	"cmp"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier/indicator"
	"motcua/node/oversight/statistics"
	"motcua/node/oversight/statistics/goals"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// roughly says working time to the hour, and below a working day to the minute.
func roughly(l i18n.Lang, d time.Duration) string {
	if d >= 8*time.Hour {
		d = d.Round(time.Hour)
	}
	return l.Spent(d)
}

func stageName(l i18n.Lang, s indicator.Stage) string { return l.T("why.stage." + s.String()) }

// stagesChart shows the mean time of a dossier, stage by stage.
func stagesChart(c *site.Request, in statistics.Query, all statistics.Spendings) ui.Chart {
	out := ui.Chart{
		ID: "stages", Title: c.Lang.T("lead.stages"), Head: c.Lang.T("lead.stage"), Empty: c.Lang.T("lead.none_decided"),
		Series: []ui.Series{series(c, "lead.stage_mean", ui.ToneMain), {Name: c.Lang.T("lead.stage_had")}},
		Note:   c.Lang.N("lead.stages_of", all.Of),
	}
	if len(all.Each) < all.Of {
		out.Note = c.Lang.T("lead.stages_sample", number(c.Lang, len(all.Each)), number(c.Lang, all.Of))
	}
	for stage := range indicator.Stages {
		n, sum := all.At(stage)
		if n == 0 {
			continue
		}
		at, mean := leadURL(c, "/stage", in, "stage", stage.String()), sum/time.Duration(len(all.Each))
		row := ui.ChartRow{Label: stageName(c.Lang, stage), Values: []ui.ChartValue{
			{N: mean.Minutes(), Text: roughly(c.Lang, mean), URL: at}, countValue(c, n, at),
		}}
		if !stage.Own() {
			row.Tone = ui.ToneOther
		}
		out.Rows = append(out.Rows, row)
	}
	return out
}

// gainWords say what each quicker stage would have brought, with the assumption.
func gainWords(l i18n.Lang, all statistics.Spendings, pace statistics.Pace) (out []string) {
	for _, g := range all.Gains(pace) {
		var gains []string
		if g.Pace.Shorter() > pace.Shorter() {
			gains = append(gains, l.T("lead.gain_shorter", pace.Shorter(), g.Pace.Shorter()))
		}
		if g.InTime > 0 && len(all.Each) < all.Of {
			gains = append(gains, l.N("lead.gain_in_sample", g.InTime))
		} else if g.InTime > 0 {
			gains = append(gains, l.N("lead.gain_in_time", g.InTime))
		}
		out = append(out, l.T("lead.gain", stageName(l, g.Stage), strings.Join(gains, ", ")))
	}
	return out
}

// pace shows the time of each procedure against the law's, and where the time goes.
func (h *leadPages) pace(c *site.Request, a directory.Account, in statistics.Query) error {
	q, err := h.figures.Quality(c.R.Context(), a, in)
	if err != nil {
		return err
	}
	spent, err := h.figures.Spendings(a, in)
	if err != nil {
		return err
	}
	out := partOfLead(c, "/pace", "lead.pace", in)
	out.Chart, out.Gains = stagesChart(c, in, spent), gainWords(c.Lang, spent, q.Pace)
	out.Sections = []ui.BoardSection{paceSection(c, in, q, int(goals.On(h.figures.Env, in.To).Shorter))}
	return c.Show(out)
}

func paceSection(c *site.Request, in statistics.Query, q statistics.Quality, goal int) ui.BoardSection {
	s := ui.BoardSection{
		ID: "pace", Text: c.Lang.T("lead.pace_text", goal), Empty: c.Lang.T("figures.none"),
		Heads: ui.Heads(c.Lang, "col.procedure", "lead.legal", "lead.took", "lead.shorter"),
	}
	if q.Pace.N == 0 {
		return s
	}
	paces, pages := site.Paged(c, "/desk/lead/pace", "pace", q.Paces)
	if len(paces) < len(q.Paces) { // else its count would be read as that of the dossiers
		s.Pages = &pages
	}
	for _, p := range append([]statistics.Pace{q.Pace}, paces...) {
		mean := func(minutes float64) string { return c.Lang.Spent(time.Duration(minutes / float64(p.N) * 60e9)) }
		shorter := ui.Cell{Text: c.Lang.T("lead.percent", p.Shorter())}
		if p.Shorter() < goal {
			shorter.Late, shorter.Small = true, c.Lang.T("lead.missed")
		}
		in.Procedure = p.Procedure
		s.Lines = append(s.Lines, ui.TableRow{Sum: p.Procedure == "", Cells: []ui.Cell{{
			Text: cmp.Or(c.In(p.Name), c.Lang.T("figures.sum")), Small: c.Lang.N("figures.dossiers", p.N),
			URL: figuresURL(c, "/list", in, "cell", indicator.Decided.String()),
		}, {Text: mean(p.Legal)}, {Text: mean(p.Took)}, shorter}})
	}
	return s
}

// stage lists the dossiers behind a bar of [stagesChart], those that stayed longest first.
func (h *leadPages) stage(c *site.Request, a directory.Account, in statistics.Query) error {
	stage, known := indicator.ParseStage(c.Param("stage"))
	if !known {
		return site.ErrNotFound
	}
	all, err := h.figures.Spendings(a, in)
	if err != nil {
		return err
	}
	var places []int
	for i, x := range all.Each {
		if x.Times[stage] > 0 {
			places = append(places, i)
		}
	}
	sorting.SortStableFunc(places, func(i, j int) int {
		return cmp.Compare(all.Each[j].Times[stage], all.Each[i].Times[stage])
	})
	shown, pages := site.PagedOrWhole(c, "/desk/lead/stage", "list", places)
	s := ui.BoardSection{
		ID: "list", Pages: &pages, Empty: c.Lang.T("figures.none"), Text: stagesChart(c, in, all).Note,
		Heads: ui.Heads(c.Lang, "work.col_applicant", "col.procedure", "why.time", "col.code"),
	}
	for _, i := range shown {
		x, err := h.figures.CourseOf(all.Chains[i])
		if err != nil {
			return err
		}
		took, most := all.Each[i].Times[stage], all.Each[places[0]].Times[stage]
		s.Lines = append(s.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: cmp.Or(party.OfRow(x.Row).String(), "–"), URL: whyURL(c, x.Row.Chain)},
			{Text: c.Short(x.Procedure)},
			{Text: c.Lang.Spent(took), Part: int(took.Minutes()), Whole: int(most.Minutes())},
			{Text: ledger.LineCode(x.Row), Code: true},
		}})
	}
	chainAt := func(i int) digest.Digest { return all.Chains[i] }
	if err := site.RecordWorkbook(c, h.raised.made, shown, chainAt); err != nil {
		return err
	}
	return h.showList(c, stageName(c.Lang, stage), in, s)
}
