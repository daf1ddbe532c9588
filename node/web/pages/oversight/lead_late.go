package oversight

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
	"motcua/node/casework/team"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/status"
	"motcua/node/oversight/statistics"
	"motcua/node/result/outgoing"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// delay is a chain that was late in a period, in the groups of the two charts.
type delay struct {
	chain      digest.Digest
	who, field group
}

// group is a bar of a chart. Its key stands in addresses, and so has no name in it.
type group struct {
	key, name string
	outside   bool // it is not of this office
}

func (h *leadPages) delays(c *site.Request, a directory.Account, in statistics.Query) (out []delay, err error) {
	all, err := h.figures.Delays(a, in)
	roster, errRoster := h.team.Roster()
	rows, errRows := h.figures.Ledger.InProgress()
	if err = cmp.Or(err, errRoster, errRows); err != nil {
		return nil, err
	}
	open := map[digest.Digest]*store.Row{}
	for _, r := range rows {
		open[r.Chain] = r
	}
	for _, x := range all {
		who := group{name: h.keptBy(c, x, roster, open[x.Chain]), outside: x.Cause.Party != indicator.Here}
		who.key = digest.Of([]byte(who.name)).Short()
		out = append(out, delay{x.Chain, who, group{key: x.Field.ID, name: c.In(x.Field.Name)}})
	}
	return out, nil
}

// keptBy names who had a chain where it lost most time: who ended that step, or who holds it while it lasts.
func (h *leadPages) keptBy(c *site.Request, x statistics.Delay, roster *team.Roster, open *store.Row) string {
	switch {
	case x.Cause.Party == "":
		return c.Lang.T("lead.by_unknown")
	case x.Cause.Party != indicator.Here:
		return h.why.keeper(c, x.Cause.Keeper)
	case !x.Lasts || open == nil, ledger.RowSummary(open).Turn == status.Signatory:
		return cmp.Or(x.Cause.By, c.Lang.T("why.here"))
	case outgoing.Waits(*open):
		return c.Lang.T("lead.by_signing")
	case roster.Holder(open) == nil:
		return c.Lang.T("lead.nobody")
	}
	return roster.Holder(open).Name
}

func (d delay) groupBy(parameter string) group {
	if parameter == "who" {
		return d.who
	}
	return d.field
}

// chartRows is how many bars a chart of the head's page draws. Its table has all.
const chartRows = 7

// delayCharts count the late chains by person and by field.
func delayCharts(c *site.Request, in statistics.Query, all []delay) (byPerson, byField ui.Chart) {
	chart := func(parameter, title, head, note string) ui.Chart {
		out := ui.Chart{
			ID: "late-" + parameter, Title: c.Lang.T(title), Head: c.Lang.T(head), Note: c.Lang.T(note), Most: chartRows,
			Empty: c.Lang.T("lead.none_late"), Series: []ui.Series{series(c, "lead.late", ui.ToneLate)},
		}
		counts := map[group]int{}
		for _, d := range all {
			counts[d.groupBy(parameter)]++
		}
		for g, n := range counts {
			at := leadURL(c, "/late", in, parameter, g.key)
			row := ui.ChartRow{Label: g.name, URL: at, Values: []ui.ChartValue{countValue(c, n, at)}}
			if g.outside {
				row.Tone = ui.ToneOther
			}
			out.Rows = append(out.Rows, row)
		}
		longestFirst(out.Rows)
		return out
	}
	return chart("who", "lead.by_person", "why.who", "lead.by_person_how"),
		chart("of", "lead.by_field", "figures.field", "lead.late_how")
}

// longestFirst orders rows by the sum of their values, and then by their labels.
func longestFirst(rows []ui.ChartRow) {
	sum := func(r ui.ChartRow) (n float64) {
		for _, v := range r.Values {
			n += v.N
		}
		return n
	}
	normalize.Sort(rows, func(r ui.ChartRow) string { return r.Label })
	sorting.SortStableFunc(rows, func(a, b ui.ChartRow) int { return cmp.Compare(sum(b), sum(a)) })
}

// late lists all that was late in a period, or the part of it behind a bar, each with its cause.
func (h *leadPages) late(c *site.Request, a directory.Account, in statistics.Query) error {
	all, err := h.delays(c, a, in)
	var title strings.Builder
	title.WriteString(c.Lang.T("lead.late"))
	for _, parameter := range []string{"who", "of"} {
		if key := c.Param(parameter); key != "" {
			all = slices.DeleteFunc(all, func(d delay) bool { return d.groupBy(parameter).key != key })
			if len(all) > 0 {
				title.WriteString(": " + all[0].groupBy(parameter).name)
			}
		}
	}
	if err = cmp.Or(err, site.FitsWorkbook(c, len(all))); err != nil {
		return err
	}
	all, pages := site.PagedOrWhole(c, "/desk/lead/late", "late", all)
	s := ui.BoardSection{
		ID: "late", Empty: c.Lang.T("lead.none_late"), Pages: &pages, Text: c.Lang.T("lead.late_how"),
		Heads: ui.Heads(c.Lang, "work.col_applicant", "figures.late", "lead.cause", "col.code"),
	}
	for _, d := range all {
		x := h.why.lateness(c, d.chain, c.Now())
		s.Lines = append(s.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: cmp.Or(x.applicant, "–"), URL: whyURL(c, d.chain), Small: x.procedure},
			{Text: x.behind, Late: true, Small: x.state}, {Text: x.cause}, {Text: x.code, Code: true},
		}})
	}
	if err := site.RecordWorkbook(c, h.raised.made, all, func(d delay) digest.Digest { return d.chain }); err != nil {
		return err
	}
	return h.showList(c, title.String(), in, s)
}

// lateWords are a late chain in words.
type lateWords struct{ code, applicant, procedure, behind, state, cause string }

func (h *whyPages) lateness(c *site.Request, chain digest.Digest, at time.Time) lateWords {
	x, err := h.courseAt(chain, at)
	out := lateWords{
		code: ledger.LineCode(x.Row), applicant: party.OfRow(x.Row).String(),
		procedure: c.Short(x.Procedure), behind: behind(c, x, at),
		state: c.Lang.T("figures.not_done"), cause: h.cause(c, x),
	}
	if err != nil {
		c.Log.Error("the cause of a lateness is not known", "chain", chain.Short(), "err", err)
		out.cause = c.Lang.T("lead.unread")
	} else if x.Item.Settled != indicator.Never {
		out.state = c.Lang.T("figures.done") + " " + c.Lang.Date(time.UnixMilli(x.Item.Settled))
	}
	return out
}
