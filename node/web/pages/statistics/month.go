package statistics

import (
	"fmt"
	"slices"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/oversight/statistics"
	"motcua/node/web/ui"
)

// Month is the figures of the province or of one office, with those of the months before.
type Month struct {
	Name, Days    string
	Before, After ui.Link // zero at either end
	Gauges        []ui.Gauge
	Counts        []ui.Row

	// A page has one chart, and links to the others: all four would exceed the portal's weight.
	Charts        []ui.View
	Columns, Line *ui.Chart // one of them, or none
}

// chartMonths is how many months a chart shows.
const chartMonths = 12

// Series is the months of the province or of one office.
type Series struct {
	Lang   i18n.Lang
	Months []published.Month
	Of     func(published.Month) (published.Figures, bool) // false where nothing is published
	URL    func(published.Month) string
	chart  string // the name of the chosen one
}

func (s Series) month(m published.Month, goals indicator.Goals) Month {
	term, i := m.Term(), slices.Index(s.Months, m)
	out := Month{Name: m.Title(s.Lang), Days: s.Lang.Day(term.From) + " – " + s.Lang.Day(term.To)}
	if i > 0 {
		out.Before = ui.Link{URL: s.URL(s.Months[i-1]), Label: s.Months[i-1].Title(s.Lang)}
	}
	if i+1 < len(s.Months) {
		out.After = ui.Link{URL: s.URL(s.Months[i+1]), Label: s.Months[i+1].Title(s.Lang)}
	}
	if f, ok := s.Of(m); ok && !f.Withheld {
		for _, r := range Rates(f, goals) {
			out.Gauges = append(out.Gauges, r.Gauge(s.Lang))
		}
		for _, name := range []string{"received", "carried", "settled", "on_time", "late", "open", "overdue"} {
			label := s.Lang.T("audit.figure." + name)
			out.Counts = append(out.Counts, ui.Row{Label: label, Value: f.Column(name).Words(s.Lang)})
		}
	}
	s.Months = s.Months[max(0, i+1-chartMonths):min(len(s.Months), max(i+1, chartMonths))]
	if !slices.ContainsFunc(s.Months, func(m published.Month) bool { f, _ := s.Of(m); return f.Settled+f.Open > 0 }) {
		return out
	}
	s.addChart(&out, s.URL(m), goals)
	return out
}

func (s Series) addChart(to *Month, url string, goals indicator.Goals) {
	switch s.chart {
	case "online":
		to.Columns = new(s.columns("public.chart_received", "online", "counter", ui.ToneOther))
	case "time":
		to.Line = new(s.line("public.chart_shorter", Shorter, goals))
	case "satisfied":
		to.Line = new(s.line("public.satisfied", Satisfied, goals))
	default:
		s.chart, to.Columns = "settled", new(s.OnTimeColumns())
	}
	all := Rates(published.Figures{}, goals)
	for i, name := range []string{OnTime: "settled", Online: "online", Shorter: "time", Satisfied: "satisfied"} {
		link := ui.View{Label: s.Lang.T(all[i].label), URL: url + "?chart=" + name + "#chart", Here: name == s.chart}
		to.Charts = append(to.Charts, link)
	}
}

// OnTimeColumns shows what is overdue together with what was settled late, as the share counts it.
func (s Series) OnTimeColumns() ui.Chart {
	signed := s.Of
	s.Of = func(m published.Month) (published.Figures, bool) {
		f, published := signed(m)
		if !f.Column("late").Withheld {
			f.Late += f.Overdue
		}
		return f, published
	}
	out := s.columns("public.chart_settled", "on_time", "late", ui.ToneLate)
	out.Series[0].Name = s.Lang.T("public.on_time")
	out.Series[1].Name = s.Lang.T("public.late")
	s.addMaybeOverdue(&out)
	return out
}

// addMaybeOverdue adds a series for the open dossiers whose state is withheld, if any month has some.
func (s Series) addMaybeOverdue(to *ui.Chart) {
	var values []ui.ChartValue
	for _, m := range s.Months {
		f, isPublished := s.Of(m)
		values = append(values, s.value(published.Column{N: maybeOverdue(f), Withheld: f.Withheld}, isPublished))
	}
	if !slices.ContainsFunc(values, func(v ui.ChartValue) bool { return v.N > 0 }) {
		return
	}
	to.Series = append(to.Series, ui.Series{Name: s.Lang.T("public.maybe_late"), Tone: ui.ToneOther})
	for i, v := range values {
		to.Rows[i].Values = append(to.Rows[i].Values, v)
	}
}

func (s Series) value(c published.Column, published bool) ui.ChartValue {
	if !published {
		return ui.ChartValue{Text: s.Lang.T("public.unpublished"), Unknown: true}
	}
	return ui.ChartValue{N: float64(c.N), Text: c.Words(s.Lang), Unknown: c.Withheld}
}

func (s Series) row(m published.Month) ui.ChartRow {
	return ui.ChartRow{Label: m.Title(s.Lang), Short: fmt.Sprintf("%d/%02d", m%100, m/100%100), URL: s.URL(m)}
}

func (s Series) columns(title, first, second string, tone ui.Tone) ui.Chart {
	out := ui.Chart{Title: s.Lang.T(title), Head: s.Lang.T("public.month"), Series: []ui.Series{
		{Name: s.Lang.T("audit.figure." + first), Tone: ui.ToneMain}, {Name: s.Lang.T("audit.figure." + second), Tone: tone},
	}}
	for _, m := range s.Months {
		row := s.row(m)
		f, isPublished := s.Of(m)
		for _, c := range []published.Column{f.Column(first), f.Column(second)} {
			row.Values = append(row.Values, s.value(c, isPublished))
		}
		out.Rows = append(out.Rows, row)
	}
	return out
}

func (s Series) line(title string, which int, goals indicator.Goals) ui.Chart {
	kind := Rates(published.Figures{}, goals)[which]
	out := ui.Chart{
		Title: s.Lang.T(title), Head: s.Lang.T("public.month"), Unit: "\u00a0%",
		Series: []ui.Series{{Name: s.Lang.T(kind.label)}},
	}
	if kind.goal > 0 {
		out.Goal = ui.ChartValue{N: kind.goal, Text: kind.goalWords(s.Lang, "public.goal")}
	}
	for _, m := range s.Months {
		f, _ := s.Of(m)
		row, r := s.row(m), Rates(f, goals)[which]
		row.Values = []ui.ChartValue{{N: r.percent(), Text: r.Words(s.Lang), Unknown: r.whole == 0}}
		out.Rows = append(out.Rows, row)
	}
	if !slices.ContainsFunc(out.Rows, func(r ui.ChartRow) bool { return !r.Values[0].Unknown }) {
		out.Rows, out.Empty = nil, s.Lang.T("public.too_few", published.MinGroup)
	}
	return out
}

// Rate is one of the four shares for which the province has goals.
type Rate struct {
	label, note string  // keys of words
	part, whole int     // whole is 0 where the group is too small
	cases       int     // that the note names
	goal        float64 // percent; 0 for none
	rounded     bool    // to whole percent
	unknown     int     // further cases that may belong to the whole
}

// The places of the rates.
const (
	OnTime = iota
	Online
	Shorter
	Satisfied
)

// Rates returns the four shares of some figures, each at its place.
func Rates(f published.Figures, g indicator.Goals) []Rate {
	s, received := f.Stated, f.Online+f.Counter
	timely, due := indicator.Timeliness{OnTime: f.OnTime, Late: f.Late, Overdue: f.Overdue}.Share()
	if f.Column("on_time").Withheld {
		due = 0
	}
	quicker := Rate{label: "public.shorter", note: "public.of_decided", cases: s.Decided, goal: g.Shorter, rounded: true}
	if s.Decided > 0 {
		pace := statistics.Pace{Took: float64(s.TookMinutes), Legal: float64(s.LegalMinutes)}
		quicker.part, quicker.whole = pace.Shorter(), 100
	}
	return []Rate{
		OnTime:    {"public.on_time", "public.of_settled", timely, due, due, g.OnTime, false, maybeOverdue(f)},
		Online:    {"public.online", "public.of_received", f.Online, received, received, g.Online, false, 0},
		Shorter:   quicker,
		Satisfied: {"public.satisfied", "public.of_rated", s.Satisfied, s.Rated, s.Rated, g.Satisfied, false, 0},
	}
}

// maybeOverdue counts the open dossiers of which it is withheld whether they are overdue.
func maybeOverdue(f published.Figures) int { return max(0, f.Open-f.InTime-f.Overdue) }

// shareWords gives a range where further cases may belong to the whole.
func shareWords(l i18n.Lang, part, whole, unknown int) string {
	least, most := l.Share(part, whole+unknown), l.Share(part, whole)
	if whole == 0 || least == most {
		return most
	}
	return strings.TrimSuffix(least, "\u00a0%") + "–" + most
}

// unknownWords explains a range, after the words about its whole.
func unknownWords(l i18n.Lang, unknown int) string {
	if unknown == 0 {
		return ""
	}
	return "; " + l.T("public.maybe_overdue", unknown)
}

// percent is the lower end of a range.
func (r Rate) percent() float64 { return 100 * float64(r.part) / float64(max(1, r.whole+r.unknown)) }

// Words is the share as a percentage, or as a range of two.
func (r Rate) Words(l i18n.Lang) string {
	if r.rounded && r.whole > 0 {
		return l.Number(int64(r.part)) + "\u00a0%"
	}
	return shareWords(l, r.part, r.whole, r.unknown)
}

func (r Rate) goalWords(l i18n.Lang, key string) string {
	return l.T(key, l.Hundredths(int(r.goal*100)))
}

// Gauge shows the share beside its goal.
func (r Rate) Gauge(l i18n.Lang) ui.Gauge {
	g := ui.Gauge{Label: l.T(r.label), Figure: r.Words(l), Note: l.T("public.too_few", published.MinGroup)}
	if r.whole == 0 {
		return g
	}
	cases := l.Number(int64(r.cases))
	if !r.rounded {
		cases = l.Number(int64(r.part)) + "/" + cases
	}
	g.Note = l.T(r.note, cases) + unknownWords(l, r.unknown)
	if r.goal > 0 {
		g.Value, g.Goal, g.Missed = r.percent(), r.goal, r.percent() < r.goal
		g.Against = r.goalWords(l, "public.goal_met")
	}
	if g.Missed && 100*float64(r.part)/float64(r.whole) >= r.goal { // the goal lies within the range
		g.Missed = false
		g.Against = r.goalWords(l, "public.goal")
	}
	if g.Missed {
		g.Against = r.goalWords(l, "public.goal_missed")
	}
	return g
}
