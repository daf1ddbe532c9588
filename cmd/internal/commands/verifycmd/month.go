package verifycmd

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/signedqr"
	"motcua/node/dossier/evidence"
	"motcua/node/dossier/indicator/published"
)

// isMonth tells whether an argument of verify is the file of an office's month.
func isMonth(arg string) bool { return begins(arg, published.Is) }

// begins tells whether an argument of verify is a file whose first bytes are of some kind.
func begins(arg string, is func([]byte) bool) bool {
	if !provincecmd.IsRegular(arg) {
		return false
	}
	b, _ := readBounded(arg, 64)
	return is(b)
}

// monthCheck checks published months, and how they count one dossier.
type monthCheck struct {
	l      i18n.Lang
	known  evidence.Known
	tables evidence.Tables
	claim  *published.Claim
	books  map[monthName]*published.Book
}

type monthName struct {
	month  published.Month
	office directory.OfficeCode
}

// monthReport is what came of it.
type monthReport struct {
	Good    bool              `json:"good"`
	Months  []checkedMonth    `json:"months"`
	Totals  []monthTotal      `json:"totals,omitempty"`
	Doubts  []string          `json:"doubts,omitempty"`
	Dossier *published.Result `json:"dossier,omitempty"`
}

type checkedMonth struct {
	Office directory.OfficeCode `json:"office"`
	Month  published.Month      `json:"month"`
	monthVersion
	Earlier []monthVersion `json:"earlier,omitempty"`
}

type monthVersion struct {
	Signed  time.Time         `json:"signed_at"`
	Figures published.Figures `json:"figures"`
}

// monthTotal is the sum of several offices' files.
type monthTotal struct {
	Month   published.Month   `json:"month"`
	Offices int               `json:"offices"`
	Figures published.Figures `json:"figures"`
}

func verifyMonths(std cli.Stdio, l i18n.Lang, known evidence.Known, args []string, asJSON bool) error {
	c := monthCheck{l: l, known: known, books: map[monthName]*published.Book{}}
	others := slices.DeleteFunc(slices.Clone(args), isMonth)
	if len(others) > 1 {
		return cli.Usagef("verify: beside the months, name one receipt or one evidence; %q is no file of a month",
			evidence.Plain(others[1]))
	}
	if err := c.begin(std, others); err != nil {
		return err
	}
	for _, path := range args {
		if slices.Contains(others, path) {
			continue
		}
		if err := c.read(path); err != nil {
			return c.fail(path, err)
		}
	}
	r, err := c.report()
	if err != nil {
		return err
	}
	if asJSON {
		return cmp.Or(cli.PrintJSON(std.Out, r), r.verdict())
	}
	c.print(std.Out, r)
	return r.verdict()
}

func (c *monthCheck) fail(path string, err error) error {
	if why := cmp.Or(published.Why(c.l, err), signedqr.Why(c.l, err)); why != "" {
		return cli.Errorf("verify %.80s: %s (%s)", evidence.Plain(path), why, evidence.Plain(err.Error()))
	}
	return err
}

// begin opens the offices' keys, and the receipt or evidence if there is one.
func (c *monthCheck) begin(std cli.Stdio, others []string) error {
	if len(others) == 1 && !isSheet(others[0]) {
		return c.fail(others[0], c.openEvidence(others[0]))
	}
	if err := c.openKeys(); err != nil || len(others) == 0 {
		return err
	}
	b, err := readSheet(std, others[0])
	if err != nil {
		return err
	}
	sheet, err := signedqr.KeysOf(c.tables.Edition).Examine(b)
	if c.claim = new(published.Claim); err == nil {
		*c.claim, err = published.FromReceipt(sheet)
	}
	return c.fail("the receipt", err)
}

func (c *monthCheck) openKeys() (err error) {
	f, ok := signedqr.ReadKeyFile(c.known.Edition)
	if e, notEvidence := evidence.Read(c.known.Edition); notEvidence == nil {
		f, ok = signedqr.KeyFile{Charter: e.Charter, Edition: e.Edition}, true
	}
	if !ok {
		return cli.Usagef("verify: a month is checked by the offices' keys; name them with --edition. " +
			"Every portal gives them at /vi/verify/keys")
	}
	if got := f.Charter.Fingerprint(); c.known.Province != nil && got != *c.known.Province {
		return cli.Errorf("verify: the keys are of the province %s, not of the one that --province names", got)
	}
	if c.tables, err = evidence.OpenTables(f.Charter, f.Edition); err != nil {
		return cli.Errorf("verify: --edition: %w; fetch the file again", err)
	}
	return nil
}

func (c *monthCheck) openEvidence(path string) error {
	b, err := readBounded(path, evidence.MaxSize)
	if err != nil {
		return err
	}
	known := c.known
	if f, ok := signedqr.ReadKeyFile(known.Edition); ok {
		known.Edition = f.Edition
	}
	var opened evidence.Opened
	e, err := evidence.Read(b)
	if err == nil {
		opened, err = e.Open(known)
	}
	if err != nil {
		return cli.Errorf("verify %s: %s", evidence.Plain(path), evidence.Why(c.l, err))
	}
	claim, err := published.FromEvidence(opened)
	c.tables, c.claim = opened.Tables, &claim
	return err
}

// read verifies a file. Several files of one month are its versions.
func (c *monthCheck) read(path string) error {
	b, err := readBounded(path, published.MaxSize)
	if err != nil {
		return err
	}
	f, err := published.Read(b)
	if err != nil {
		return err
	}
	book, err := f.Open(c.tables.KeyOf())
	if err != nil {
		return err
	}
	name := monthName{book.Month, book.Office}
	if other := c.books[name]; other != nil {
		book = book.Merge(other)
	}
	c.books[name] = book
	return nil
}

func (c *monthCheck) report() (r monthReport, err error) {
	names := slices.SortedFunc(maps.Keys(c.books), func(a, b monthName) int {
		return cmp.Or(cmp.Compare(a.month, b.month), cmp.Compare(a.office, b.office))
	})
	for _, name := range names {
		r.add(c.books[name])
		r.Doubts = append(r.Doubts, c.doubts(c.books[name])...)
	}
	r.Totals = slices.DeleteFunc(r.Totals, func(t monthTotal) bool { return t.Offices < 2 })
	if c.claim != nil {
		book := func(o directory.OfficeCode, m published.Month) (*published.Book, error) {
			return c.books[monthName{m, o}], nil
		}
		r.Dossier = new(published.Result)
		*r.Dossier, err = c.claim.Check(published.Shelf{
			Book: book, Office: c.tables.Office, First: names[0].month, Last: names[len(names)-1].month,
			AsOf: time.UnixMilli(c.tables.Edition.Cut),
		})
	}
	r.Good = r.verdict() == nil
	return r, err
}

func (r *monthReport) add(b *published.Book) {
	m := checkedMonth{Office: b.Office, Month: b.Month, monthVersion: monthVersion{b.Signed(), b.Figures}}
	for _, v := range b.Earlier {
		m.Earlier = append(m.Earlier, monthVersion{v.Signed(), v.Figures})
	}
	if r.Months = append(r.Months, m); b.Figures.Withheld {
		return
	}
	if n := len(r.Totals); n == 0 || r.Totals[n-1].Month != b.Month {
		r.Totals = append(r.Totals, monthTotal{Month: b.Month})
	}
	t := &r.Totals[len(r.Totals)-1]
	t.Offices, t.Figures = t.Offices+1, t.Figures.Plus(b.Figures)
}

// doubts are what may be honest or not in a month that was signed correctly.
func (c *monthCheck) doubts(b *published.Book) (out []string) {
	title := c.title(b.Month, b.Office)
	if at := c.tables.Revoked(b.Signer); !at.IsZero() {
		out = append(out, c.l.T("audit.command.key_lost", title, c.l.Time(at)))
	}
	if o, _ := c.tables.Office(b.Office); b.CutShort(o) {
		out = append(out, c.l.T("audit.command.cut_short", title, c.l.Time(b.Signed())))
	}
	before := c.books[monthName{b.Month.Add(-1), b.Office}]
	if before != nil && !before.Figures.Withheld && !b.Figures.Withheld && before.Figures.Open != b.Figures.Carried {
		out = append(out, c.l.T("audit.command.not_carried", title, b.Figures.Carried, before.Figures.Open))
	}
	return out
}

func (c *monthCheck) title(m published.Month, office directory.OfficeCode) string {
	return m.Title(c.l) + ", " + c.officeName(office)
}

func (c *monthCheck) officeName(code directory.OfficeCode) string {
	o, _ := c.tables.Office(code)
	today := directory.DateOf(time.UnixMilli(c.tables.Edition.Cut))
	return evidence.Plain(cmp.Or(o.NameOn(today).In(string(c.l)), string(code)))
}

func (r monthReport) verdict() error {
	switch {
	case r.Dossier != nil && r.Dossier.Verdict == published.Wrong:
		return cli.Errorf("verify: the office has miscounted this dossier; the reasons are above")
	case len(r.Doubts) > 0 || r.Dossier != nil && r.Dossier.Verdict != published.Right:
		return cli.Warningf("verify: the signatures hold, but somebody has to look into the points above")
	}
	return nil
}

func (c *monthCheck) print(w io.Writer, r monthReport) {
	l := c.l
	if r.Dossier != nil {
		c.printDossier(w, *r.Dossier)
	}
	for _, d := range r.Doubts {
		fmt.Fprintf(w, "! %s\n", d)
	}
	for _, m := range r.Months {
		fmt.Fprintf(w, "✓ %s: %s\n", c.title(m.Month, m.Office), l.T("audit.command.month_holds", l.Time(m.Signed)))
		if r.Dossier == nil {
			printRows(w, m.Figures.Rows(l))
		}
		for _, v := range m.Earlier {
			fmt.Fprintf(w, "    %s\n", v.Figures.Earlier(l, v.Signed))
		}
	}
	for _, t := range r.Totals {
		fmt.Fprintf(w, "%s: %s\n", t.Month.Title(l), l.T("audit.command.total", t.Offices))
		printRows(w, t.Figures.Rows(l))
	}
	notes := []string{l.T("audit.stated")}
	if c.known.Province == nil {
		notes = append(notes, l.T("stamp.unpinned"))
	}
	printList(w, l.T("evidence.notes"), notes)
}

func (c *monthCheck) printDossier(w io.Writer, r published.Result) {
	t := r.Tell(c.l, c.officeName)
	fmt.Fprintf(w, "%s: %s. %s\n", r.Code, t.Verdict.Label, t.Verdict.Means)
	for _, m := range t.Months {
		fmt.Fprintf(w, "  %s: %s\n", m.Title, m.Says)
		for _, f := range m.Faults {
			fmt.Fprintf(w, "    ✗ %s\n", f)
		}
		for _, d := range m.Doubts {
			fmt.Fprintf(w, "    ! %s\n", d)
		}
		printRows(w, m.Rows)
	}
	fmt.Fprintf(w, "%s\n\n", t.Basis)
}

func printRows(w io.Writer, rows []published.Row) {
	for _, r := range rows {
		fmt.Fprintf(w, "    %s: %s\n", r.Label, r.Value)
	}
}
