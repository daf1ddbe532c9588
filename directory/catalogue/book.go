package catalogue

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// Book is a workbook as plain cells.
type Book struct{ Sheets []Sheet }

// Sheet is one sheet: rows of cells, and the areas that were merged.
type Sheet struct {
	Name   string
	Rows   [][]string
	Merged []Area
	// Dates are the cells that the spreadsheet keeps as dates, whatever was typed: "12/2026" as a number of a decision
	// is one to it, too.
	Dates map[Cell]DateCell
	// Epoch is how many days after 30/12/1899 the workbook begins to count its dates.
	Epoch int
	// Hidden marks what nobody sees. Rows holds it all the same.
	Hidden Hidden
}

// Cell is a place on a sheet, row and column from 0.
type Cell struct{ Row, Column int }

// DateCell is a date, and what was typed to make it one, as far as the form of the cell tells.
type DateCell struct {
	Date  directory.Date
	Typed string
}

// Area is a merged area, rows and columns from 0, both ends included.
type Area struct{ Top, Left, Bottom, Right int }

// MaxRows bounds the rows of all sheets.
const MaxRows = 400_000

// maxCopied bounds the bytes that rows take from those above.
const maxCopied = 16 << 20

// maxHeading is within how many rows the headings must stand.
const maxHeading = 30

// row is one row under its headings.
type row struct {
	place Place
	cells map[string]string
	found []Finding // of what was changed in its cells
	// goes on is set where the row is of the same merged record as the one before.
	goesOn bool
}

func (r row) get(id string) string { return Clean(r.cells[id]) }

func (r row) size() (n int) {
	for _, text := range r.cells {
		n += len(text)
	}
	return n
}

// table is a sheet that was understood.
type table struct {
	kind SheetKind
	rows []row
}

// ReadBook reads a workbook as offices keep it: each sheet is known by its name or its headings, which may stand in
// any order, in any of the first rows, with or without accents. Merged cells count for each row they cover, blank rows
// for none; a heading like "Lĩnh vực: Hộ tịch" across a sheet is the field of the rows under it. A column or row that
// is not understood is told. A record with a hidden cell has an error, so it can be neither drafted nor published.
func ReadBook(name string, b Book, m *Map, progress func(done int)) (Catalogue, error) {
	r := &bookReader{file: name, m: m, byCode: map[string]int{}, parts: map[string]Place{}, progress: progress}
	total := 0
	for _, s := range b.Sheets {
		total += len(s.Rows)
		if !s.Hidden.Sheet && IsTariffs(s) {
			return Catalogue{}, fmt.Errorf("read %s: it has a table of tariffs; give that as a file of its own, "+
				"with at most %d rows", name, maxTariffs)
		}
	}
	if total > MaxRows {
		return Catalogue{}, fmt.Errorf("read %s: %d rows, at most %d; divide the workbook", name, total, MaxRows)
	}
	var tables []table
	for _, hidden := range []bool{false, true} { // of two records with one code, the later is at fault
		for _, s := range b.Sheets {
			if s.Hidden.Sheet != hidden {
				continue
			}
			if t, ok := r.table(s); ok {
				tables = append(tables, t)
			}
		}
	}
	if len(tables) == 0 {
		r.askHeadings(b)
		return Catalogue{}, fmt.Errorf(
			"read %s: no sheet has headings like “Mã thủ tục” and “Tên thủ tục”; "+
				"see what motcua catalogue export --out FILE.xlsx writes", name)
	}
	if r.copied > maxCopied {
		return Catalogue{}, fmt.Errorf("read %s: its ditto marks and headings repeat more than %d MB of text; "+
			"divide the workbook", name, maxCopied>>20)
	}
	r.long = r.longTexts(tables)
	for _, kind := range []SheetKind{Procedures, Requirements, Steps, Fees} {
		for _, t := range tables {
			if t.kind == kind {
				r.read(t)
			}
		}
	}
	if len(r.out.Entries) > MaxRecords {
		return Catalogue{}, fmt.Errorf("read %s: more than %d records; divide the workbook", name, MaxRecords)
	}
	for i := range r.out.Entries {
		r.finish(i)
	}
	return r.out, nil
}

type bookReader struct {
	file     string
	m        *Map
	out      Catalogue
	byCode   map[string]int
	parts    map[string]Place // the rows of papers, steps and fees, by what they say
	mended   map[Place][]Finding
	keys     []string // of the entries: their code, or a number of their own
	long     map[string]string
	progress func(int)
	copied   int // bytes that rows have taken from those above
	// inText are what the sheet of procedures says of papers and fees, which counts where the other sheets say nothing.
	papers, fees map[string][]string
}

// table finds out what a sheet is, and reads its rows.
func (r *bookReader) table(s Sheet) (table, bool) {
	if s.Name == GuideSheet {
		return table{}, false
	}
	r.decode(&s)
	var found *Table[string]
	best := 0
	for _, k := range sheets {
		named := 0
		for _, w := range append([]string{normalize.Fold(k.Name)}, strings.Split(k.others, "|")...) {
			if named == 0 && hasWords(normalize.Fold(s.Name), w) {
				named = 1
			}
		}
		if normalize.Fold(s.Name) == normalize.Fold(k.Name) {
			named = 3
		}
		for _, t := range tablesOf(k.Kind, s, r.m.tables.Meanings) {
			if score := 2*len(t.at) + named; score > best {
				best = score
				found = t
			}
		}
	}
	if found == nil {
		if len(s.Rows) > 0 && s.Name != ListSheet { // offices call their own lists so, too
			r.out.Found = append(r.out.Found, Place{r.file, s.Name, 0}.finding(SkippedSheet, s.Name))
		}
		return table{}, false
	}
	fill(&s)
	kind := SheetKind(found.Layout.Name)
	rows := r.rows(s, kind, r.columns(found), found.Bottom())
	doubtDateOrder(rows)
	return table{kind, rows}, true
}

// The sheets of a workbook that hold no record: how to fill it in, and the choices.
const (
	GuideSheet = "Hướng dẫn"
	ListSheet  = "Danh mục"
)

// tablesOf finds the whole tables of a kind that begin in the first rows of a sheet. An answer never overrides a
// known heading, because one sheet may read what another does not know.
func tablesOf(k SheetKind, s Sheet, m *Meanings) []*Table[string] {
	l := Layout[string]{Name: string(k), Required: []string{"code"}}
	l.Column = func(heading string) string { return cmp.Or(columnOf(k, heading), columnOf(k, m.Heading(heading))) }
	if k == Procedures {
		l.Required = []string{"name"}
		l.Instead = map[string][]string{"name": {"code"}}
	}
	s.Rows = s.Rows[:min(len(s.Rows), maxHeading)]
	tables, _ := Find(s, l)
	return slices.DeleteFunc(tables, func(t *Table[string]) bool { return !t.Whole() })
}

// ask returns the answer for a heading that a kind of sheet does not know.
func (r *bookReader) ask(k SheetKind, heading string) string {
	if columnOf(k, heading) != "" || positions[normalize.Fold(heading)] {
		return ""
	}
	return r.m.tables.Meanings.Ask("", strings.TrimSpace(heading))
}

// askHeadings asks about a workbook in which no table was found.
func (r *bookReader) askHeadings(b Book) {
	for _, s := range b.Sheets {
		if s.Hidden.Sheet {
			continue
		}
		for _, heading := range likelyHeadings(s) {
			r.ask(Procedures, heading)
		}
	}
}

// fill gives each cell of a merged area its value.
func fill(s *Sheet) {
	for _, a := range s.Merged {
		if a.Top >= len(s.Rows) || a.Left >= len(s.Rows[a.Top]) || a.Bottom-a.Top > 10_000 || a.Right-a.Left > 500 {
			continue
		}
		v := s.Rows[a.Top][a.Left]
		for i := a.Top; i <= min(a.Bottom, len(s.Rows)-1); i++ {
			for len(s.Rows[i]) <= a.Right {
				s.Rows[i] = append(s.Rows[i], "")
			}
			for j := a.Left; j <= a.Right; j++ {
				s.Rows[i][j] = v
			}
		}
	}
}

// columns says what each column of a table holds, and tells of those that are not read. Of several columns with one
// meaning the first is read. A column's own heading counts before one that stands above it.
func (r *bookReader) columns(t *Table[string]) []string {
	ids := make([]string, len(t.Columns))
	taken := map[string]bool{"": true}
	take := func(j int, id string) {
		if ids[j] == "" && !taken[id] {
			ids[j] = id
			taken[id] = true
		}
	}
	for j, id := range t.Columns {
		if t.Layout.column(t.Text(Cell{t.Bottom(), j})) != "" {
			take(j, id)
		}
	}
	for j, id := range t.Columns {
		take(j, id)
	}
	for j, h := range t.Headings {
		take(j, t.Layout.column(t.Text(Cell{t.Top, j})))
		asks := ids[j] == "" || r.m.tables.Meanings.Heading(h) != ""
		if asks && r.ask(SheetKind(t.Layout.Name), h) == Ignored {
			continue
		}

		switch folded := normalize.Fold(h); {
		case ids[j] != "", folded == "":
		case positions[folded]:
			ids[j] = position
		default:
			r.out.Found = append(r.out.Found, Place{r.file, t.Name, t.Top + 1}.finding(UnknownColumn, Clean(h)))
		}
	}
	return ids
}

func (r *bookReader) rows(s Sheet, kind SheetKind, ids []string, heading int) (out []row) {
	section, above, goesOn := section{}, map[string]string{}, sameCell(s, ids)
	for i := heading + 1; i < len(s.Rows); i++ {
		if alone, ok := single(s.Rows[i], ids); ok && kind == Procedures && section.read(alone, r.m) {
			continue
		}
		x := r.row(s, ids, i)
		if len(x.cells) == 0 || numbered(s.Rows[i]) {
			continue
		}
		r.copied -= x.size()
		for id, v := range x.cells {
			if ditto(v) && above[id] != "" {
				x.cells[id] = above[id]
			}
		}
		if kind == Procedures {
			section.complete(x.cells)
		}
		r.copied += x.size()
		x.goesOn = goesOn[i]
		above = x.cells
		out = append(out, x)
	}
	return out
}

// row gathers the cells of a row by their columns.
func (r *bookReader) row(s Sheet, ids []string, i int) row {
	x := row{place: Place{r.file, s.Name, i + 1}, cells: map[string]string{}}
	x.found = r.mended[x.place]
	for j, v := range s.Rows[i] {
		if j >= len(ids) || ids[j] == "" || ids[j] == position || strings.TrimSpace(v) == "" {
			continue
		}
		if f, doubtful := s.Doubt(Cell{i, j}); doubtful && ids[j] != "faults" && !hasFault(x.found, f.Code) {
			f.Place = x.place
			x.found = append(x.found, f)
		}
		v, fault := s.cell(Cell{i, j}, ids[j] == "from" || ids[j] == "to")
		if fault != "" {
			x.found = append(x.found, x.place.finding(fault, ColumnName(j), v))
		}
		x.cells[ids[j]] = v
	}
	return x
}

// formulaError is what a spreadsheet shows in the place of a value that it cannot compute or fit.
var formulaError = lazy.Regexp(`^#(REF!|N/A|NAME\?|VALUE!|DIV/0!|NUM!|NULL!|SPILL!|ERROR!|#{3,})$`)

// cell returns the text of a cell, and a fault if the spreadsheet has changed what was typed.
func (s Sheet) cell(at Cell, wantDate bool) (string, Fault) {
	v := s.Rows[at.Row][at.Column]
	switch d, isDate := s.Dates[at]; {
	case isDate && wantDate:
		return string(d.Date), ""
	case isDate:
		return d.Typed, DateForText
	case wantDate && serial().MatchString(v): // a date that has lost its format
		days, _ := strconv.ParseFloat(v, 64)
		return strconv.Itoa(int(days) + s.Epoch), ""
	case formulaError().MatchString(v):
		return v, FormulaError
	}
	return v, ""
}

// position is the column that only counts rows; headings of sections may stand there.
const position = "#"

// positions are its headings.
var positions = map[string]bool{"stt": true, "tt": true, "so tt": true, "so thu tu": true, "no": true}

// sameCell finds the rows whose code is one cell with that of the row above.
func sameCell(s Sheet, ids []string) map[int]bool {
	j := slices.Index(ids, "code")
	if j < 0 {
		j = slices.Index(ids, "name")
	}
	rows := map[int]bool{}
	for _, a := range s.Merged {
		for i := a.Top + 1; a.Left <= j && j <= a.Right && i <= min(a.Bottom, len(s.Rows)); i++ {
			rows[i] = true
		}
	}
	return rows
}

func hasFault(all []Finding, code Fault) bool {
	return slices.ContainsFunc(all, func(f Finding) bool { return f.Code == code })
}

// single is the only text of a row, however often it stands there, but for a number before it and what stands under
// headings that are unknown.
func single(cells, ids []string) (string, bool) {
	text := ""
	for j, c := range cells {
		c = Clean(c)
		if c == "" || c == text || j >= len(ids) || ids[j] == "" || listNumber().MatchString(c) {
			continue
		}
		if text != "" {
			return "", false
		}
		text = c
	}
	return text, text != ""
}

// listNumber is what stands before a heading: "I", "II.", "1", "A)".
var listNumber = lazy.Regexp(`^([A-Za-z]|[IVX]{1,4}|\d{1,2})[.)]?$`)

// numbered tells whether a row only numbers the columns: (1) (2) (3).
func numbered(cells []string) bool {
	n := 0
	for _, c := range cells {
		w := strings.Trim(Clean(c), "()[]")
		if w == "" {
			continue
		}
		if len(w) > 2 || strings.Trim(w, "0123456789") != "" {
			return false
		}
		n++
	}
	return n >= 3
}

// longTexts gathers the parts of texts that did not fit a cell, by code and column.
func (r *bookReader) longTexts(tables []table) map[string]string {
	parts := map[string][]string{}
	for _, t := range tables {
		for _, x := range t.rows {
			if t.kind == LongTexts {
				key := x.get("code") + "/" + x.get("column")
				parts[key] = append(parts[key], x.cells["text"])
				if Count(x.found, Error) > 0 {
					r.out.Found = append(r.out.Found, x.found...)
				}
			}
		}
	}
	out := map[string]string{}
	for key, all := range parts {
		out[key] = strings.Join(all, "")
	}
	return out
}

// LongMarker stands in a cell whose text is on the sheet of long texts.
const LongMarker = "→ Văn bản dài"

// text is the text of a cell, from the sheet of long texts where it points there.
func (r *bookReader) text(code, column string, x row, id string) string {
	s := x.get(id)
	if s == LongMarker {
		s = r.long[code+"/"+column]
		delete(r.long, code+"/"+column) // it is the text of one cell, however many point to it
	}
	return s
}

func (r *bookReader) read(t table) {
	code := ""
	for _, x := range t.rows {
		if len(r.out.Entries) > MaxRecords {
			return
		}
		if t.kind == Procedures {
			r.procedure(x)
			continue
		}
		if c := x.get("code"); c != "" {
			if code = c; !strings.HasPrefix(c, "#") {
				code = (&Entry{}).mendCode(padded(c))
			}
		}
		i, ok := r.byCode[code]
		if !ok {
			i = r.entry(Entry{Place: x.place, Places: map[string]Place{}, Code: code}, code)
			r.out.Entries[i].find(OrphanRow, "", code)
		}
		if !r.repeats(i, t.kind, x) {
			r.part(i, t.kind, x)
		}
	}
}

// repeats tells whether an entry has a row already that says the same. A fee would be charged twice.
func (r *bookReader) repeats(entry int, kind SheetKind, x row) bool {
	said := []string{strconv.Itoa(entry), string(kind)}
	for _, id := range slices.Sorted(maps.Keys(x.cells)) {
		if id != "code" {
			said = append(said, id, x.get(id))
		}
	}
	key := strings.Join(said, "\x00")
	first, repeated := r.parts[key]
	if !repeated {
		r.parts[key] = x.place
		return false
	}
	r.out.Entries[entry].tell(append(x.found, x.place.finding(RepeatedRow, first.String())))
	return true
}

func (r *bookReader) entry(e Entry, key string) int {
	r.out.Entries, r.keys = append(r.out.Entries, e), append(r.keys, key)
	if _, ok := r.byCode[key]; !ok {
		r.byCode[key] = len(r.out.Entries) - 1
	}
	if r.progress != nil {
		r.progress(len(r.out.Entries))
	}
	return len(r.out.Entries) - 1
}
