package catalogue

import (
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"
)

// Hidden is what a spreadsheet does not show of a sheet: it was hidden, filtered away, folded into a group, or has no
// size. Rows and columns count from 0. Nothing hidden is imported, and whoever gave the file is told.
type Hidden struct {
	Sheet         bool
	Rows, Columns map[int]bool
}

// Row tells whether a row is hidden, alone or with its sheet.
func (h Hidden) Row(i int) bool { return h.Sheet || h.Rows[i] }

// String is the name of a cell in a spreadsheet, such as B7.
func (c Cell) String() string { return ColumnName(c.Column) + strconv.Itoa(c.Row+1) }

// Text is that of a cell, "" for one outside the rows.
func (s Sheet) Text(at Cell) string {
	if at.Row >= len(s.Rows) || at.Column >= len(s.Rows[at.Row]) {
		return ""
	}
	return s.Rows[at.Row][at.Column]
}

// Damaged tells whether a text has lost a letter: it has a byte that is no UTF-8, or the sign that stands for one.
func Damaged(s string) bool { return strings.ContainsRune(s, utf8.RuneError) }

// Doubt is the error of a cell with text that must not be imported, because it is hidden or damaged.
func (s Sheet) Doubt(at Cell) (f Finding, doubtful bool) {
	f.Place = Place{Sheet: s.Name, Row: at.Row + 1}
	switch text := s.Text(at); {
	case strings.TrimSpace(text) == "":
	case s.Hidden.Sheet:
		f.Code, f.Args = HiddenSheet, []string{s.Name}
	case s.Hidden.Rows[at.Row]:
		f.Code, f.Args = HiddenRow, []string{strconv.Itoa(at.Row + 1)}
	case s.Hidden.Columns[at.Column]:
		f.Code, f.Args = HiddenColumn, []string{ColumnName(at.Column)}
	case Damaged(text):
		f.Code, f.Args = BadEncoding, []string{excerpt(text)}
	}
	return f, f.Code != ""
}

// FirstDoubt is the first [Sheet.Doubt] among the first cells of a row, as an error.
func (s Sheet) FirstDoubt(row, cells int) error {
	for j := range min(cells, len(s.Rows[row])) {
		if f, doubtful := s.Doubt(Cell{row, j}); doubtful {
			return fmt.Errorf("cell %v: %s", Cell{row, j}, f.Words("en"))
		}
	}
	return nil
}

// maxRuns bounds the runs of rows that one message lists.
const maxRuns = 200

// RowList writes ascending rows as a person counts them: "3, 5–9".
func RowList(rows []int) string {
	var runs []string
	for len(rows) > 0 && len(runs) < maxRuns {
		n := 1
		for n < len(rows) && rows[n] == rows[0]+n {
			n++
		}
		run := strconv.Itoa(rows[0] + 1)
		if n > 1 {
			run += "–" + strconv.Itoa(rows[0]+n)
		}
		runs, rows = append(runs, run), rows[n:]
	}
	if len(rows) > 0 {
		runs = append(runs, "… (+"+strconv.Itoa(len(rows))+")")
	}
	return strings.Join(runs, ", ")
}
