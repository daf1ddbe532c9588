package catalogue

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory/input"
)

// column is [Layout.Column] for any cell.
func (l *Layout[C]) column(heading string) (c C) {
	if heading == "" || len(heading) > maxHeadingText {
		return c
	}
	if said, ok := l.answer(heading); ok {
		return said
	}
	if l.Person != c && namePartOf(heading) != noName {
		return l.Person
	}
	return l.Column(heading)
}

// answer is the column that a person has named for a heading.
func (l *Layout[C]) answer(heading string) (c C, ok bool) {
	if l.answered == nil {
		return c, false
	}
	return l.answered(heading)
}

// below reads a heading in two rows. Alone tells that the upper one has no other column: a lower one that is unknown
// is then a remark. Among several it may mean the opposite, as "Không" does beside "Có".
func (l *Layout[C]) below(upper, lower string, alone bool) (c C) {
	if said, ok := l.answer(upper[:min(len(upper), maxHeadingText)] + " " + lower); ok {
		return said
	}

	switch {
	case upper == "" || lower == "" || upper == lower:
		return l.column(cmp.Or(upper, lower))
	case len(upper)+len(lower) > maxHeadingText:
		return c
	case l.Person != c && l.column(upper) == l.Person && namePartOf(lower) != noName:
		return l.Person
	case l.Below != nil:
		c = l.Below(upper, lower)
	default:
		c = cmp.Or(l.column(upper+" "+lower), l.column(lower))
	}
	if alone {
		return cmp.Or(c, l.column(upper))
	}
	return c
}

// headings reads the headings that begin in a row. Lower rows count by their shape where their words are unknown, so
// that they can be asked about.
func (f finder[C]) headings(l *Layout[C], row int) *Table[C] {
	t := f.knownHeadings(l, row)
	for height := t.first - row + 1; height <= 3 && f.continuesHeadings(t); height++ {
		taller := f.read(l, row, height)
		if t.Whole() && !taller.Whole() {
			break
		}
		t = taller
	}
	return t
}

// continuesHeadings tells whether the row below a table's headings is neither a record nor the head of another table.
func (f finder[C]) continuesHeadings(t *Table[C]) bool {
	if !f.isStacked(t.Bottom()) || t.hasOwnKey(t.first) {
		return false
	}
	if t.Whole() {
		return t.countRequired(t.first) == 0
	}
	return !f.read(t.Layout, t.first, 1).Whole()
}

// isStacked tells whether a row and the next have the shape of headings in two rows: an upper cell stands alone, and
// another spans several lower ones.
func (f finder[C]) isStacked(row int) bool {
	rows := f.sheet.Rows
	if row+1 >= len(rows) || slices.ContainsFunc(rows[row], isOfTitle) || slices.ContainsFunc(rows[row+1], isValue) {
		return false
	}

	filled := func(i, j int) bool { return hasText(f.sheet.Text(Cell{row + i, j})) }
	alone, spans := false, false
	for j := range rows[row] {
		alone = alone || filled(0, j) && !filled(1, j)
		spans = spans || filled(0, j) && filled(1, j) && !filled(0, j+1) && filled(1, j+1)
	}
	return alone && spans
}

// knownHeadings takes as many rows for headings as their words and merged cells prove.
func (f finder[C]) knownHeadings(l *Layout[C], row int) *Table[C] {
	rows := f.sheet.Rows
	one := f.read(l, row, 1)
	if len(one.at) == 0 || row+1 == len(rows) || slices.ContainsFunc(rows[row+1], isValue) {
		return one
	}
	if f.hasThirdRow(one) {
		if three := f.read(l, row, 3); three.Whole() {
			return three
		}
	}
	two := f.read(l, row, 2)
	if !two.Whole() {
		return one
	}
	lower := f.read(l, row+1, 1)
	var none C
	known, open := 0, false // open: an upper heading has nothing below it
	for j, c := range one.Columns {
		if c != none && f.merges.at(row, j).Bottom > row {
			return two
		}
		open = open || c != none && !hasText(f.sheet.Text(Cell{row + 1, j}))
	}
	for j := range lower.Columns {
		if lower.reads(j) {
			known++
		}
	}
	switch texts := countFilled(rows[row+1]); {
	case !one.Whole() && lower.Whole() && (!open || slices.ContainsFunc(rows[row], isOfTitle)):
		return one // a title
	case !one.Whole(), texts >= 2 && 2*known > texts && !one.hasOwnKey(row+1):
		return two
	case texts >= 2 && known > 0 && one.countRequired(row+1) == 0:
		return two
	}
	return one
}

// hasThirdRow tells whether two further rows of headings follow the first.
func (f finder[C]) hasThirdRow(one *Table[C]) bool {
	third := one.Top + 2
	if !one.Whole() || third >= len(one.Rows) || slices.ContainsFunc(one.Rows[third], isValue) {
		return false
	}
	if one.hasOwnKey(third-1) || one.countRequired(third) > 0 {
		return false
	}
	key := one.required(one.Layout.Required[0])[0]
	return f.merges.at(one.Top, key).Bottom == third || len(f.read(one.Layout, third, 1).at) >= 2
}

// hasOwnKey tells whether the first required column of a row has a text that is no heading.
func (t *Table[C]) hasOwnKey(row int) bool {
	var none C
	at := t.required(t.Layout.Required[0])
	if at == nil {
		return false
	}
	text := input.Text(t.Text(Cell{row, at[0]}))
	return text != "" && t.Layout.column(text) == none
}

// read takes up to three rows as headings; the second and third count as one. An upper heading reaches to the right
// as far as it is merged. CSV has no merged cells, so there it reaches as far as there are lower ones.
func (f finder[C]) read(l *Layout[C], row, height int) *Table[C] {
	t := &Table[C]{Sheet: f.sheet, Layout: l, Top: row, first: row + height, merges: f.merges, at: map[C][]int{}}
	text := func(i, j int) string {
		if i >= height {
			return ""
		}
		return input.Text(f.sheet.Text(Cell{row + i, j}))
	}
	width := max(len(f.sheet.Rows[row]), len(f.sheet.Rows[row+height/2]), len(f.sheet.Rows[t.first-1]))
	var none C
	var own []string // the lowest heading of each column
	group, middle, reach := "", "", 0
	for j := 0; j < width; j++ {
		upper, lower := text(0, j), text(1, j)
		if upper != "" || lower != "" {
			middle = lower[:min(len(lower), maxHeadingText)]
		}
		if third := text(2, j); third != "" {
			lower = strings.TrimSpace(middle + " " + third)
		}
		if upper != "" || lower == "" || j > reach {
			group = upper
			reach = width
		}
		if a := f.merges.at(row, j); upper != "" && a.Right > j {
			reach = a.Right
			width = max(width, a.Right+1)
		}
		alone := upper != "" && (text(0, j+1) != "" || text(1, j+1)+text(2, j+1) == "")
		t.Columns = append(t.Columns, l.below(group, lower, alone))
		t.Headings = append(t.Headings, strings.TrimSpace(group[:min(len(group), maxHeadingText)]+" "+lower))
		own = append(own, cmp.Or(lower, upper))
	}
	if l.Person != none {
		t.findName(own)
	}
	for j, c := range t.Columns {
		if c != none {
			t.at[c] = append(t.at[c], j)
		}
	}
	return t
}

// isOfTitle tells whether a cell is a label or its value.
func isOfTitle(cell string) bool { return isValue(cell) || strings.Contains(cell, ":") }

// isValue tells whether a cell is a number, a date or a code. No heading is.
func isValue(cell string) bool {
	digits, others := 0, 0
	for _, r := range cell {
		if r >= '0' && r <= '9' {
			digits++
		} else if r >= 'A' {
			others++
		}
	}
	return digits > 0 && digits >= others
}
