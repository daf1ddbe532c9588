package oversight

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier/indicator"
	"motcua/node/oversight/statistics"
	"motcua/node/store/party"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/national"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// figurePages show the figures of this office and the dossiers behind them.
type figurePages struct {
	made       *site.Downloads
	ministries *national.MinistryPages
	figures    *statistics.Counter
	lists      *query.Lists
	why        *whyPages
	slot       site.Slot[FiguresSlot]
}

// figuresURL is the address of a page about the same figures.
func figuresURL(c *site.Request, at string, in statistics.Query, more ...string) string {
	v := url.Values{"from": {c.Lang.Day(in.From)}, "to": {c.Lang.Day(in.To)}}
	for name, s := range map[string]string{"field": in.Field, "procedure": in.Procedure} {
		if s != "" {
			v.Set(name, s)
		}
	}
	if in.Requests {
		v.Set("requests", "1")
	}
	if in.ForOthers {
		v.Set("others", "1")
	}
	for i := 0; i+1 < len(more); i += 2 {
		v.Set(more[i], more[i+1])
	}
	if at == "/list" && sameDivision(c) != "" {
		v.Set(desk.Division, "1")
	}
	// a slash is nothing special there
	return c.Base() + "/desk/figures" + at + "?" + strings.ReplaceAll(v.Encode(), "%2F", "/")
}

// overview shows the numbers of a period.
func (fp *figurePages) overview(c *site.Request, a directory.Account) error {
	q := c.R.URL.Query()
	in, faults := present.AskedFigures(c, q)
	in.Requests, in.ForOthers = false, false
	out := Figures{
		Problems: faults, Field: in.Field, Fields: present.PeriodFields(c.Lang, q, in.From, in.To, faults),
		Period: termsOf(c, in, func(in statistics.Query) string { return figuresURL(c, "", in) }),
	}
	if len(faults) > 0 {
		return c.Show(out)
	}
	if _, err := fp.fill(c, a, in, &out); err != nil {
		return err
	}
	if err := fp.addInherited(c, a, in, &out); err != nil {
		return err
	}
	n, err := fp.lists.Counts(a, inProgress, overdue)
	if err != nil {
		return err
	}
	out.Today = []ui.Link{
		{URL: officeListURL(c, "progress"), Label: c.Lang.N("lead.in_progress", n[0])},
		{URL: officeListURL(c, "overdue"), Label: c.Lang.N("lead.overdue_now", n[1])},
	}
	if len(c.Lookup.OfficesBeneath(c)) > 0 {
		out.Beneath = c.Base() + "/desk/figures/offices"
	}
	out.Files = filesMenu(c, in, false)
	if fp.figures.IsHead(a) {
		out.Tabs = reportTabs(c, in, false)
	}
	return c.Show(out)
}

// addInherited adds what was finished at each closed office whose books are kept here.
func (fp *figurePages) addInherited(c *site.Request, a directory.Account, in statistics.Query, out *Figures) error {
	all, err := fp.figures.Inherited(a, in)
	for _, office := range all {
		fact := ui.Fact{Label: c.OfficeName(office.Ref), Text: c.Lang.T("figures.inherited")}
		for _, x := range []indicator.Cell{indicator.Received, indicator.Online, indicator.Settled, indicator.Timely,
			indicator.Late} {
			fact.Numbers = append(fact.Numbers, ui.Figure{N: office.Count[x], Label: c.Lang.T("cell." + x.String())})
		}
		out.Facts = append(out.Facts, fact)
	}
	return err
}

// filesMenu offers the figures of a period as files, and to a head as a report.
func filesMenu(c *site.Request, in statistics.Query, signs bool) ui.Pop {
	out := ui.Pop{Label: c.Lang.T("periodic.menu"), Icon: "printer", Items: []ui.PopItem{
		{Label: c.Lang.T("figures.xlsx"), URL: figuresURL(c, "/table", in)},
		{Label: c.Lang.T("figures.csv"), URL: figuresURL(c, "/table", in, "as", "csv")},
	}}
	if signs {
		out.Items = slices.Insert(out.Items, 0, ui.PopItem{Label: c.Lang.T("periodic.make"), URL: reportURL(c, in)})
	}
	return out
}

// fill counts a period into a page, and returns its table.
func (fp *figurePages) fill(
	c *site.Request, a directory.Account, in statistics.Query, out *Figures,
) (statistics.Table, error) {
	f, err := fp.figures.Count(a, in)
	if err != nil {
		return f, err
	}
	out.Heading, out.Notes = c.Lookup.PeriodHeading(c, in.From, in.To), figuresNotes(c, in, f)
	out.Of, out.All = c.Lookup.FieldName(c, in.Field), figuresURL(c, "", periodOf(in))
	form := fp.figures.Definitions(in.To).FormOn(in.To)
	out.FormTitle, out.Basis, out.Heads = c.In(form.Title), c.In(form.Basis), HeadsOf(c.Lang, form.Columns)
	out.Unconfirmed = c.In(form.Unconfirmed)
	if out.sources, err = fp.ministries.Sources(c, a, in); err != nil {
		return f, err
	}
	if len(out.sources) > 0 {
		out.Notes = append(out.Notes, c.Lang.T("figures.own_alone"))
		out.Notes = append(out.Notes, unknownNote(c.Lang, countUnknown(out.sources))...)
	}
	if f.Total[indicator.Received]+len(out.sources) > 0 {
		out.Lines, out.Facts = figureLines(c, in, f, form, out.sources), figureFacts(c, in, f)
		out.Facts = append(out.Facts, unknownFacts(c.Lang, out.sources)...)
		out.Index, out.ofTable = indexFacts(c, in, f.Total), len(out.Facts)
	}

	requests, forOthers := in, in
	requests.Requests, forOthers.ForOthers = true, true
	labels := []string{"figures.requests", "figures.for_others"}
	for i, q := range []statistics.Query{requests, forOthers} {
		r, err := fp.figures.Count(a, q)
		if err != nil {
			return f, err
		}
		if r.Total[indicator.Received] > 0 {
			numbers := figureCells(c, q, r.Total, indicator.Received, indicator.Settled, indicator.Late, indicator.Open,
				indicator.Overdue)
			out.Facts = append(out.Facts, ui.Fact{Label: c.Lang.T(labels[i]), Numbers: numbers})
		}
	}

	return f, fp.slot.Fill(c, FiguresSlot{out, a, in})
}

func figuresNotes(c *site.Request, in statistics.Query, f statistics.Table) (out []string) {
	if in.To >= c.Date() {
		out = append(out, c.Lang.T("figures.until_now", c.Lang.Time(f.AsOf)))
	}
	if !f.Whole {
		out = append(out, c.Lang.T("takings.part"))
	}
	return out
}

// line is what a line of figures is about.
func line(in statistics.Query, l statistics.Line) statistics.Query {
	if in.Field == "" {
		in.Field = l.ID
	} else {
		in.Procedure = l.ID
	}
	return in
}

func figureLines(
	c *site.Request, in statistics.Query, f statistics.Table, form indicator.Form, sources []national.Source,
) (out []FigureLine) {
	cells := indicator.CellsOf(form.Columns...)
	for _, l := range f.Lines {
		of := line(in, l)
		x := FigureLine{Label: c.In(l.Name), Numbers: figureCells(c, of, l.Count, cells...)}
		if in.Field == "" {
			x.URL = figuresURL(c, "", of)
		}
		out = append(out, x)
	}

	for _, s := range sources {
		numbers := figureCells(c, in, s.Count, cells...)
		for i, cell := range cells {
			numbers[i].URL = s.URL + cell.String()
		}
		out = append(out, FigureLine{Label: c.Lang.T("figures.source", s.System, c.Lang.Date(s.AsOf)), Numbers: numbers})
	}

	sum := figureCells(c, in, withSources(f.Total, sources), cells...)
	for i, cell := range cells {
		if sum[i].N != f.Total[cell] { // no one list has them all
			sum[i].URL = ""
		}
	}
	return append(out, FigureLine{Label: c.Lang.T("figures.sum"), Sum: true, Numbers: sum})
}

// withSources adds the dossiers of other systems to the office's own.
func withSources(n indicator.Count, sources []national.Source) indicator.Count {
	for _, s := range sources {
		for cell, count := range s.Count {
			n[cell] += count
		}
	}
	return n
}

// delayed counts the dossiers that were settled late, or are overdue.
func delayed(n indicator.Count) int { return n[indicator.Late] + n[indicator.Overdue] }

func countUnknown(sources []national.Source) (n int) {
	for _, s := range sources {
		n += s.Unknown
	}
	return n
}

// unknownNote says how many dossiers of other systems the numbers leave out. It is nil for none.
func unknownNote(l i18n.Lang, n int) []string {
	if n == 0 {
		return nil
	}
	return []string{l.N("figures.omitted", n)}
}

// unknownFacts lead to those dossiers.
func unknownFacts(l i18n.Lang, sources []national.Source) (out []ui.Fact) {
	for _, s := range sources {
		if s.Unknown > 0 {
			number := ui.Figure{N: s.Unknown, Label: s.System, URL: s.URL + national.UnknownCell}
			out = append(out, ui.Fact{Label: l.T("listed.unknown"), Numbers: []ui.Figure{number}})
		}
	}
	return out
}

func figureCells(c *site.Request, in statistics.Query, n indicator.Count, cells ...indicator.Cell) (out []ui.Figure) {
	for _, x := range cells {
		out = append(out, ui.Figure{
			N: n[x], Label: c.Lang.T("cell." + x.String()), URL: figuresURL(c, "/list", in, "cell", x.String()),
		})
	}
	return out
}

// figureFacts are what else the numbers tell.
func figureFacts(c *site.Request, in statistics.Query, f statistics.Table) (out []ui.Fact) {
	if delayed(f.Total) > 0 {
		out = append(out, ui.Fact{
			Label:   c.Lang.T("figures.lateness"),
			Numbers: figureCells(c, in, f.Total, indicator.LateHere, indicator.LateElsewhere, indicator.Apologised),
		})
	}
	if f.Median > 0 {
		out = append(out, ui.Fact{
			Label: c.Lang.T("figures.median"), Text: c.Lang.T("figures.half", c.Lang.Worked(max(time.Hour, f.Median))),
		})
	}
	if f.Total[indicator.Ended] > 0 {
		n := figureCells(c, in, f.Total, indicator.Ended)
		out = append(out, ui.Fact{Label: n[0].Label, Numbers: []ui.Figure{{N: n[0].N, URL: n[0].URL}}})
	}
	return out
}

// indexFacts are shares of the table, each with what it is a share of.
func indexFacts(c *site.Request, in statistics.Query, n indicator.Count) (out []ui.Fact) {
	if timely, due := n.Timeliness().Share(); due > 0 {
		out = append(out, ui.Fact{
			Label: c.Lang.T("figures.timely"), Part: c.Lang.Share(timely, due), Text: c.Lang.T("figures.timely_all"),
			Numbers: append(figureCells(c, in, n, indicator.Timely), ui.Figure{N: due}),
		})
	}
	for _, x := range []struct {
		label, text string
		part, all   indicator.Cell
	}{
		{"figures.unlate", "", indicator.InTime, indicator.Open},
		{"figures.by_portal", "figures.portal_all", indicator.Online, indicator.Begun},
		{"figures.scanned", "", indicator.Files, indicator.Begun},
		{"figures.approved", "figures.result_all", indicator.Results, indicator.Granted},
	} {
		if n[x.all] == 0 {
			continue
		}
		f := ui.Fact{
			Label: c.Lang.T(x.label), Part: c.Lang.Share(n[x.part], n[x.all]), Numbers: figureCells(c, in, n, x.part, x.all),
		}
		if x.text != "" {
			f.Text = c.Lang.T(x.text)
		}
		out = append(out, f)
	}
	return out
}

// countedPage is how many dossiers behind a number are shown at once.
const countedPage = 50

// counted shows the dossiers behind a number.
func (fp *figurePages) counted(c *site.Request, a directory.Account) error {
	q := c.R.URL.Query()
	in, faults := present.AskedFigures(c, q)
	cell, known := indicator.ParseCell(q.Get("cell"))
	skip, _ := strconv.Atoi(q.Get("skip"))
	if len(faults) > 0 || !known || skip < 0 {
		return site.ErrNotFound
	}
	lines, total, err := fp.figures.Counted(a, in, cell, skip, countedPage)
	if err != nil {
		return err
	}
	back := in
	back.Procedure, back.Requests, back.ForOthers = "", false, false
	out := Counted{
		Heading: c.Lang.T("cell." + cell.String()), Back: figuresURL(c, "", back),
		Lead: c.Lang.N("figures.dossiers", total) + ", " + periodWords(c.Lang, in),
	}
	if in.Field != "" {
		out.Lead = c.Lookup.FieldName(c, in.Field) + ": " + out.Lead
	}
	for _, l := range lines {
		out.Rows = append(out.Rows, fp.countedCase(c, l))
	}
	if skip+len(lines) < total {
		out.More = figuresURL(c, "/list", in, "cell", cell.String(), "skip", strconv.Itoa(skip+len(lines)))
	}
	return c.Show(out)
}

func (fp *figurePages) countedCase(c *site.Request, l statistics.CountedLine) CountedCase {
	out := CountedCase{
		Code: l.Code, URL: c.DeskURL(l.Chain),
		Applicant: cmp.Or(party.OfRow(l.Row).String(), l.Applicant),
		Procedure: c.In(l.Line.Procedure),
		Begun:     time.UnixMilli(l.Begun), Late: l.Late,
	}
	if l.Item.Due != indicator.Never {
		out.Due = time.UnixMilli(l.Item.Due)
	}
	if l.Settled != indicator.Never {
		out.Done = time.UnixMilli(l.Settled)
	}
	var held []string
	for _, h := range l.Holds {
		held = append(held, fp.why.keeper(c, h.Keeper)+" "+c.Lang.Worked(h.Time))
	}
	if len(held) > 0 {
		out.Held = c.Lang.T("figures.held", strings.Join(held, "; "))
	}
	return out
}

// figuresTable sends the statutory table as a workbook, or as plain data.
func (fp *figurePages) figuresTable(c *site.Request, a directory.Account) error {
	q := c.R.URL.Query()
	in, faults := present.AskedFigures(c, q)
	if len(faults) > 0 {
		return site.ErrNotFound
	}
	f, err := fp.figures.Count(a, in)
	if err != nil {
		return err
	}
	sources, err := fp.ministries.Sources(c, a, in)
	if err != nil {
		return err
	}

	form := fp.statutory(c, in, f, sources)
	name := string(c.Here) + " " + string(in.From) + " " + string(in.To)
	if q.Get("as") == "csv" {
		b, err := form.CSV()
		if err != nil {
			return err
		}
		return fp.made.Send(c, name+".csv", "text/csv; charset=utf-8", b)
	}
	b, err := form.XLSX()
	if err != nil {
		return err
	}
	return fp.made.Send(c, name+".xlsx", site.WorkbookType, b)
}

func headings(c *site.Request, columns []indicator.Column) (out []spreadsheet.Heading) {
	for _, x := range columns {
		out = append(out, spreadsheet.Heading{Text: c.In(x.Name), Width: 11, Under: headings(c, x.Under)})
	}
	return out
}

// statutory fills in the form that holds for the period.
func (fp *figurePages) statutory(
	c *site.Request, in statistics.Query, f statistics.Table, sources []national.Source,
) spreadsheet.Form {
	form := fp.figures.Definitions(in.To).FormOn(in.To)
	h := func(key string) spreadsheet.Heading { return spreadsheet.Heading{Text: c.Lang.T(key), Width: 44} }
	first, about := h("figures.field"), []string{
		strings.ToUpper(c.In(form.Title)), c.Lookup.PeriodHeading(c, in.From, in.To),
	}
	if in.Field != "" {
		first, about = h("col.procedure"), append(about, c.Lang.T("figures.field")+": "+c.Lookup.FieldName(c, in.Field))
	}
	out := spreadsheet.Form{
		Name:  c.In(form.Name),
		Above: append(append(about, c.Lang.T("figures.unit"), c.In(form.Basis)), figuresNotes(c, in, f)...),
		Head:  append([]spreadsheet.Heading{first}, headings(c, form.Columns)...),
		Below: []string{c.Lang.T("figures.made_by"), c.Lang.T("figures.head")},
	}

	lines := figureLines(c, in, f, form, sources)
	for i, s := range sources { // in the row, for CSV has no notes
		for _, note := range unknownNote(c.Lang, s.Unknown) {
			lines[len(f.Lines)+i].Label += ". " + note
		}
	}
	for _, l := range lines {
		row := []any{l.Label}
		for _, n := range l.Numbers {
			row = append(row, int64(n.N))
		}
		out.Rows = append(out.Rows, row)
	}
	return out
}
