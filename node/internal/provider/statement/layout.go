package statement

import (
	"slices"
	"strings"

	"motcua/directory/catalogue"
	"motcua/directory/input"
)

// layout says what the columns of a table hold.
type layout struct {
	roles    []role
	headings []string
	height   int // rows of headings
}

// column returns the first column of the first of the roles that the table has, -1 for none.
func (l layout) column(roles ...role) int {
	for _, r := range roles {
		if j := slices.Index(l.roles, r); j >= 0 {
			return j
		}
	}
	return -1
}

func (l layout) date() int  { return l.column(transferDate, postingDate, valueDate) }
func (l layout) money() int { return l.column(credit, amount) }

func (l layout) whole() bool { return l.date() >= 0 && l.money() >= 0 && l.column(narrative) >= 0 }

// layoutAt reads the headings that begin in a row. They are not whole if the row has none.
func layoutAt(rows [][]string, i int) layout {
	one := layout{headings: rows[i], height: 1}
	for _, heading := range rows[i] {
		one.roles = append(one.roles, roleOf(heading))
	}
	if i+1 < len(rows) && countKnown(one.roles) >= 2 && onlyHeadings(rows[i+1]) {
		if two := twoRows(rows[i], rows[i+1]).settled(); two.whole() {
			return two
		}
	}
	return one.settled()
}

func countKnown(roles []role) int {
	return len(slices.DeleteFunc(slices.Clone(roles), func(r role) bool { return r == unknown }))
}

// onlyHeadings tells whether a row has a known heading, and no number.
func onlyHeadings(cells []string) bool {
	return slices.ContainsFunc(cells, func(s string) bool { return roleOf(s) != unknown }) &&
		!slices.ContainsFunc(cells, beginsAsNumber)
}

// twoRows lets an upper heading reach to the right, as far as there are lower ones: CSV has no merged cells.
func twoRows(upper, lower []string) layout {
	out, group := layout{height: 2}, ""
	for j := range max(len(upper), len(lower)) {
		above, below := cellOf(upper, j), cellOf(lower, j)
		if above != "" || below == "" {
			group = above
		}
		out.roles = append(out.roles, roleBelow(group, below))
		out.headings = append(out.headings, strings.TrimSpace(group+" "+below))
	}
	return out
}

// settled finds the text, and tells "Nợ" from the "No." of a row's number: money that left
// stands beside money that came.
func (l layout) settled() layout {
	if j := l.column(narrative, remark); j >= 0 {
		l.roles[j] = narrative
	}
	in := l.column(credit)
	for j, r := range l.roles {
		if r == debit && slices.Equal(words(l.headings[j]), []string{"no"}) && (in < 0 || j != in-1 && j != in+1) &&
			!strings.ContainsAny(input.Text(l.headings[j]), "ợỢ") {
			l.roles[j] = unknown
		}
	}
	return l
}

// ambiguous refuses two columns that may both hold the money, and a table whose money that came has no known heading.
func (l layout) ambiguous(row int) *Note {
	j := l.money()
	if k := slices.Index(l.roles[j+1:], l.roles[j]); k >= 0 {
		return note("statement.two_columns", row+1, catalogue.ColumnName(j), catalogue.ColumnName(j+1+k))
	}
	if l.roles[j] == amount && l.column(debit) >= 0 {
		return note("statement.no_table")
	}
	return nil
}

// cellOf returns a cell without the blanks around it, "" for one that the row lacks.
func cellOf(cells []string, j int) string {
	if j < 0 || j >= len(cells) {
		return ""
	}
	return input.Text(cells[j])
}
