package statement

import (
	"slices"
	"strings"

	"motcua/directory/catalogue"
	"motcua/directory/input"
	"motcua/node/base/sorting"
)

// layout says what the columns of a table hold.
type layout struct {
	roles    []role
	headings []string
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

// declared is the table of a statement as [catalogue.Find] takes it.
func declared() catalogue.Layout[role] {
	return catalogue.Layout[role]{
		Column: roleOf, Below: roleBelow,
		Required: []role{transferDate, credit, narrative},
		Instead: map[role][]role{
			transferDate: {requestDate, postingDate, valueDate}, credit: {amount}, narrative: {remark},
		},
	}
}

// answeredRoles are the columns that a person may name.
var answeredRoles = map[string]role{
	"date": transferDate, "credit": credit, "debit": debit, "amount": amount, "direction": direction,
	"balance": balance, "text": narrative, "reference": reference, "status": status,
}

// The answers about a word of the column of the status.
const (
	succeeded = "succeeded"
	failed    = "failed"
)

// Answers lists what a status may mean, or a heading if the column is "".
func Answers(column string) []string {
	if column == "" {
		return sorting.Keys(answeredRoles)
	}
	return []string{succeeded, failed}
}

func roleNamed(_, answer string) role { return answeredRoles[answer] }

func layoutOf(t *catalogue.Table[role]) layout {
	return layout{slices.Clone(t.Columns), t.Headings}.settled()
}

// settled finds the text, and tells "Nợ" from the "No." of a row's number: money that left
// stands beside money that came.
func (l layout) settled() layout {
	if j := l.column(narrative, remark); j >= 0 {
		l.roles[j] = narrative
	}
	if j := l.column(requestDate); j >= 0 {
		if posted := l.column(transferDate); posted >= 0 {
			l.roles[posted] = postingDate
		}
		l.roles[j] = transferDate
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
