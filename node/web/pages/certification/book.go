package certification

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/store/numbering"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Book is one month of a series, or what a search has found.
type Book struct {
	ui.Form
	Heading  string
	From     directory.OfficeCode // the closed office whose book it is
	Offices  []ui.View
	Books    []ui.View // the four books, and other years
	Months   []ui.View
	Search   ui.Field
	Series   string // in whose year the search looks
	Warnings []ui.Link
	Summary  []string
	Buttons  []ui.Link
	Over     string // the title of the list
	Table    ui.Table
	Pages    ui.Pager
}

// Menu has the buttons of the book.
func (p Book) Menu(l i18n.Lang) ui.Pop {
	out := ui.Pop{Label: l.T("certify.book_menu"), Icon: "printer"}
	for _, b := range p.Buttons {
		out.Items = append(out.Items, ui.PopItem{Label: b.Label, URL: b.URL})
	}
	return out
}

func (Book) PageFile() string             { return "certify-book" }
func (p Book) PageTitle(i18n.Lang) string { return p.Heading }

// book shows a month. A post searches all four books: it keeps names and identity numbers out of the address.
func (p *pages) book(c *site.Request, a directory.Account) error {
	in, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	if in != nil {
		c.R.SetPathValue("series", in.Get("series"))
	}
	s, err := p.standingAsked(c, a)
	if err != nil {
		return err
	}
	months, errMonths := p.books.Months(s.Series)
	offices, errOffices := p.officeViews(c, c.Base()+seriesPath(s.Series))
	arriving, errArriving := p.arriving(c.Lang)
	warnings, err := p.warnings(c, a, s)
	if err = errors.Join(errMonths, errOffices, errArriving, err); err != nil {
		return err
	}
	words := site.Typed(in, "q")
	out := Book{
		Form: site.NewForm(), Heading: p.titled(c, certification.SeriesName(c.Lang, s.Series)),
		From: p.books.From(), Offices: offices, Books: p.bookViews(c, s.Series),
		Series: s.Series.String(), Warnings: warnings, Summary: summary(c.Lang, s, months.Sum()),
		Search: ui.Field{Name: "q", Label: c.Lang.T("certify.search"), Kind: ui.TextField, Value: words, Auto: "off"},
	}
	if out.From != "" && s.Closing == nil {
		out.Summary = out.Summary[:1] // it has no next number
	}
	out.Summary = append(out.Summary, arriving...)
	month := monthAsked(c, months)
	out.Months, out.Buttons = p.monthViews(c, s.Series, months, month), p.bookButtons(c, a, s, months, month)
	if words != "" {
		return p.search(c, a, out, s.Year, words)
	}
	return p.showMonth(c, a, out, s.Series, month, months[month-1])
}

// monthAsked is the month of the address, or else the last that has entries.
func monthAsked(c *site.Request, months certification.Months) int {
	if month, _ := strconv.Atoi(c.Param("month")); month >= 1 && month <= 12 {
		return month
	}
	for i, t := range slices.Backward(months[:]) {
		if t.Last > 0 {
			return i + 1
		}
	}
	return int(c.Date().Time().Month())
}

func (p *pages) showMonth(
	c *site.Request, a directory.Account, out Book, s certentry.Series, month int, tally certentry.Tally,
) error {
	lines, err := p.books.Month(a, s, month)
	if errors.Is(err, certification.ErrDenied) { // an admin sets the books up, and reads no entry
		return c.Show(out)
	}
	if err = cmp.Or(err, site.FitsWorkbook(c, len(lines))); err != nil {
		return err
	}
	if site.WantsWorkbook(c) {
		return p.export(c, fmt.Sprintf("%s %02d", out.Heading, month), lines)
	}
	out.Over = c.Lang.T("certify.month", month) + ": " + tallyWords(c.Lang, tally)
	slices.Reverse(lines)
	lines, out.Pages = site.Paged(c, seriesPath(s), "page", lines)
	out.Table = p.tableWithRefunds(c, lines, false)
	return c.Show(out)
}

func (p *pages) search(c *site.Request, a directory.Account, out Book, year int, words string) error {
	if out.Problems = site.SearchFaults(c.Lang, words); len(out.Problems) > 0 {
		return c.Show(out)
	}
	if card, fault := site.TypedCard(words); fault == "" && card.Identity != "" {
		words, out.Search.Value = card.Identity, card.Identity
	}
	if len(normalize.Words(words)) == 0 {
		out.Over = c.Lang.T("certify.found", 0, year)
		return c.Show(out)
	}
	c.LogSearch(words)
	found, more, err := p.books.Search(a, certification.Query{Words: words, Year: year})
	if err != nil {
		return err
	}
	out.Heading, out.Over = p.titled(c, c.Lang.T("certify.books")), c.Lang.T("certify.found", len(found), year)
	if more {
		out.Over = c.Lang.T("certify.found_more", len(found))
	}
	out.Summary, out.Buttons, out.Months = nil, nil, nil
	out.Table = p.tableWithRefunds(c, linesOf(found), true)
	return c.Show(out)
}

func linesOf(entries []certentry.Entry) (out []certification.Line) {
	for _, e := range entries {
		out = append(out, certification.Line{Entry: e})
	}
	return out
}

// withReceipts returns a copy of some lines, with their receipts worded for a reader.
func (p *pages) withReceipts(l i18n.Lang, lines []certification.Line) (out []certification.Line) {
	for _, x := range lines {
		x.Entry = p.books.Numbered(x.Entry)
		x.Receipt = certification.ReceiptWords(l, x.Receipt)
		out = append(out, x)
	}
	return out
}

func (p *pages) bookViews(c *site.Request, here certentry.Series) (out []ui.View) {
	add := func(s certentry.Series, label string) {
		out = append(out, ui.View{URL: p.link(c, seriesPath(s)), Label: label, Here: s == here})
	}
	for _, book := range certentry.Books() {
		add(certentry.Series{Year: here.Year, Book: book}, c.Lang.T("certify.book."+string(book)))
	}
	for _, year := range []int{here.Year - 1, here.Year + 1} {
		if s := (certentry.Series{Year: year, Book: here.Book}); s.Valid() && year <= p.books.Current(here.Book).Year {
			add(s, c.Lang.T("certify.year", year))
		}
	}
	return out
}

func (p *pages) monthViews(
	c *site.Request, s certentry.Series, months certification.Months, here int,
) (out []ui.View) {
	for i, t := range months {
		if t.Last > 0 {
			out = append(out, ui.View{
				URL: p.link(c, seriesPath(s)+"?month="+strconv.Itoa(i+1)), Here: i+1 == here,
				Label: fmt.Sprintf("%s (%d)", c.Lang.T("certify.month", i+1), t.Entries),
			})
		}
	}
	return out
}

func summary(l i18n.Lang, s certification.Standing, year certentry.Tally) []string {
	out := []string{l.T("certify.year", s.Year) + ": " + tallyWords(l, year)}
	switch {
	case s.Closing != nil:
		out = append(out, l.T("certify.closed_by", l.Date(time.UnixMilli(s.Closing.At)), nameAndTitle(s.Closing.By)))
	case s.Doubt == "":
		out = append(out, l.T("certify.next_in", certentry.Digits(s.Next), certentry.Digits(s.Volume)))
	}
	return out
}

// warnings are what needs somebody in a series, each with the page on which it is settled.
func (p *pages) warnings(c *site.Request, a directory.Account, s certification.Standing) (out []ui.Link, err error) {
	if p.books.From() != "" {
		return nil, nil
	}
	if s.Doubt == certification.Lost || s.Doubt != "" && s.Series == p.books.Current(s.Book) {
		out = append(out, ui.Link{URL: c.Base() + seriesPath(s.Series) + "/last", Label: doubtWords(c.Lang, s)})
	}
	doubled, err := p.books.Doubled()
	for _, e := range doubled {
		if e.Ref.Series == s.Series {
			out = append(out, ui.Link{URL: entryURL(c, e.Ref), Label: doubledWords(c.Lang, e)})
		}
	}
	return out, err
}

func doubledWords(l i18n.Lang, e certentry.Entry) string {
	return l.T("certify.doubled", certentry.Digits(e.Ref.Number), l.Time(time.UnixMilli(e.Doubled)))
}

func (p *pages) bookButtons(
	c *site.Request, a directory.Account, s certification.Standing, months certification.Months, month int,
) (out []ui.Link) {
	from := p.books.From()
	at := c.Base() + seriesPath(s.Series)
	add := func(shown bool, url, label string) {
		if shown {
			out = append(out, ui.Link{URL: url, Label: label})
		}
	}
	hasLines, isPast := months[month-1].Last > 0 && p.books.MayRead(a), s.Year < p.books.Current(s.Book).Year
	workbook := site.WorkbookLink(c, "all")
	add(hasLines, withOffice(at+"/pdf?month="+strconv.Itoa(month), from), c.Lang.T("certify.print_month", month))
	add(hasLines, workbook.URL, workbook.Label)
	add(hasLines, withOffice(at+"/cover", from), c.Lang.T("certify.print_cover"))
	add(s.Closing != nil, withOffice(at+"/closing", from), c.Lang.T("certify.print_closing"))
	add(from == "" && s.Closing == nil && isPast && months.Sum().Last > 0 && p.books.MaySignIn(a, s.Book), at+"/close",
		c.Lang.T("certify.close"))
	add(!isPast && p.books.MayGoOn(a, s), at+"/last", c.Lang.T("certify.set_last"))
	add(p.books.MayRead(a), reportURL(c, from, "", wholeYear(s.Year)), c.Lang.T("certify.report"))
	add(true, c.Base()+settingsPath, c.Lang.T("certify.settings"))
	return out
}

func entryURL(c *site.Request, r certentry.Ref) string {
	return c.Base() + entryPath(r)
}

// entryPath is the path of an entry's page, without the language.
func entryPath(r certentry.Ref) string { return entriesPath + "/" + r.String() }

// entryTable lists entries. Where they are of several books, each names its own.
func entryTable(c *site.Request, lines []certification.Line, mixed bool) ui.Table {
	l := c.Lang
	out := ui.Table{
		Wrap: "div", Amounts: true,
		Heads: ui.Heads(l,
			"certify.number", "certify.day", "certify.requester", "certify.paper", "certify.signer",
			"certify.remark", "counter.fee"),
	}
	for _, x := range lines {
		cells := make([]ui.Cell, len(out.Heads))
		if x.Run.Cause != "" {
			cells[0].Text, cells[3].Text = x.Run.Numbers(), runWords(l, x.Run)
			out.Rows = append(out.Rows, ui.TableRow{Cells: cells})
			continue
		}
		cells[0] = ui.Cell{Text: certentry.Digits(x.Ref.Number), URL: withOffice(entryURL(c, x.Ref), x.From)}
		if mixed {
			cells[0].Small = l.T("certify.book." + string(x.Ref.Book))
		}
		cells[1].Text, cells[2].Text, cells[4].Text = l.Date(x.Time()), x.Names(), x.Signer.Name
		cells[3].Text = strings.TrimPrefix(x.Paper+", "+countWords(l, x.Entry), ", ")
		cells[5] = ui.Cell{Text: strings.Join(remarks(l, x.Entry), "; "), Late: x.Void() != nil || x.Doubled != 0}
		if certification.Waits(x.Entry) && cells[5].Text == "" {
			cells[5].Text = l.T("certify.waits")
		}
		cells[6].Text = l.Money(certentry.TallyOf(x.Entry).Fees)
		out.Rows = append(out.Rows, ui.TableRow{Cells: cells})
	}
	return out
}

// runWords say why a book has no entries for some numbers, and who said so.
func runWords(l i18n.Lang, r numbering.Run) string {
	if r.By == "" {
		return l.T("certify.run." + string(r.Cause))
	}
	return l.T("certify.run_by", l.T("certify.run."+string(r.Cause)), r.By, l.Date(time.UnixMilli(r.At)))
}

// remarks are the book's last column.
func remarks(l i18n.Lang, e certentry.Entry) (out []string) {
	if s := e.Struck; s != nil {
		out = append(out, l.T("certify.struck", l.Date(time.UnixMilli(s.At)), s.By, s.Why))
	}
	if e.Replaces.Number > 0 {
		out = append(out, l.T("certify.replaces", certentry.Digits(e.Replaces.Number), e.Replaces.Year))
	}
	if e.Doubled != 0 {
		out = append(out, doubledWords(l, e))
	}
	if e.Typed {
		out = append(out, l.T("certify.typed"))
	}
	if e.Electronic {
		out = append(out, l.T("ecopy.remark"))
	}
	return append(out, certification.RemarksOf(l, e)...)
}

func (p *pages) export(c *site.Request, title string, lines []certification.Line) error {
	l := c.Lang
	columns := ui.Heads(l,
		"certify.number", "certify.day", "certify.requester", "certify.paper", "copies.pages", "till.copies",
		"certify.signer", "counter.fee", "certify.receipt", "certify.dossier", "certify.remark")
	var rows [][]any
	for _, x := range p.withReceipts(l, lines) {
		if x.Run.Cause != "" {
			rows = append(rows, []any{x.Run.Numbers(), "", "", runWords(l, x.Run)})
			continue
		}
		rows = append(rows, []any{
			int(x.Ref.Number), l.Date(x.Time()), x.Names(), x.Paper, int(x.Pages), int(x.Copies), nameAndTitle(x.Signer),
			int(certentry.TallyOf(x.Entry).Fees), x.Receipt, x.Code, strings.Join(remarks(l, x.Entry), "; "),
		})
	}
	if err := site.RecordList(c, p.downloads, lines, chainOf); err != nil {
		return err
	}
	return p.downloads.SendTable(c, title, columns, rows)
}

func chainOf(x certification.Line) digest.Digest { return x.Chain }
