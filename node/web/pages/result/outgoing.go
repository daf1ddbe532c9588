package result

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/dossier/letter"
	"motcua/node/result/outgoing"
	"motcua/node/store/numbering"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// outgoingPages show, print and set up the register of outgoing documents.
type outgoingPages struct {
	register *outgoing.Register
	made     *site.Downloads
}

const OutgoingPath = "/desk/outgoing"

// shownSeries is the part of the register that an address asks for.
type shownSeries struct {
	numbering.Series
	month  int // 0 for all
	all    []outgoing.Standing
	own    outgoing.Standing
	lines  []outgoing.Line
	from   directory.OfficeCode // the closed office whose register it is
	issuer string
}

func (h *outgoingPages) asked(c *site.Request, a directory.Account) (s shownSeries, err error) {
	q := c.R.URL.Query()
	s.Year, _ = strconv.Atoi(q.Get("year"))
	s.month, _ = strconv.Atoi(q.Get("month"))
	s.Year = cmp.Or(s.Year, c.Date().Time().Year())
	if s.Year < 0 || s.Year > 9999 || s.month < 0 || s.month > 12 {
		return s, site.ErrNotFound
	}
	register, err := h.register.Of(directory.OfficeCode(q.Get("office")))
	if err != nil {
		return s, err
	}
	s.from = register.From
	s.issuer = letter.HeadAt(cmp.Or(s.from, c.Here), c.Now(), h.register.Directory.Office).Name
	if s.all, err = register.Standings(s.Year); err != nil {
		return s, err
	}
	kind := q.Get("kind")
	i := slices.IndexFunc(s.all, func(x outgoing.Standing) bool { return x.Sign == kind || kind == "" && x.Used })
	if i < 0 && kind != "" {
		s.all, i = append(s.all, outgoing.Standing{Sign: kind}), len(s.all)
	}
	s.own = s.all[max(i, 0)]
	s.Kind = s.own.Sign
	s.lines, err = register.Lines(a, s.Series)
	s.lines = slices.DeleteFunc(s.lines, func(l outgoing.Line) bool {
		return s.month != 0 && (l.At == 0 || int(time.UnixMilli(l.At).In(directory.Zone).Month()) != s.month)
	})
	return s, err
}

func kindName(k outgoing.Kind) string {
	if k.Name == "" {
		return k.Sign
	}
	return k.Name + " (" + k.Sign + ")"
}

func (s shownSeries) title(l i18n.Lang) string {
	title := l.T("outgoing.series", kindName(s.own.Kind), s.Year)
	if s.month != 0 {
		title = l.T("outgoing.of_month", title, s.month)
	}
	if s.from != "" {
		title += " – " + s.issuer
	}
	return title
}

func kindField(l i18n.Lang, all []outgoing.Standing, chosen string) ui.Field {
	f := ui.Field{Name: "kind", Label: l.T("outgoing.kind"), Kind: ui.SelectField}
	for _, s := range all {
		ui.Offer(&f, s.Sign, kindName(s.Kind), chosen)
	}
	return f
}

func (s shownSeries) query(l i18n.Lang) []ui.Field {
	month := ui.Field{Name: "month", Label: l.T("outgoing.month"), Kind: ui.SelectField}
	for m := range 13 {
		month.Options = append(month.Options, ui.Option{
			Value: strconv.Itoa(m), Label: strconv.Itoa(m), Chosen: m == s.month,
		})
	}
	month.Options[0].Label = l.T("outgoing.all_year")
	year := ui.Field{
		Name: "year", Label: l.T("outgoing.year"), Value: strconv.Itoa(s.Year), Width: "s", Mode: "numeric",
	}
	return []ui.Field{kindField(l, s.all, s.Kind), year, month}
}

// values ask for a series of the same year and office.
func (s shownSeries) values(kind string) url.Values {
	q := url.Values{"kind": {kind}, "year": {strconv.Itoa(s.Year)}}
	if s.from != "" {
		q.Set("office", string(s.from))
	}
	return q
}

// offerInherited adds the choice of an office, where a register was inherited.
func (h *outgoingPages) offerInherited(c *site.Request, s shownSeries, out *ui.Docket) error {
	former, err := h.register.Inherited()
	if err != nil || len(former) == 0 {
		return err
	}
	f := ui.Field{Name: "office", Label: c.Lang.T("outgoing.office"), Kind: ui.SelectField}
	for _, office := range slices.Insert(former, 0, c.Here) {
		name := c.In(h.register.Ref(string(office), c.Date()).Name)
		ui.Offer(&f, string(office), name, string(cmp.Or(s.from, c.Here)))
	}
	out.Query = append(out.Query, f)
	whole, err := numbering.IsWhole(h.register.Env, s.from)
	if !whole {
		out.Warnings = append(out.Warnings, c.Lang.T("outgoing.arriving"))
	}
	return err
}

// links lead to the series that are in use.
func (s shownSeries) links(c *site.Request) (out []ui.Link) {
	for _, x := range s.all {
		if x.Used || x.Sign == outgoing.Decision {
			q := s.values(x.Sign)
			out = append(out, ui.Link{URL: c.Base() + OutgoingPath + "?" + q.Encode(), Label: kindName(x.Kind)})
		}
	}
	return out
}

func (h *outgoingPages) list(c *site.Request, a directory.Account) error {
	s, err := h.asked(c, a)
	if err = cmp.Or(err, site.FitsWorkbook(c, len(s.lines))); err != nil {
		return err
	}
	if site.WantsWorkbook(c) {
		return h.export(c, s)
	}
	out := ui.Docket{
		Heading: c.Lang.T("outgoing.title"), Text: c.Lang.T("outgoing.lead"), Query: s.query(c.Lang),
		List: &ui.TillList{Title: s.title(c.Lang), Empty: c.Lang.T("outgoing.empty")},
	}
	if out.Rows, err = h.facts(c, s); err != nil {
		return err
	}
	if s.own.Lost && s.Year == c.Date().Time().Year() {
		out.Warnings = []string{c.Lang.T("outgoing.lost", s.own.Next)}
	}
	if err := h.offerInherited(c, s, &out); err != nil {
		return err
	}
	out.Buttons, out.Links = h.buttons(c, a, s), s.links(c)
	h.showOther(c, a, s, &out)
	heads := bookHeads(c.Lang)
	out.List.Heads = append(heads[:5], heads[9])
	slices.Reverse(s.lines)
	s.lines, out.Pages = site.Paged(c, OutgoingPath, "page", s.lines)
	for _, l := range s.lines {
		out.List.Rows = append(out.List.Rows, s.cells(c, l))
	}
	return c.Show(out)
}

func (h *outgoingPages) facts(c *site.Request, s shownSeries) (out []ui.Row, err error) {
	if s.from != "" {
		return nil, nil
	}
	settings, errSettings := h.register.Settings()
	staff, err := h.register.Staff()
	var clerks []string
	for _, a := range staff {
		if slices.Contains(settings.Clerks, a.ID) {
			clerks = append(clerks, a.Name)
		}
	}
	by := c.Lang.T("outgoing.at_sign")
	if len(settings.Clerks) > 0 {
		by = c.Lang.T("outgoing.by_clerk", cmp.Or(strings.Join(clerks, ", "), "–"))
	}
	if s.Year == c.Date().Time().Year() && s.own.Next != "" && !numbering.QuestionOf(h.register.Store).IsOpen() {
		out = append(out, ui.Rows(c.Lang, "outgoing.next", s.own.Next)...)
	}
	return append(out, ui.Rows(c.Lang, "outgoing.given_by", by)...), errors.Join(errSettings, err)
}

func (h *outgoingPages) buttons(c *site.Request, a directory.Account, s shownSeries) (out []ui.Link) {
	at := c.Base() + OutgoingPath
	q := s.values(s.Kind).Encode() + "&month=" + strconv.Itoa(s.month)
	if h.register.IsClerk(a) {
		out = append(out, c.Link(IssuePath, "clerk.title"))
	}
	if s.from == "" && h.register.MayNumberOther(a) {
		take := c.Base() + otherPath + "?kind=" + url.QueryEscape(s.Kind)
		out = append(out, ui.Link{URL: take, Label: c.Lang.T("outgoing.other")})
	}
	if len(s.lines) > 0 {
		out = append(out, ui.Link{URL: at + "/pdf?" + q, Label: c.Lang.T("outgoing.print")}, site.WorkbookLink(c, "all"))
	}
	if s.from != "" {
		return out
	}
	if h.register.MaySetLast(a) {
		out = append(out, ui.Link{URL: at + "/last?kind=" + url.QueryEscape(s.Kind), Label: c.Lang.T("outgoing.go_on")})
	}
	if h.register.Leads(a) {
		out = append(out, ui.Link{URL: at + "/settings", Label: c.Lang.T("outgoing.settings")})
	}
	return out
}

// bookHeads are the ten columns of Decree 30/2020, annex IV.
func bookHeads(l i18n.Lang) []string {
	return ui.Heads(l,
		"outgoing.c_number", "outgoing.c_day", "outgoing.c_subject", "outgoing.c_signer", "outgoing.c_to",
		"outgoing.c_keeper", "outgoing.c_copies", "outgoing.c_sent", "outgoing.c_receipt", "outgoing.c_remark")
}

// bookRow fills in the columns that the node knows. The others are for the hand.
func bookRow(l i18n.Lang, x outgoing.Line) []string {
	row := make([]string, len(bookHeads(l)))
	if r := x.Run; r.Cause != "" {
		if row[0], row[2] = outgoing.Digits(r.First), runWords(l, r); r.Last > r.First {
			row[0] += " – " + outgoing.Digits(r.Last)
		}
		return row
	}
	d := x.Of
	subject := d.Title
	if d.Code != "" { // a report belongs to no dossier
		subject += ": " + x.Subject.VI + "\n" + l.T("outgoing.dossier", d.Code)
	}
	copy(row, []string{d.Number, l.Date(time.UnixMilli(x.At)), subject, d.Signatory, d.Recipient})
	row[9] = strings.Join(remarksOf(l, x), "\n")
	return row
}

func runWords(l i18n.Lang, r numbering.Run) string {
	switch r.Cause {
	case numbering.Paper:
		return l.T("outgoing.run_paper", r.By, l.Date(time.UnixMilli(r.At)))
	case numbering.Lost:
		return l.T("outgoing.run_lost")
	case numbering.Open:
		return l.T("outgoing.run_open")
	case numbering.Destroyed:
		return l.T("outgoing.run_destroyed")
	}
	return l.T("outgoing.run_elsewhere")
}

func remarksOf(l i18n.Lang, x outgoing.Line) (out []string) {
	switch day := l.Date(time.UnixMilli(x.Amended.At)); {
	case x.Amended.Corrected:
		out = append(out, l.T("outgoing.replaced", day))
	case !x.Amended.IsZero():
		out = append(out, l.T("outgoing.recalled", day))
	}
	if s := x.Of.Struck; s.At != 0 {
		out = append(out, l.T("outgoing.struck", l.Date(time.UnixMilli(s.At)), s.By, s.Reason))
	}
	if x.Of.Corrects != "" {
		out = append(out, l.T("outgoing.corrects"))
	}
	if x.Of.Clerk != "" {
		out = append(out, l.T("outgoing.by_clerk", x.Of.Clerk))
	}
	if x.Of.Typed {
		out = append(out, l.T("outgoing.typed"))
	}
	if !x.Of.Digital && !x.Of.IsOther() {
		out = append(out, l.T("outgoing.unsigned"))
	}
	return out
}

func (s shownSeries) cells(c *site.Request, x outgoing.Line) (out []ui.Cell) {
	row := bookRow(c.Lang, x)
	for _, cell := range append(row[:5], row[9]) {
		first, rest, _ := strings.Cut(cell, "\n")
		out = append(out, ui.Cell{Text: first, Small: strings.ReplaceAll(rest, "\n", "; ")})
	}
	if x.Of.IsOther() {
		out[0].URL = s.numberURL(c, OutgoingPath, x.Number)
	}
	if x.HasDossier { // the link stands for the dossier's code, which only the paper needs
		out[0].URL, out[2].Small = c.DeskURL(x.Of.Chain), ""
	}
	return out
}

func (h *outgoingPages) export(c *site.Request, s shownSeries) error {
	rows := make([][]any, len(s.lines))
	for i, l := range s.lines {
		for _, cell := range bookRow(c.Lang, l) {
			rows[i] = append(rows[i], cell)
		}
	}
	if err := site.RecordList(c, h.made, s.lines, documentChain); err != nil {
		return err
	}
	return h.made.SendTable(c, c.Lang.T("outgoing.title")+" "+s.title(c.Lang), bookHeads(c.Lang), rows)
}

func documentChain(l outgoing.Line) digest.Digest { return l.Of.Chain }

// pdf prints a series in Vietnamese.
func (h *outgoingPages) pdf(c *site.Request, a directory.Account) error {
	s, err := h.asked(c, a)
	if err != nil {
		return err
	}
	vi, table := i18n.VI, &layout.Table{}
	widths := []int{12, 9, 26, 11, 12, 8, 6, 7, 6, 12}
	for i, head := range bookHeads(vi) {
		table.Columns = append(table.Columns, layout.Column{Head: head, Width: widths[i]})
	}
	for _, l := range s.lines {
		table.Rows = append(table.Rows, bookRow(vi, l))
	}
	sheet := layout.Sheet{
		Issuer: s.issuer, Nation: vi.T("sheet.nation"), Motto: vi.T("sheet.motto"), Wide: true,
		Title: vi.T("outgoing.book"), Subtitle: s.title(vi), Blocks: []layout.Block{{Table: table}}, At: c.Now().Unix(),
	}
	if err := site.RecordList(c, h.made, s.lines, documentChain); err != nil {
		return err
	}
	return site.SendSheet(c, sheet.Title+" "+sheet.Subtitle, sheet, layout.A4)
}

// warnings say before a signing that a series is about to begin, or to leave numbers out. Titles are those of the
// documents that the register will number.
func (h *outgoingPages) warnings(c *site.Request, titles []string) (out []string, err error) {
	if len(titles) == 0 {
		return nil, nil
	}
	all, err := h.register.Standings(c.Date().Time().Year())
	for _, s := range all {
		switch {
		case !slices.ContainsFunc(titles, func(title string) bool { return outgoing.KindOf(title) == s.Sign }):
		case s.Lost:
			out = append(out, c.Lang.T("outgoing.lost", s.Next))
		case !s.Used:
			out = append(out, c.Lang.T("outgoing.first", s.Next))
		}
	}
	return out, err
}
