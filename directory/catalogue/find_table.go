package catalogue

import (
	"slices"
	"strings"

	"motcua/directory/input"
	"motcua/directory/normalize"
)

// Table is a table that [Find] has found. Rows and columns are those of its sheet, from 0.
type Table[C comparable] struct {
	Sheet
	Layout   *Layout[C]
	Top      int      // the first row of the headings
	Headings []string // of each column, all rows joined
	Columns  []C      // what each column holds
	// Records are the rows to be read. HiddenRecords would be, if they were shown.
	Records, HiddenRecords []int
	// Guessed are the columns without a heading that are read as a part of the name, and may be something else.
	Guessed []int

	first    int // the row below the headings
	at       map[C][]int
	merges   merges
	name     []int        // the columns of a person's name, in its order
	fullName bool         // the first of them is headed as the whole name
	dittos   map[Cell]int // the row that each ditto mark repeats
	previous int          // the last record so far
	signed   bool         // signatures have begun since
}

// Bottom is the last row of the headings.
func (t *Table[C]) Bottom() int { return t.first - 1 }

// At returns the columns of a kind.
func (t *Table[C]) At(c C) []int { return t.at[c] }

// required returns the columns of a kind, or those that stand in for it.
func (t *Table[C]) required(c C) []int {
	columns := t.at[c]
	for _, other := range t.Layout.Instead[c] {
		if columns == nil {
			columns = t.at[other]
		}
	}
	return columns
}

// Lacking lists the required columns that the table does not have.
func (t *Table[C]) Lacking() (out []C) {
	for _, c := range t.Layout.Required {
		if t.required(c) == nil {
			out = append(out, c)
		}
	}
	return out
}

// Whole tells whether the table has all required columns.
func (t *Table[C]) Whole() bool { return t.Lacking() == nil }

// Twice lists the columns that mean the same as one to their left.
func (t *Table[C]) Twice() (out []int) {
	for j, c := range t.Columns {
		if at := t.at[c]; at != nil && at[0] < j {
			out = append(out, j)
		}
	}
	return out
}

func (t *Table[C]) reads(column int) bool {
	var none C
	return column < len(t.Columns) && t.Columns[column] != none || slices.Contains(t.name, column)
}

// Unread lists the headings of the columns that are not read, but for the one that counts the rows. A column
// with text and no heading is listed by its letter.
func (t *Table[C]) Unread() (out []string) {
	unheaded := t.unheaded()
	for j, heading := range t.Headings {
		if folded := normalize.Fold(heading); !t.reads(j) && folded != "" && !positions[folded] {
			out = append(out, excerpt(input.Line(heading)))
		} else if unheaded[j] {
			out = append(out, ColumnName(j))
		}
	}
	return out
}

// unheaded marks the columns without a heading in which a record has a text that is not read.
func (t *Table[C]) unheaded() []bool {
	out := make([]bool, len(t.Headings))
	for _, row := range t.Records {
		for j := range min(len(out), len(t.Rows[row])) {
			if !out[j] && t.Headings[j] == "" && t.Cell(row, j) != "" {
				out[j] = !slices.Contains(t.nameColumns(row), j)
			}
		}
	}
	return out
}

// SourceRow is the row in which the text of a cell stands: an earlier one for a merged cell or a ditto mark.
func (t *Table[C]) SourceRow(row, column int) int { return t.source(row, column).Row }

// source is the cell that holds the text of another: the top of a merged cell, or what a ditto mark repeats.
func (t *Table[C]) source(row, column int) Cell {
	if top := t.merges.at(row, column).Top; top >= t.first && !hasText(t.Text(Cell{row, column})) {
		row = top
	}
	if from, repeats := t.dittos[Cell{row, column}]; repeats {
		row = from
	}
	return Cell{row, column}
}

// Cell is the clean text of a cell. A merged cell holds for all its rows, and "-" or "NULL" is empty.
func (t *Table[C]) Cell(row, column int) string {
	text := input.Text(t.Text(t.source(row, column)))
	if isNoValue(text) {
		return ""
	}
	return text
}

// Typed is the clean text of a cell in which a dash or "N/A" must not pass for an empty one.
func (t *Table[C]) Typed(row, column int) string { return input.Text(t.Text(t.source(row, column))) }

// Filled returns the columns of a kind in which a row has a value.
func (t *Table[C]) Filled(row int, c C) []int {
	if c == t.Layout.Person && len(t.name) > 1 {
		return t.nameColumns(row)
	}
	return slices.DeleteFunc(slices.Clone(t.at[c]), func(j int) bool { return t.Cell(row, j) == "" })
}

// Values are the texts of a row in the columns of a kind, without the empty ones.
func (t *Table[C]) Values(row int, c C) (out []string) {
	columns := t.at[c]
	if c == t.Layout.Person {
		columns = t.Filled(row, c)
	}
	for _, j := range columns {
		if text := t.Cell(row, j); text != "" {
			out = append(out, text)
		}
	}
	return out
}

// Value joins the [Table.Values] with blanks.
func (t *Table[C]) Value(row int, c C) string { return strings.Join(t.Values(row, c), " ") }

// Stray is the first text of a row beyond the headings, "" for none. A comma may have split one of its cells.
func (t *Table[C]) Stray(row int) string {
	cells := t.Rows[row]
	for _, cell := range cells[min(len(cells), len(t.Columns)):] {
		if text := input.Text(cell); text != "" {
			return text
		}
	}
	return ""
}

// HiddenColumns lists the hidden columns from which a record takes a value.
func (t *Table[C]) HiddenColumns() (out []int) {
	for j, c := range t.Columns {
		gives := func(row int) bool { return t.Cell(row, j) != "" }
		if slices.Contains(t.name, j) {
			c = t.Layout.Person
			gives = func(row int) bool { return slices.Contains(t.Filled(row, c), j) }
		}
		if t.Hidden.Columns[j] && t.reads(j) && slices.ContainsFunc(t.Records, gives) {
			out = append(out, j)
		}
	}
	return out
}
