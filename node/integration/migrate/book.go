package migrate

import (
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/node/base/i18n"
	"motcua/node/base/officematch"
)

// Book holds the rows of the files of one move, and the report about them.
type Book struct {
	Kind Kind
	Report
	// Meanings explain unknown headings and words. It may be nil.
	Meanings *catalogue.Meanings

	offices        *officematch.Chart // set by [Book.ReadFor]
	tableErrors    int                // the errors that are of no single row
	tables, hidden map[string][]row   // by the name of the table
}

// Read adds the sheets of a file: see [spreadsheet.Read]. Its tables may have any shape that [catalogue.Find] knows.
// The error is that of a file that cannot be opened; all else is a finding.
func (b *Book) Read(name string, file []byte) error {
	budget := spreadsheet.Command()
	if b.Kind == OfList { // a node reads it
		budget = spreadsheet.Budget{File: MaxList, Unpacked: 128 << 20, Rows: maxListed, Cells: 2_000_000, Text: 48 << 20}
	}

	all, err := spreadsheet.Read(name, file, budget)
	if b.tables == nil {
		b.tables, b.hidden = map[string][]row{}, map[string][]row{}
	}
	for _, s := range all.Sheets {
		if guide := i18n.Both("movein.guide"); isOneOf(s.Name, guide.VI, guide.EN) {
			var left catalogue.Omissions
			left.AddSheet(s, catalogue.RemarkRow)
			b.leaveOut(name, left)
		} else if len(s.Rows) > 0 {
			b.readSheet(name, s)
		}
	}
	return err
}

// mainRows are those of the main table. To have none is an error.
func (b *Book) mainRows() []row {
	if len(b.tables[string(b.Kind)]) == 0 && b.Errors() == 0 {
		spot{&b.Report, "-"}.fail("", "movein.no_rows")
	}
	return b.tables[string(b.Kind)]
}

// atMost is false, with an error, for more rows than can be compared with one another.
func (b *Book) atMost(most, rows int, place string) bool {
	if rows > most {
		spot{&b.Report, place}.fail("", "movein.too_many", most)
	}
	return rows <= most
}

type table = catalogue.Table[string]

func (b *Book) readSheet(file string, s catalogue.Sheet) {
	at := func(i int) spot {
		return spot{&b.Report, catalogue.Place{File: file, Sheet: s.Name, Row: i + 1}.String()}
	}
	if font := s.OldFont(); font != "" {
		at(-1).warn("", "movein.old_font", font)
	}
	s.Decode()

	var layouts []catalogue.Layout[string]
	for _, l := range b.Kind.layouts() {
		layouts = append(layouts, l.declared())
	}
	tables, left := catalogue.FindAsking(b.Meanings, s, b.Kind.columnNamed, layouts...)
	verdicts := b.sortRows(tables, &left)
	hidden := 0
	for _, t := range tables {
		b.readTable(t, verdicts, at)
		hidden += len(t.HiddenRecords)
	}
	switch {
	case len(tables) == 0, s.Hidden.Sheet && !tables[0].Whole():
		at(0).warn("", "movein.unread_sheet")
	case s.Hidden.Sheet && hidden > 0:
		at(-1).warn("", "movein.hidden_sheet", hidden)
	case hidden > 0:
		at(-1).warn("", "movein.hidden_rows", catalogue.RowList(left.Rows(catalogue.FilteredRow)))
	}
	if rows := left.Rows(catalogue.NoHeadings); rows != nil && slices.ContainsFunc(tables, (*table).Whole) {
		unread := catalogue.Omission{Rows: rows, Why: catalogue.NoHeadings}
		at(-1).find(catalogue.Warning, "", "unread_rows", unread.Words())
	}
	b.leaveOut(file, left)
}

// leaveOut reports the rows that are no records. One row of headings goes without saying.
func (b *Book) leaveOut(file string, left catalogue.Omissions) {
	for _, o := range left {
		if o.Why.LosesRecords() || o.Why == catalogue.HeadingRow && len(o.Rows) == 1 {
			continue
		}
		words := o.Words()
		b.LeftOut = append(b.LeftOut, directory.Text{VI: file + ": " + words.VI, EN: file + ": " + words.EN})
	}
}

func (b *Book) readTable(t *table, verdicts map[int]officematch.Verdict, at func(row int) spot) {
	if !t.Hidden.Sheet {
		before := b.failures
		b.checkDoubted(t, verdicts, at(t.Top))
		b.checkHeadings(t, at(t.Top))
		b.tableErrors += b.failures - before + len(t.HiddenColumns())
	}
	name := t.Layout.Name
	if b.Kind == ofFounding {
		b.readFoundingRows(t, at)
	} else {
		for _, i := range t.Records {
			if r := readRow(t, i, at(i)); r.has(t.Layout.Required...) {
				r.office = verdicts[i]
				b.tables[name] = append(b.tables[name], r)
			}
		}
	}
	unheard := new(Report) // of the faults of hidden rows
	for _, i := range t.HiddenRecords {
		b.hidden[name] = append(b.hidden[name], readRow(t, i, spot{unheard, at(i).place}))
	}
	for _, j := range t.HiddenColumns() { // no row is right without it, and nobody has seen what it says
		at(-1).fail(t.Columns[j], "movein.hidden_column", catalogue.ColumnName(j))
	}
}

func (b *Book) checkHeadings(t *table, at spot) {
	if t.At("accepted") != nil {
		b.checkUnread(t, at)
	}
	for _, heading := range t.Unread() {
		if b.Meanings.Heading(heading) == "" {
			at.warn("", "movein.unread_column", heading)
		}
	}
	for _, j := range t.Guessed {
		at.warn("name", "movein.guessed_name", catalogue.ColumnName(j))
	}
	for _, c := range []string{"paid", "owed"} {
		if unit := t.OtherUnit(c); unit != "" {
			at.fail(c, "movein.other_unit", unit)
		}
	}
	for _, j := range t.Twice() {
		b.Meanings.Ask("", t.Headings[t.At(t.Columns[j])[0]])
		b.Meanings.Ask("", t.Headings[j])
		at.fail(t.Columns[j], "movein.two_columns", t.Headings[j])
	}
	for _, c := range t.Lacking() {
		at.fail(c, "movein.no_column")
	}
	if t.CountDates("accepted", "due", "since", "at", "settled", "returned").Swapped() {
		at.fail("", "movein.mixed_dates")
	}
}

// readRow gathers the cells of a row by their columns. It writes a spreadsheet's dates as text.
func readRow(t *table, i int, at spot) row {
	r := row{spot: at, cells: map[string]string{}}
	for j, c := range t.Columns {
		if c == "" || t.At(c)[0] != j {
			continue
		}
		cell := t.Value(i, c)
		if _, dated := t.DateCell(i, j); dated {
			moment, _ := t.Moment(i, j)
			cell = moment.Format(time.DateTime)
		}
		if cell != "" {
			r.cells[c] = cell
		}
		if from := t.SourceRow(i, j); from != i && cell != "" && !mayShare(t, c, from, i) {
			r.fail(c, "movein.merged_cell", from+1)
		}
		if catalogue.Damaged(cell) {
			r.fail(c, "movein.damaged", cell)
		}
	}
	if cell := t.Stray(i); cell != "" {
		r.fail("", "movein.stray_cell", cell)
	}
	return r
}

// mayShare tells whether a merged cell can hold for two rows. An amount would count twice, and a number is one
// person's.
func mayShare(t *table, column string, a, b int) bool {
	switch column {
	case "paid", "owed":
		return t.Value(a, column) == "0"
	case "identity":
		return strings.EqualFold(t.Value(a, "name"), t.Value(b, "name"))
	}
	return true
}
