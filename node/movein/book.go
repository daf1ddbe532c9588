package movein

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/sheet"
	"motcua/directory/input"
)

// Book holds the rows of the files of one move, and the report about them.
type Book struct {
	Kind Kind
	Report
	tables, hidden map[string][]row // by the name of the table
}

// Read adds the sheets of a file: see [sheet.Read]. A table is known by its headings, which may stand in any order
// below a title. The error is that of a file that cannot be opened; all else is a finding.
func (b *Book) Read(name string, file []byte) error {
	all, err := sheet.Read(name, file, sheet.Command())
	if b.tables == nil {
		b.tables, b.hidden = map[string][]row{}, map[string][]row{}
	}
	for _, s := range all.Sheets {
		if guide := phrase("movein.guide"); len(s.Rows) > 0 && !isOneOf(s.Name, guide.VI, guide.EN) {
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

// header is a row of headings.
type header struct {
	layout
	row int
	ids []string // of the column below each cell, "" for an unknown one
}

const maxTitleRows = 30

// findHeader returns the row that has most headings of one table, and false if none has two.
func findHeader(k Kind, s catalogue.Sheet) (best header, found bool) {
	most := 1
	for _, l := range k.layouts() {
		known := l.headings()
		for i, cells := range s.Rows[:min(len(s.Rows), maxTitleRows)] {
			h, n := header{layout: l, row: i}, 0
			for j, cell := range cells {
				if h.ids = append(h.ids, known[squeezed(cell)]); h.ids[j] != "" {
					n++
				}
			}
			if len(h.lacking()) == 0 {
				n += len(cells) // a whole table wins over a part of another
			}
			if n > most {
				best, most = h, n
			}
		}
	}
	return best, most > 1
}

func (h header) lacking() []string {
	return slices.DeleteFunc(strings.Fields(h.required), func(c string) bool { return slices.Contains(h.ids, c) })
}

// check tells whether the table can be read.
func (h header) check(at spot, cells []string) bool {
	for j, id := range h.ids {
		switch {
		case id == "" && squeezed(cells[j]) != "" && !isOneOf(cells[j], "stt", "tt", "no"):
			at.warn("", "movein.unread_column", cells[j])
		case id != "" && slices.Index(h.ids, id) < j:
			at.fail(id, "movein.two_columns", cells[j])
		}
	}
	for _, c := range h.lacking() {
		at.fail(c, "movein.no_column")
	}
	return len(h.lacking()) == 0
}

// noData matches an empty row, and the row below the headings of an official table: (1) (2) (3).
var noData = regexp.MustCompile(`^\s*([(-]?\d\d?\)?\s+)*$`)

func (b *Book) readSheet(file string, s catalogue.Sheet) {
	at := func(i int) spot {
		return spot{&b.Report, catalogue.Place{File: file, Sheet: s.Name, Row: i + 1}.String()}
	}
	s.Decode()
	h, found := findHeader(b.Kind, s)
	switch {
	case !found:
		at(0).warn("", "movein.unread_sheet")
		return
	case !s.Hidden.Sheet && !h.check(at(h.row), s.Rows[h.row]):
		return
	case !s.Hidden.Sheet && h.looksSwapped(s):
		at(h.row).fail("", "movein.mixed_dates")
	}
	spellOut(s, len(h.ids))
	var shown, hidden []int
	unheard := new(Report) // of the faults of hidden rows
	for i := h.row + 1; i < len(s.Rows); i++ {
		switch cells := s.Rows[i]; {
		case slices.Equal(cells, s.Rows[h.row]) || noData.MatchString(strings.Join(cells, " ")+" "):
		case s.Hidden.Row(i):
			hidden = append(hidden, i)
			b.hidden[h.name] = append(b.hidden[h.name], h.read(spot{unheard, at(i).place}, cells))
		default:
			shown = append(shown, i)
			if r := h.read(at(i), cells); len(r.cells) > 0 && r.has(strings.Fields(h.required)...) {
				b.tables[h.name] = append(b.tables[h.name], r)
			}
		}
	}
	h.tellHidden(at(-1), s, shown, hidden)
}

// read gathers the cells of a row by their columns.
func (h header) read(at spot, cells []string) row {
	r, strays := row{at, map[string]string{}}, false
	for j, cell := range cells {
		switch cell = input.Text(cell); {
		case j >= len(h.ids) && cell != "" && !strays:
			r.fail("", "movein.stray_cell", cell)
			strays = true
		case j < len(h.ids) && h.ids[j] != "" && !noValue.MatchString(cell):
			r.cells[h.ids[j]] = cell
			if catalogue.Damaged(cell) {
				r.fail(h.ids[j], "movein.damaged", cell)
			}
		}
	}
	return r
}

// tellHidden names the rows that were left out. A hidden column is an error: no row is right without it, and nobody
// has seen what it says.
func (h header) tellHidden(at spot, s catalogue.Sheet, shown, hidden []int) {
	if s.Hidden.Sheet && len(hidden) > 0 {
		at.warn("", "movein.hidden_sheet", len(hidden))
	} else if len(hidden) > 0 {
		at.warn("", "movein.hidden_rows", catalogue.RowList(hidden))
	}
	for j, id := range h.ids {
		filled := func(i int) bool { return s.Text(catalogue.Cell{Row: i, Column: j}) != "" }
		if id != "" && s.Hidden.Columns[j] && slices.ContainsFunc(shown, filled) {
			at.fail(id, "movein.hidden_column", catalogue.ColumnName(j))
		}
	}
}

// noValue matches what programs write into an empty cell.
var noValue = regexp.MustCompile(`^(|[-–—]|NULL|null|#?N/A|n/a|NaN|\\N)$`)

// spellOut writes a spreadsheet's dates as text, and fills the cells that are merged with those above them.
func spellOut(s catalogue.Sheet, columns int) {
	for at, d := range s.Dates {
		days, _ := strconv.ParseFloat(s.Rows[at.Row][at.Column], 64)
		_, part := math.Modf(days)
		clock := time.Duration(part * float64(24*time.Hour)).Round(time.Second)
		s.Rows[at.Row][at.Column] = d.Date.Time().Add(clock).Format(time.DateTime)
	}
	for _, a := range s.Merged {
		for i := a.Top + 1; i <= min(a.Bottom, len(s.Rows)-1) && a.Left < min(columns, len(s.Rows[a.Top])); i++ {
			s.Rows[i] = append(s.Rows[i], make([]string, max(0, a.Left+1-len(s.Rows[i])))...)
			s.Rows[i][a.Left] = cmp.Or(s.Rows[i][a.Left], s.Rows[a.Top][a.Left])
		}
	}
}
