package web

import (
	"net/url"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/sheet"
	"motcua/node/figures"
	"motcua/node/page"
	"motcua/node/report"
	"motcua/node/text"
)

// figurePages show the figures of this office and the dossiers behind them.
type figurePages struct {
	made       *madeFiles
	ministries *ministryPages
	figures    *figures.Counter
	lookup     *lookup
	why        *whyPages
}

// askedFigures is what the address asks for: the present reporting quarter unless it names days.
func askedFigures(c *call, q url.Values) (in figures.Query, faults []page.Problem) {
	now := report.TermOf(c.date(), report.Quarter, 0)
	in = figures.Query{
		From: now.From, To: now.To, Field: typed(q, "field"), Procedure: typed(q, "procedure"),
		Requests: q.Get("requests") != "",
	}
	for name, day := range map[string]*directory.Date{"from": &in.From, "to": &in.To} {
		if typed(q, name) == "" {
			continue
		}
		d, bad := typedDay(c.l, q, name)
		*day, faults = d, append(faults, bad...)
	}
	if len(faults) == 0 && (in.To < in.From || in.To >= in.From.AddDays(figures.MaxDays)) {
		faults = []page.Problem{{Field: "to", Text: c.l.T("fault.period", figures.MaxDays)}}
	}
	return in, faults
}

// figuresURL is the address of a page about the same figures.
func figuresURL(c *call, at string, in figures.Query, more ...string) string {
	v := url.Values{"from": {c.l.Day(in.From)}, "to": {c.l.Day(in.To)}}
	for name, s := range map[string]string{"field": in.Field, "procedure": in.Procedure} {
		if s != "" {
			v.Set(name, s)
		}
	}
	if in.Requests {
		v.Set("requests", "1")
	}
	for i := 0; i+1 < len(more); i += 2 {
		v.Set(more[i], more[i+1])
	}
	// a slash is nothing special there
	return c.base() + "/desk/figures" + at + "?" + strings.ReplaceAll(v.Encode(), "%2F", "/")
}

// overview shows the numbers of a period.
func (fp *figurePages) overview(c *call, a directory.Account) error {
	q := c.r.URL.Query()
	in, faults := askedFigures(c, q)
	in.Requests = false
	out := page.Figures{
		Form: page.Form{Problems: faults}, Field: in.Field, Fields: periodFields(c.l, q, in.From, in.To, faults),
		Terms: termViews(c, in),
	}
	if len(faults) > 0 {
		return c.show(out)
	}
	f, err := fp.figures.Count(a, in)
	if err != nil {
		return err
	}
	requests := in
	requests.Requests = true // a dossier counts at its root
	r, err := fp.figures.Count(a, requests)
	if err != nil {
		return err
	}
	out.Heading, out.Notes = fp.lookup.periodHeading(c, in.From, in.To), figuresNotes(c, in, f)
	out.Of, out.All = fp.lookup.fieldName(c, in.Field), figuresURL(c, "", figures.Query{From: in.From, To: in.To})
	form := fp.figures.Definitions(in.To).FormOn(in.To)
	out.FormTitle, out.Basis, out.Heads = c.in(form.Title), basisOf(c, form), page.HeadsOf(c.l, form.Columns)
	if f.Total[report.Received] > 0 {
		out.Lines, out.Facts = figureLines(c, in, f, form), figureFacts(c, in, f)
		out.Index = indexFacts(c, in, f.Total)
	}
	if r.Total[report.Received] > 0 {
		out.Facts = append(out.Facts, page.Fact{
			Label: c.l.T("figures.requests"),
			Numbers: figureCells(c, requests, r.Total, report.Received, report.Settled, report.Late, report.Open,
				report.Overdue),
		})
	}
	apart, err := fp.ministries.facts(c, a, in)
	if err != nil {
		return err
	}
	out.Facts = append(out.Facts, apart...)
	if len(fp.lookup.officesBeneath(c)) > 0 {
		out.Beneath = c.base() + "/desk/figures/offices"
	}
	out.XLSX, out.CSV = figuresURL(c, "/table", in), figuresURL(c, "/table", in, "as", "csv")
	return c.show(out)
}

// usualTerms are the reporting periods that one asks for: this month, this quarter and the one before, this year.
func usualTerms(today directory.Date) []report.Term {
	return []report.Term{
		report.TermOf(today, report.Month, 0), report.TermOf(today, report.Quarter, 0),
		report.TermOf(today, report.Quarter, 1), report.TermOf(today, report.Year, 0),
	}
}

func termViews(c *call, in figures.Query) (out []page.View) {
	for _, t := range usualTerms(c.date()) {
		to := in
		to.From, to.To = t.From, t.To
		out = append(out, page.View{Label: termName(c.l, t), URL: figuresURL(c, "", to), Here: to == in, N: -1})
	}
	return out
}

// termName names a reporting period with its days, which are not those of the calendar.
func termName(l text.Lang, t report.Term) string {
	from, to := l.Day(t.From)[:5], l.Day(t.To)[:5]
	switch t.Span {
	case report.Month:
		return l.T("figures.month", t.N, t.Year, from, to)
	case report.Quarter:
		return l.T("figures.quarter", t.N, t.Year, from, to)
	}
	return l.T("figures.year", t.Year, from, to)
}

func figuresNotes(c *call, in figures.Query, f figures.Table) (out []string) {
	if in.To >= c.date() {
		out = append(out, c.l.T("figures.until_now", c.l.Time(f.AsOf)))
	}
	if !f.Whole {
		out = append(out, c.l.T("takings.part"))
	}
	if !f.Ready {
		out = append(out, c.l.T("figures.old"))
	}
	return out
}

// line is what a line of figures is about.
func line(in figures.Query, l figures.Line) figures.Query {
	if in.Field == "" {
		in.Field = l.ID
	} else {
		in.Procedure = l.ID
	}
	return in
}

func figureLines(c *call, in figures.Query, f figures.Table, form report.Form) (out []page.FigureLine) {
	cells := report.CellsOf(form.Columns...)
	for _, l := range f.Lines {
		of := line(in, l)
		x := page.FigureLine{Label: c.in(l.Name), Numbers: figureCells(c, of, l.Count, cells...)}
		if in.Field == "" {
			x.URL = figuresURL(c, "", of)
		}
		out = append(out, x)
	}
	return append(out, page.FigureLine{
		Label: c.l.T("figures.sum"), Sum: true, Numbers: figureCells(c, in, f.Total, cells...),
	})
}

func figureCells(c *call, in figures.Query, n report.Count, cells ...report.Cell) (out []page.Figure) {
	for _, x := range cells {
		out = append(out, page.Figure{
			N: n[x], Label: c.l.T("cell." + x.String()), URL: figuresURL(c, "/list", in, "cell", x.String()),
		})
	}
	return out
}

// figureFacts are what else the numbers tell.
func figureFacts(c *call, in figures.Query, f figures.Table) (out []page.Fact) {
	if f.Total[report.Late]+f.Total[report.Overdue] > 0 {
		out = append(out, page.Fact{
			Label:   c.l.T("figures.lateness"),
			Numbers: figureCells(c, in, f.Total, report.LateHere, report.LateElsewhere, report.Apologised),
		})
	}
	if f.Median > 0 {
		out = append(out, page.Fact{
			Label: c.l.T("figures.median"), Text: c.l.T("figures.half", c.l.Worked(max(time.Hour, f.Median))),
		})
	}
	if f.Total[report.Ended] > 0 {
		n := figureCells(c, in, f.Total, report.Ended)
		out = append(out, page.Fact{Label: n[0].Label, Numbers: []page.Figure{{N: n[0].N, URL: n[0].URL}}})
	}
	return out
}

// indexFacts are shares of the table, each with what it is a share of.
func indexFacts(c *call, in figures.Query, n report.Count) (out []page.Fact) {
	for _, x := range []struct {
		label, text string
		part, all   report.Cell
	}{
		{"figures.timely", "", report.Timely, report.Settled}, {"figures.unlate", "", report.InTime, report.Open},
		{"figures.by_portal", "figures.portal_all", report.Online, report.Begun},
		{"figures.scanned", "", report.Files, report.Begun},
		{"figures.approved", "figures.result_all", report.Results, report.Granted},
	} {
		if n[x.all] == 0 {
			continue
		}
		f := page.Fact{
			Label: c.l.T(x.label), Part: c.l.Share(n[x.part], n[x.all]), Numbers: figureCells(c, in, n, x.part, x.all),
		}
		if x.text != "" {
			f.Text = c.l.T(x.text)
		}
		out = append(out, f)
	}
	return out
}

// countedPage is how many dossiers behind a number are shown at once.
const countedPage = 50

// counted shows the dossiers behind a number.
func (fp *figurePages) counted(c *call, a directory.Account) error {
	q := c.r.URL.Query()
	in, faults := askedFigures(c, q)
	cell, known := report.ParseCell(q.Get("cell"))
	skip, _ := strconv.Atoi(q.Get("skip"))
	if len(faults) > 0 || !known || skip < 0 {
		return errNotFound
	}
	lines, total, err := fp.figures.Counted(a, in, cell, skip, countedPage)
	if err != nil {
		return err
	}
	back := in
	back.Procedure, back.Requests = "", false
	out := page.Counted{
		Heading: c.l.T("cell." + cell.String()), Back: figuresURL(c, "", back),
		Lead: c.l.N("figures.dossiers", total) + ", " + c.l.T("takings.period", c.l.Day(in.From), c.l.Day(in.To)),
	}
	if in.Field != "" {
		out.Lead = fp.lookup.fieldName(c, in.Field) + ": " + out.Lead
	}
	for _, l := range lines {
		out.Rows = append(out.Rows, fp.countedCase(c, l))
	}
	if skip+len(lines) < total {
		out.More = figuresURL(c, "/list", in, "cell", cell.String(), "skip", strconv.Itoa(skip+len(lines)))
	}
	return c.show(out)
}

func (fp *figurePages) countedCase(c *call, l figures.CountedLine) page.CountedCase {
	out := page.CountedCase{
		Code: l.Code, URL: c.base() + "/desk/dossiers/" + l.Chain.String(), Applicant: l.Applicant,
		Procedure: c.in(l.Line.Procedure),
		Begun:     time.UnixMilli(l.Begun), Late: l.Late,
	}
	if l.Item.Due != report.Never {
		out.Due = time.UnixMilli(l.Item.Due)
	}
	if l.Settled != report.Never {
		out.Done = time.UnixMilli(l.Settled)
	}
	var held []string
	for _, h := range l.Holds {
		held = append(held, fp.why.keeper(c, h.Keeper)+" "+c.l.Worked(h.Time))
	}
	if len(held) > 0 {
		out.Held = c.l.T("figures.held", strings.Join(held, "; "))
	}
	return out
}

// figuresTable sends the statutory table as a workbook, or as plain data.
func (fp *figurePages) figuresTable(c *call, a directory.Account) error {
	q := c.r.URL.Query()
	in, faults := askedFigures(c, q)
	if len(faults) > 0 {
		return errNotFound
	}
	f, err := fp.figures.Count(a, in)
	if err != nil {
		return err
	}
	form := fp.statutory(c, in, f)
	name := string(c.here) + " " + string(in.From) + " " + string(in.To)
	if q.Get("as") == "csv" {
		b, err := form.CSV()
		if err != nil {
			return err
		}
		return fp.made.send(c, name+".csv", "text/csv; charset=utf-8", b)
	}
	b, err := form.XLSX()
	if err != nil {
		return err
	}
	return fp.made.send(c, name+".xlsx", workbook, b)
}

func headings(c *call, columns []report.Column) (out []sheet.Heading) {
	for _, x := range columns {
		out = append(out, sheet.Heading{Text: c.in(x.Name), Width: 11, Under: headings(c, x.Under)})
	}
	return out
}

func basisOf(c *call, f report.Form) string {
	return strings.TrimSpace(c.in(f.Basis) + " " + c.in(f.Unconfirmed))
}

// statutory fills in the form that holds for the period.
func (fp *figurePages) statutory(c *call, in figures.Query, f figures.Table) sheet.Form {
	form := fp.figures.Definitions(in.To).FormOn(in.To)
	h := func(key string) sheet.Heading { return sheet.Heading{Text: c.l.T(key), Width: 44} }
	first, about := h("figures.field"), []string{
		strings.ToUpper(c.in(form.Title)), fp.lookup.periodHeading(c, in.From, in.To),
	}
	if in.Field != "" {
		first, about = h("col.procedure"), append(about, c.l.T("figures.field")+": "+fp.lookup.fieldName(c, in.Field))
	}
	out := sheet.Form{
		Name:  c.in(form.Name),
		Above: append(append(about, c.l.T("figures.unit"), basisOf(c, form)), figuresNotes(c, in, f)...),
		Head:  append([]sheet.Heading{first}, headings(c, form.Columns)...),
		Below: []string{c.l.T("figures.made_by"), c.l.T("figures.head")},
	}
	for _, l := range figureLines(c, in, f, form) {
		row := []any{l.Label}
		for _, n := range l.Numbers {
			row = append(row, int64(n.N))
		}
		out.Rows = append(out.Rows, row)
	}
	return out
}
