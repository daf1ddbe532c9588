package oversight

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/dossier/indicator"
	"motcua/node/office"
	"motcua/node/oversight/complaint"
	"motcua/node/oversight/statistics"
	"motcua/node/oversight/statistics/goals"
	"motcua/node/oversight/statistics/periodic"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// reported is all that a report says of a period.
type reported struct {
	table   statistics.Table
	page    Figures
	pace    statistics.Pace
	rules   indicator.Definitions
	goals   indicator.Goals
	rated   []office.Rated
	said    complaint.Count
	delayed []digest.Digest
}

func (x reportForm) gather(vi *site.Request) (out reported, err error) {
	counter := x.numbers.figures
	if out.table, err = x.numbers.fill(vi, x.actor, x.in, &out.page); err != nil {
		return out, err
	}
	sum, err := counter.Summary(x.actor, x.in)
	out.pace, out.rules = sum.Pace, counter.Definitions(x.in.To)
	out.goals = goals.On(counter.Env, x.in.To)
	var errs [3]error
	out.rated, errs[0] = x.ratings.Opinions(x.actor, x.in.From, x.in.To)
	out.said, errs[1] = x.complaints.Count(x.in.From, x.in.To)
	out.delayed, errs[2] = counter.Late(x.actor, x.in)
	return out, cmp.Or(err, errs[0], errs[1], errs[2])
}

// composed is a report, with what its page needs.
type composed struct {
	resulttemplate.Report
	notes  []string // what the figures lack, in the reader's language
	seen   string   // a hash of what the figures say, without the hour at which they were read
	totals periodic.Totals
}

// compose words the report in Vietnamese. Unless it is to be whole, it has only what the figures say.
func (x reportForm) compose(whole bool) (r composed, err error) {
	vi := *x.Request
	vi.Lang = i18n.VI
	l := vi.Lang
	facts, err := x.gather(&vi)
	if err != nil {
		return r, err
	}
	r.totals = periodic.TotalsOf(x.in, facts.table)
	facts.table.AsOf = x.readAt(facts.table.AsOf)
	days := periodWords(l, x.in)
	said := facts.lines(l)
	r.seen = digest.Of(fmt.Append(nil, facts.table.Whole, said)).String()
	r.Report = resulttemplate.Report{
		Title: l.T("periodic.menu"), Subject: facts.page.FormTitle, Period: l.T("periodic.days", days),
		Number: site.Typed(x.typed, "number"), Role: x.reports.Issuer.Keys.TitleOf(x.actor.ID), Signatory: x.actor.Name,
		Recipients: linesOf(site.Multiline(x.typed, "recipients")), Lines: append(facts.opening(&vi, x.in), said...),
	}
	if term, ok := termOfDays(x.in); ok {
		r.Subject += " " + i18n.Lower(termName(l, term))
	} else {
		r.Subject += " " + days
	}
	r.notes = figuresNotes(x.Request, x.in, facts.table)
	if unconfirmed := x.In(facts.rules.FormOn(x.in.To).Unconfirmed); unconfirmed != "" {
		r.notes = append(r.notes, unconfirmed)
	}
	if !whole {
		return r, nil
	}
	if len(r.Recipients) > 0 {
		r.To = l.T("periodic.to", r.Recipients[0])
	}
	r.Lines = append(r.Lines, x.ownLines(l)...)
	r.Appendices = []resulttemplate.Appendix{facts.statutoryAppendix(&vi, x.in, r.Period)}
	if len(facts.delayed) > 0 {
		r.Appendices = append(r.Appendices, x.lateAppendix(&vi, facts.delayed, r.Period))
	}
	return r, nil
}

// linesOf are the lines of a text that say something, without the dashes and marks of a list.
func linesOf(s string) (out []string) {
	for line := range strings.Lines(s) {
		if line = strings.Trim(line, " \n-–;"); line != "" {
			out = append(out, line)
		}
	}
	return out
}

// ownLines are the head's own sections. An empty one has lines to write on, but is left out when signed here.
func (x reportForm) ownLines(l i18n.Lang) (out []resulttemplate.Line) {
	numerals := []string{"II. ", "III. "}
	for _, section := range [][2]string{{"remarks", "periodic.remarks"}, {"plans", "periodic.plans"}} {
		words := site.Multiline(x.typed, section[0])
		if words == "" && x.signs() {
			continue
		}
		out = append(out, resulttemplate.Line{Text: numerals[0] + strings.ToUpper(l.T(section[1])),
			Style: resulttemplate.Heading})
		numerals = numerals[1:]
		for line := range strings.Lines(cmp.Or(words, strings.Repeat(strings.Repeat(".", 120)+"\n", 2))) {
			if line = strings.TrimSpace(line); line != "" {
				out = append(out, resulttemplate.Line{Text: line})
			}
		}
	}
	return out
}

// opening is the first heading, and what the figures lack. It speaks to who gets the report, not to who writes it.
func (f reported) opening(c *site.Request, in statistics.Query) []resulttemplate.Line {
	l := c.Lang
	out := []resulttemplate.Line{{Text: "I. " + strings.ToUpper(l.T("periodic.results")), Style: resulttemplate.Heading}}
	note := func(holds bool, words string) {
		if holds {
			out = append(out, resulttemplate.Line{Text: words, Style: resulttemplate.Italic})
		}
	}
	note(in.To >= c.Date(), l.T("figures.until_now", l.Time(f.table.AsOf)))
	note(!f.table.Whole, l.T("periodic.part"))
	return out
}

// lines are the sentences that are made from the figures.
func (f reported) lines(l i18n.Lang) (out []resulttemplate.Line) {
	number := 0
	add := func(label string, sentences ...string) {
		if words := strings.Join(strings.Fields(strings.Join(sentences, " ")), " "); words != "" {
			number++
			out = append(out, resulttemplate.Line{Label: fmt.Sprintf("%d. %s:", number, label), Text: words})
		}
	}
	n := withSources(f.table.Total, f.page.sources)
	say := func(key string, cells ...indicator.Cell) string { return sentence(l, key, n, cells...) }
	timely, due := n.Timeliness().Share()
	received := say("periodic.received", indicator.Received, indicator.Carried, indicator.Begun, indicator.Online,
		indicator.Counter)
	add(l.T("figures.received"), cmp.Or(received, l.T("figures.none")),
		shareWords(l, "periodic.online", n[indicator.Online], n[indicator.Begun], f.goals.Online))
	add(l.T("figures.settled"), say("periodic.settled", indicator.Settled, indicator.Before, indicator.OnTime,
		indicator.Late),
		say("periodic.ended", indicator.Ended),
		shareWords(l, "periodic.timely", timely, due, f.goals.OnTime))
	add(l.T("figures.open"), say("periodic.open", indicator.Open, indicator.InTime, indicator.Overdue))
	add(l.T("periodic.sources"), f.sourceWords(l))
	add(l.T("listed.unknown"), unknownNote(l, countUnknown(f.page.sources))...)
	add(l.T("figures.median"), f.paceWords(l))
	add(l.T("figures.lateness"), f.lateWords(l))
	add(l.T("periodic.opinions"), f.opinionWords(l))
	for _, fact := range f.page.Facts[f.page.ofTable:] {
		add(fact.Label, factWords(l, fact))
	}
	return out
}

// sentence fills words with the numbers of some cells. It is "" where the first counts nothing.
func sentence(l i18n.Lang, key string, n indicator.Count, cells ...indicator.Cell) string {
	if n[cells[0]] == 0 {
		return ""
	}
	var numbers []any
	for _, c := range cells {
		numbers = append(numbers, number(l, n[c]))
	}
	return l.T(key, numbers...)
}

// shareWords say a share against its goal. They are "" for a share of nothing.
func shareWords(l i18n.Lang, key string, part, all int, goal float64) string {
	if all == 0 {
		return ""
	}
	return goalWords(l, key, shareGauge(l, part, all, goal))
}

func goalWords(l i18n.Lang, key string, g ui.Gauge) string {
	if g.Against != "" {
		g.Figure += ", " + g.Against
	}
	return l.T(key) + " " + g.Figure + "."
}

// sourceWords say how many of the dossiers each system has handled.
func (f reported) sourceWords(l i18n.Lang) string {
	if len(f.page.sources) == 0 {
		return ""
	}

	var others []string
	for _, s := range f.page.sources {
		others = append(others, s.System+": "+number(l, s.Count[indicator.Received]))
	}
	return l.T("periodic.by_source", number(l, f.table.Total[indicator.Received]), strings.Join(others, "; "))
}

func (f reported) paceWords(l i18n.Lang) string {
	if f.pace.N == 0 {
		return ""
	}
	mean := func(minutes float64) string { return roughly(l, time.Duration(minutes/float64(f.pace.N))*time.Minute) }
	g := ui.Gauge{Figure: l.T("lead.percent", f.pace.Shorter()), Value: float64(f.pace.Shorter())}
	return l.T("periodic.pace", number(l, f.pace.N), mean(f.pace.Took), mean(f.pace.Legal)) + " " +
		goalWords(l, "periodic.shorter", against(l, g, f.goals.Shorter, true))
}

func (f reported) lateWords(l i18n.Lang) string {
	n := f.table.Total
	all := delayed(n)
	if all == 0 {
		return ""
	}
	var worst statistics.Line
	for _, line := range f.table.Lines {
		if delayed(line.Count) > delayed(worst.Count) {
			worst = line
		}
	}
	return l.T("periodic.late", number(l, all), number(l, n[indicator.LateHere]), number(l, n[indicator.LateElsewhere]),
		number(l, n[indicator.Apologised]), worst.Name.VI, number(l, delayed(worst.Count)))
}

func (f reported) opinionWords(l i18n.Lang) string {
	rated, said := l.T("periodic.not_rated"), l.T("periodic.no_complaint")
	if good := satisfiedOf(f.rated); len(f.rated) > 0 {
		rated = l.T("periodic.rated", number(l, len(f.rated)), number(l, good)) + " " +
			shareWords(l, "periodic.satisfied", good, len(f.rated), f.goals.Satisfied)
	}
	if s := f.said; s.Received > 0 {
		said = l.T("periodic.complaints",
			number(l, s.Received), number(l, s.Settled), number(l, s.InTime), number(l, s.Overdue))
	}
	return rated + " " + said
}

// factWords say what the page of figures has beside its table.
func factWords(l i18n.Lang, f ui.Fact) string {
	var parts []string
	for _, n := range f.Numbers {
		if n.N > 0 {
			parts = append(parts, i18n.Lower(n.Label)+": "+number(l, n.N))
		}
	}
	if len(parts) == 0 {
		return f.Text
	}
	return i18n.Upper(strings.Join(parts, "; ")) + ". " + f.Text
}

func (f reported) statutoryAppendix(c *site.Request, in statistics.Query, period string) resulttemplate.Appendix {
	form := f.rules.FormOn(in.To)
	out := resulttemplate.Appendix{
		Name: c.Lang.T("periodic.annex", "I") + " – " + form.Name.VI, Title: form.Title.VI, Sum: true,
		Above: []string{period, c.Lang.T("figures.unit")}, Below: []string{form.Basis.VI, c.Lang.T("figures.own_count")},
		Columns: append([]resulttemplate.Column{
			{Head: c.Lang.T("periodic.row"), Width: 8, Align: "center"},
			{Head: c.Lang.T("figures.field"), Width: 32, Align: "left"},
		}, appendixColumns(form.Columns)...),
	}
	for i, line := range figureLines(c, in, f.table, form, f.page.sources) {
		row := []string{strconv.Itoa(i + 1), line.Label}
		for _, n := range line.Numbers {
			row = append(row, number(c.Lang, n.N))
		}
		out.Rows = append(out.Rows, row)
	}
	out.Rows[len(out.Rows)-1][0] = ""
	return out
}

func appendixColumns(all []indicator.Column) (out []resulttemplate.Column) {
	for _, c := range all {
		out = append(out, resulttemplate.Column{Head: c.Name.VI, Width: 10, Align: "right", Under: appendixColumns(c.Under)})
	}
	return out
}

// maxLateRows bounds the late dossiers that a report lists.
const maxLateRows = 300

// lateAppendix lists late dossiers by their codes: a report leaves the office, so it names no applicant.
func (x reportForm) lateAppendix(c *site.Request, all []digest.Digest, period string) resulttemplate.Appendix {
	l := c.Lang
	out := resulttemplate.Appendix{
		Name: l.T("periodic.annex", "II"), Title: l.T("periodic.late_title"), Above: []string{period},
		Below: []string{l.T("lead.late_how")},
		Columns: []resulttemplate.Column{
			{Head: l.T("periodic.row"), Width: 7, Align: "center"}, {Head: l.T("col.code"), Width: 22, Align: "left"},
			{Head: l.T("col.procedure"), Width: 23, Align: "left"}, {Head: l.T("figures.late"), Width: 24, Align: "left"},
			{Head: l.T("lead.cause"), Width: 42, Align: "left"},
		},
	}
	end := time.UnixMilli(min(x.in.To.AddDays(1).Time().UnixMilli()-1, c.Now().UnixMilli())) // as the figures count
	for i, chain := range all[:min(len(all), maxLateRows)] {
		w := x.numbers.why.lateness(c, chain, end)
		out.Rows = append(out.Rows, []string{
			strconv.Itoa(i + 1), w.code, w.procedure, w.behind + "; " + i18n.Lower(w.state), w.cause,
		})
	}
	if len(all) > maxLateRows {
		out.Below = append(out.Below, l.T("periodic.late_cut", maxLateRows, number(l, len(all))))
	}
	return out
}
