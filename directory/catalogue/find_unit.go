package catalogue

import (
	"slices"
	"strings"

	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// otherUnits are folded. Ngân and Triệu are also names of places.
const otherUnits = `(usd|eur|jpy|cny|gbp|ngoai te|nghin|(ngan|trieu)( dong| vnd| d|$)|thousands?|millions?|` +
	`1( ?000)+(d|dong|vnd)?)\b`

var (
	unitInHeading = lazy.Regexp(`\bx?` + otherUnits)
	unitInTitle   = lazy.Regexp(`\b(don vi( tinh| tien( te)?)?|dvt|loai tien|unit|currency) ` + otherUnits)
)

// NamesOtherUnit tells whether a heading says that its amounts are not in đồng.
func NamesOtherUnit(heading string) bool { return unitInHeading().MatchString(normalize.Fold(heading)) }

// OtherUnit returns the heading or title which says that a column of money is not in đồng, "" if none does.
func (t *Table[C]) OtherUnit(money C) string {
	if t.at[money] == nil {
		return ""
	}
	if heading := t.Headings[t.at[money][0]]; NamesOtherUnit(heading) {
		return excerpt(input.Line(heading))
	}
	for _, cells := range slices.Backward(t.Rows[max(0, t.Top-maxTitle):t.Top]) {
		if title := strings.Join(cells, " "); unitInTitle().MatchString(normalize.Fold(title)) {
			return excerpt(input.Line(title))
		}
	}
	return ""
}
