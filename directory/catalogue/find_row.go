package catalogue

import (
	"slices"
	"strings"

	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// take adds a row with text to the records, or says why it is none. Rows come in order.
func (t *Table[C]) take(row int) Reason {
	if why := t.reason(row); why != "" {
		return why
	}
	t.signed = false
	t.followDittos(row)
	if t.Hidden.Row(row) {
		t.HiddenRecords = append(t.HiddenRecords, row)
		return FilteredRow
	}
	t.Records = append(t.Records, row)
	return ""
}

func (t *Table[C]) reason(row int) Reason {
	cells := t.Rows[row]
	if !t.Whole() {
		return NoHeadings
	}
	texts, required := countFilled(cells), t.countRequired(row)
	complete := required == len(t.Layout.Required)
	first := slices.IndexFunc(cells, hasText)
	switch {
	case row < t.Top && (complete || texts > 2 && slices.ContainsFunc(cells, isValue)):
		return NoHeadings
	case row < t.Top:
		return TitleRow
	case row < t.first, t.repeatsHeadings(row), texts > 1 && numbersColumns(cells):
		return HeadingRow
	case !slices.ContainsFunc(cells[first+1:], isNoSum) && IsTotal(cells[first]):
		return TotalRow
	case texts <= 3 && !t.hasValue(row) && (t.signed && !complete || slices.ContainsFunc(cells, isSignature)):
		t.signed = true
		return RemarkRow
	case texts == 1 && t.merges.at(row, first).Right > first+2, required == 0 && t.saysNothing(row):
		return RemarkRow
	}
	return ""
}

// repeatsHeadings tells whether a row repeats a row of the headings, as on each page of a printed list.
func (t *Table[C]) repeatsHeadings(row int) bool {
	return slices.Equal(t.Rows[row], t.Rows[t.Top]) || slices.Equal(t.Rows[row], t.Rows[t.first-1])
}

// countRequired counts the required columns in which a row has text.
func (t *Table[C]) countRequired(row int) (n int) {
	for _, c := range t.Layout.Required {
		if slices.ContainsFunc(t.required(c), func(j int) bool { return hasText(t.Text(Cell{row, j})) }) {
			n++
		}
	}
	return n
}

// hasValue tells whether a row has a number, a date or a code in a column that is read.
func (t *Table[C]) hasValue(row int) bool {
	for j, cell := range t.Rows[row] {
		if t.reads(j) && isValue(cell) {
			return true
		}
	}
	return false
}

func (t *Table[C]) saysNothing(row int) bool {
	for j := range t.Rows[row] {
		if t.reads(j) && t.Cell(row, j) != "" {
			return false
		}
	}
	return t.Stray(row) == ""
}

// maxDitto bounds the bytes that a ditto mark repeats.
const maxDitto = 500

func (t *Table[C]) followDittos(row int) {
	for _, c := range t.Layout.Ditto {
		for _, j := range t.at[c] {
			text := t.Text(Cell{row, j})
			if t.previous == 0 || len(text) > 20 || text == "NT" || !ditto(text) { // NT is also Nha Trang
				continue
			}
			from := t.source(t.previous, j)
			if above := t.Text(from); hasText(above) && len(above) <= maxDitto {
				if t.dittos == nil {
					t.dittos = map[Cell]int{}
				}
				t.dittos[Cell{row, j}] = from.Row
			}
		}
	}
	t.previous = row
}

var (
	columnNumber = lazy.Regexp(`^\s*([(\[-]?(\d\d?|[A-H])[)\]]?( ?=.*)?)?\s*$`)
	sumForm      = lazy.Regexp(`^\s*(-|\d{1,9}([., ]\d{1,3})*[\pL\pM ]{0,14})?\s*$`)
	// signature matches a folded cell.
	signature = lazy.Regexp(`^(nguoi lap( bieu| bang| danh sach)?|ky( ten)?( va)? (ghi ro ho( va)? ten|dong dau).*|` +
		`prepared by)$`)
	placeAndDay = lazy.Regexp(`^[\pL .…]+, ngày [\d.… ]+tháng [\d.… ]+năm [\d.…]+$`)
	// totalStart keeps the accents: Tống and Tòng are family names.
	totalStart = lazy.Regexp(`^[(+)* -]*(t[ổo]ng|c[ộo]ng|l(ũy|uỹ|uy) k[ếe]|(grand |sub ?)?totals?)($|[ :/(.])`)
	sureTotal  = lazy.Regexp(`^(tổng cộng|tổng số|lũy kế|luỹ kế) `)
	totalWords = lazy.Regexp(`^((tong|cong|luy|ke|so|tien|phat|sinh|ps|ghi|no|co|gui|rut|vao|ra|giao|dich|gd|doanh|` +
		`trang|mang|chuyen|sang|truoc|trong|tu|dau|cuoi|ky|ngay|thang|quy|nam|nguoi|ho|phi|thue|dong|vnd|gia|tri|` +
		`grand|sub|subtotal|totals?|amount|volume|credits?|debits?|fees?|vat|page|transactions?|of|\d+) )+$`)
)

// numbersColumns tells whether a row only names its columns, as in the State's forms: A, B, 1, 2, (3).
func numbersColumns(cells []string) bool {
	return !slices.ContainsFunc(cells, func(s string) bool { return !columnNumber().MatchString(s) })
}

func isNoSum(cell string) bool { return !sumForm().MatchString(cell) }

func isSignature(cell string) bool {
	if len(cell) > maxHeadingText {
		return false
	}
	return signature().MatchString(normalize.Fold(cell)) || placeAndDay().MatchString(input.Line(cell))
}

// IsTotal tells whether a whole cell is the label of a total. "Tống Văn Hai" and "Tổng công ty A" are none.
func IsTotal(cell string) bool {
	if len(cell) > maxHeadingText {
		return false
	}
	cell = strings.ToLower(input.Line(cell))
	if !totalStart().MatchString(cell) {
		return false
	}
	return sureTotal().MatchString(cell) || totalWords().MatchString(normalize.Fold(cell)+" ")
}
