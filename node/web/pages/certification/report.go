package certification

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/indicator"
	"motcua/node/result/certification"
	"motcua/node/store/env"
	"motcua/node/store/numbering"
	"motcua/node/web/pages/oversight"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const reportPath = visitPath + "/report"

func (p *pages) mountReport(h *site.Host, leaders *oversight.Feature) {
	h.Desk("GET "+reportPath, p.inBooks((*pages).report))
	h.Desk("GET "+reportPath+"/{book}", p.inBooks((*pages).counted))
	h.Menu.Add(site.Entry{
		Group: site.MenuLead, Rank: 25, Label: "certify.report", Path: reportPath, Icon: "file",
		About: "about.certify_report", For: p.books.MayRead,
	})
	leaders.Figures.Add(p.onFigures)
}

// statement is the statutory form, filled in for a period.
type statement struct {
	indicator.Certification
	from   directory.OfficeCode // the closed office whose books it counts
	period directory.Period
	counts map[certentry.Book]certification.Parts
	notes  []string // why a number may be too low
}

func (p *pages) formOn(day directory.Date) indicator.Certification {
	return env.AnnexOn[indicator.Certification](p.books.Env, indicator.CertificationAnnex, day,
		indicator.BuiltinCertification())
}

func (p *pages) statementOf(l i18n.Lang, period directory.Period) (statement, error) {
	out := statement{Certification: p.formOn(period.To), period: period, counts: map[certentry.Book]certification.Parts{}}
	out.from = p.books.From()
	gaps := map[certentry.Book][]certification.Gap{}
	for _, book := range certentry.Books() {
		parts, errCount := p.books.Count(book, period)
		own, err := p.books.Gaps(book, period)
		if err = errors.Join(errCount, err); err != nil {
			return out, err
		}
		out.counts[book], gaps[book] = parts, own
	}
	arriving, err := p.arriving(l)
	out.notes = append(arriving, gapWords(l, gaps)...)
	if n := out.counts[certentry.Copies].Sum().Uncounted; n > 0 {
		out.notes = append(out.notes, l.T("certify.report_uncounted", n))
	}
	return out, err
}

// gapWords has one sentence for the books that lack the same days for the same reason.
func gapWords(l i18n.Lang, gaps map[certentry.Book][]certification.Gap) (out []string) {
	type gap struct {
		directory.Period
		onPaper bool
	}
	var order []gap
	names := map[gap][]string{}
	for _, book := range certentry.Books() {
		for _, g := range gaps[book] {
			key := gap{g.Period, g.Run.Cause == numbering.Paper}
			if names[key] == nil {
				order = append(order, key)
			}
			names[key] = slices.Compact(append(names[key], "“"+l.T("certify.book."+string(book))+"”"))
		}
	}
	for _, g := range order {
		books, days := strings.Join(names[g], ", "), l.T("certify.report_from_to", l.Day(g.From), l.Day(g.To))
		if g.From == g.To {
			days = l.T("certify.report_on", l.Day(g.From))
		}
		if g.onPaper {
			out = append(out, l.T("certify.report_paper", books, days))
		} else {
			out = append(out, l.T("certify.report_lost", books, days))
		}
	}
	return out
}

func reportURL(c *site.Request, from directory.OfficeCode, book certentry.Book, p directory.Period) string {
	q := url.Values{"from": {string(p.From)}, "to": {string(p.To)}}
	return withOffice(strings.TrimSuffix(c.Base()+reportPath+"/"+string(book), "/")+"?"+q.Encode(), from)
}

// total is the form's one line.
func (s statement) total(c *site.Request) (out []ui.Figure) {
	for _, col := range s.Columns {
		out = append(out, ui.Figure{
			N: col.Of(s.counts[col.Book].Sum()), Label: c.In(col.Name), URL: reportURL(c, s.from, col.Book, s.period),
		})
	}
	return out
}

// onFigures adds the books to the office's figures.
func (p *pages) onFigures(c *site.Request, s oversight.FiguresSlot) error {
	copies, _ := p.books.Procedure(certentry.Copy)
	if !p.books.MayRead(s.Actor) || s.Query.Procedure != "" || s.Query.Field != "" && s.Query.Field != copies.Field {
		return nil
	}
	filled, err := p.statementOf(c.Lang, directory.Period{From: s.Query.From, To: s.Query.To})
	if err != nil {
		return err
	}
	if total := filled.total(c); slices.ContainsFunc(total, func(f ui.Figure) bool { return f.N > 0 }) {
		s.Page.Facts = append(s.Page.Facts,
			ui.Fact{Label: c.Lang.T("certify.books"), Numbers: total, Text: strings.Join(filled.notes, " ")})
	}
	return nil
}

func wholeYear(year int) directory.Period { return indicator.YearTerm{First: 1, Last: 12}.In(year) }

// periodAsked is the period of the address, or else this year.
func periodAsked(c *site.Request) (directory.Period, error) {
	q := c.R.URL.Query()
	if !q.Has("from") && !q.Has("to") {
		return wholeYear(c.Date().Time().Year()), nil
	}
	in, faults := present.AskedFigures(c, q)
	if len(faults) > 0 {
		return directory.Period{}, site.ErrNotFound
	}
	return directory.Period{From: in.From, To: in.To}, nil
}

// report shows the statutory form month by month, or sends it as a workbook.
func (p *pages) report(c *site.Request, a directory.Account) error {
	if !p.books.MayRead(a) {
		return certification.ErrDenied
	}
	period, err := periodAsked(c)
	if err != nil {
		return err
	}
	s, err := p.statementOf(c.Lang, period)
	if err != nil {
		return err
	}
	if period.To >= c.Date() {
		s.notes = append(s.notes, c.Lang.T("figures.until_now", c.Lang.Time(c.Now())))
	}
	office := p.officeName(c, s.from, min(period.To, c.Date()))
	if site.WantsWorkbook(c) {
		return p.sendStatement(c, s, office)
	}
	offices, err := p.officeViews(c, reportURL(c, "", "", period))
	if err != nil {
		return err
	}
	out := s.page(c, office, c.Date())
	out.Terms = append(out.Terms, offices...)
	out.Links = []ui.Link{site.WorkbookLink(c, "form"), {URL: p.link(c, booksPath), Label: c.Lang.T("certify.books")}}
	return c.Show(out)
}

func (s statement) over(l i18n.Lang, office string) string {
	return office + ", " + l.T("takings.period", l.Day(s.period.From), l.Day(s.period.To))
}

func (s statement) basis(c *site.Request) string {
	return strings.TrimSpace(c.In(s.Basis) + " " + c.In(s.Unconfirmed))
}

func (s statement) page(c *site.Request, office string, today directory.Date) ui.Board {
	table := ui.BoardSection{
		Text: strings.Join(s.notes, " "), Heads: []string{c.Lang.T("certify.report_days")},
		Notes: []string{c.Lang.T("certify.report_how"), s.basis(c)},
	}
	sum := ui.TableRow{Sum: true, Cells: []ui.Cell{{Text: c.Lang.T("figures.sum")}}}
	for _, f := range s.total(c) {
		table.Heads, sum.Cells = append(table.Heads, f.Label), append(sum.Cells, figureCell(c.Lang, f.N, f.URL))
	}
	for i, month := range s.counts[certentry.Copies] {
		row := ui.TableRow{Cells: []ui.Cell{{Text: c.Lang.Day(month.From) + " – " + c.Lang.Day(month.To)}}}
		for _, col := range s.Columns {
			n := col.Of(s.counts[col.Book][i].Tally)
			row.Cells = append(row.Cells, figureCell(c.Lang, n, reportURL(c, s.from, col.Book, month.Period)))
		}
		if slices.ContainsFunc(row.Cells, func(x ui.Cell) bool { return x.URL != "" }) {
			table.Lines = append(table.Lines, row)
		}
	}
	table.Lines = append(table.Lines, sum)
	return ui.Board{
		Heading: c.Lang.T("certify.report"), Over: c.In(s.Title) + " · " + s.over(c.Lang, office),
		Terms:    s.termViews(c, today),
		Sections: []ui.BoardSection{table},
	}
}

func figureCell(l i18n.Lang, n int, url string) ui.Cell {
	if n == 0 {
		url = ""
	}
	return ui.Cell{Text: l.Number(int64(n)), URL: url}
}

// termViews are the form's terms in the year of the period, and the years beside it.
func (s statement) termViews(c *site.Request, today directory.Date) (out []ui.View) {
	year := s.period.To.Time().Year()
	for _, t := range s.Terms {
		p := t.In(year)
		label := c.In(t.Name) + " (" + c.Lang.Day(p.From)[:5] + " – " + c.Lang.Day(p.To)[:5] + ")"
		out = append(out, ui.View{Label: label, URL: reportURL(c, s.from, "", p), Here: p == s.period})
	}
	for _, other := range []int{year - 1, year + 1} {
		if p := wholeYear(other); p.From <= today {
			out = append(out, ui.View{Label: c.Lang.T("certify.year", other), URL: reportURL(c, s.from, "", p)})
		}
	}
	return out
}

func (p *pages) sendStatement(c *site.Request, s statement, office string) error {
	form := spreadsheet.Form{
		Name: c.In(s.Name), Above: append([]string{strings.ToUpper(c.In(s.Title)), s.over(c.Lang, office), c.In(s.Basis)},
			s.notes...),
		Rows: [][]any{nil}, Below: []string{c.Lang.T("figures.made_by"), c.Lang.T("figures.head")},
	}
	for _, f := range s.total(c) {
		form.Head = append(form.Head, spreadsheet.Heading{Text: f.Label, Width: 28})
		form.Rows[0] = append(form.Rows[0], int64(f.N))
	}
	b, err := form.XLSX()
	if err != nil {
		return err
	}
	code := cmp.Or(s.from, c.Here)
	name := strings.Join([]string{string(code), c.In(s.Name), string(s.period.From), string(s.period.To)}, " ")
	return p.downloads.Send(c, name+".xlsx", site.WorkbookType, b)
}

// counted shows the lines of a book that are behind a number.
func (p *pages) counted(c *site.Request, a directory.Account) error {
	book := certentry.Book(c.R.PathValue("book"))
	period, err := periodAsked(c)
	if err != nil || !slices.Contains(certentry.Books(), book) {
		return site.ErrNotFound
	}
	parts, err := p.books.Count(book, period)
	if err != nil {
		return err
	}
	sum, l := parts.Sum(), c.Lang
	places := make([]int, sum.Entries)
	for i := range places {
		places[i] = i
	}
	places, pager := site.Paged(c, reportPath+"/"+string(book), "page", places)
	entries, err := p.books.Counted(a, book, parts, append(places, 0)[0], len(places))
	if err != nil {
		return err
	}
	s := certentry.Series{Year: period.To.Time().Year(), Book: book}
	heading := l.T("certify.book."+string(book)) + ", " + l.T("takings.period", l.Day(period.From), l.Day(period.To))
	return c.Show(Book{
		Form: site.NewForm(), Series: s.String(), Books: p.bookViews(c, s),
		Heading: p.titled(c, heading), From: p.books.From(),
		Search:  ui.Field{Name: "q", Label: l.T("certify.search"), Kind: ui.TextField, Auto: "off"},
		Buttons: []ui.Link{{URL: reportURL(c, p.books.From(), "", period), Label: l.T("certify.report")}},
		Over: l.T("certify.report_counted", l.Number(int64(sum.Entries)), l.Number(int64(sum.Copies)),
			l.Money(sum.Fees), sum.Struck),
		Table: p.tableWithRefunds(c, linesOf(entries), false), Pages: pager,
	})
}
