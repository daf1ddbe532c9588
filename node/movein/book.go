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
	tables map[string][]row
}

// Read adds the sheets of an XLSX or CSV file. A table is known by its headings, which may stand in any order below a
// title. The error is that of a file that cannot be opened; all else is a finding.
func (b *Book) Read(name string, file []byte) error {
	read := sheet.ReadCSV
	if sheet.Workbook(file) {
		read = sheet.ReadXLSX
	}
	all, err := read(name, file)
	if b.tables == nil {
		b.tables = map[string][]row{}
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
	if !found {
		at(0).warn("", "movein.unread_sheet")
	}
	if !found || !h.check(at(h.row), s.Rows[h.row]) {
		return
	}
	if h.looksSwapped(s) {
		at(h.row).fail("", "movein.mixed_dates")
	}
	spellOut(s, len(h.ids))
	for i := h.row + 1; i < len(s.Rows); i++ {
		r, cells := row{at(i), map[string]string{}}, s.Rows[i]
		if slices.Equal(cells, s.Rows[h.row]) || noData.MatchString(strings.Join(cells, " ")+" ") {
			continue
		}
		for j, cell := range cells {
			switch cell = input.Text(cell); {
			case j >= len(h.ids) && cell != "":
				r.fail("", "movein.stray_cell", cell)
			case j < len(h.ids) && h.ids[j] != "" && !noValue.MatchString(cell):
				r.cells[h.ids[j]] = cell
			}
		}
		if len(r.cells) > 0 && r.has(strings.Fields(h.required)...) {
			b.tables[h.name] = append(b.tables[h.name], r)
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
