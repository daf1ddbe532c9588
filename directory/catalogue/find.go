package catalogue

import (
	"slices"
	"strings"
)

// Layout declares a kind of table to [Find]. C names its columns; the zero C is a column that is not read.
type Layout[C comparable] struct {
	Name string
	// Column says what a heading means. It judges the whole heading, and no part of it.
	Column func(heading string) C
	// Below says what a heading in two rows means. If it is nil, both are read as one, and then the lower one alone.
	Below func(upper, lower string) C
	// Required are the columns that the table must have, at least one. Instead lists what may stand in for them.
	Required []C
	Instead  map[C][]C
	// Person is the column of a person's name, if there is one. A file may spread it over several columns.
	Person C
	// Ditto are the columns in which "nt" repeats the cell above.
	Ditto []C

	answered func(heading string) (C, bool) // set by [FindAsking]
}

// Bounds of one sheet. Rows beyond them are left out, as having no headings.
const (
	maxTitle  = 100 // rows with text above the first headings
	maxTables = 200 // repeated headings begin no table
)

// Find finds the tables of a sheet by their headings: in any order, in up to three rows, merged, below a title or
// below another table. Every row with text is either a record of one table, or left out with a reason.
//
// A table that lacks a required column is returned too, so that the column can be named. It has no records.
// Find does not change the sheet. Its work grows with the number of cells.
func Find[C comparable](s Sheet, layouts ...Layout[C]) (tables []*Table[C], left Omissions) {
	f := finder[C]{s, mergesOf(s), layouts}
	t := f.first()
	if t != nil {
		tables = append(tables, t)
	}
	for i, cells := range s.Rows {
		if countFilled(cells) == 0 {
			continue
		}
		if next := f.next(t, i); next != nil && len(tables) == maxTables {
			t = nil
		} else if next != nil {
			t = next
			tables = append(tables, t)
		}
		why := NoHeadings
		if t != nil {
			why = t.take(i)
		}
		if s.Hidden.Sheet {
			why = OnHiddenSheet
		}
		if why != "" {
			left.Add(s.Name, i, why)
		}
	}
	return tables, left
}

type finder[C comparable] struct {
	sheet   Sheet
	merges  merges
	layouts []Layout[C]
}

// first returns the first whole table, else the one with most known columns, else nil.
func (f finder[C]) first() (best *Table[C]) {
	seen := 0
	for i, cells := range f.sheet.Rows {
		if countFilled(cells) == 0 {
			continue
		}
		best = betterTable(best, f.tableAt(i))
		seen++
		if seen > maxTitle || best != nil && best.Whole() {
			break
		}
	}
	return best
}

// next returns the table that begins in a row below the headings of another, nil if none does.
func (f finder[C]) next(t *Table[C], row int) *Table[C] {
	if t == nil || row < t.first || t.hasValue(row) || t.repeatsHeadings(row) {
		return nil
	}
	next := f.tableAt(row)
	if next == nil || !next.Whole() && 2*len(next.at) <= countFilled(f.sheet.Rows[row]) {
		return nil
	}
	return next
}

// tableAt reads a row as headings, and is nil if it has fewer than two.
func (f finder[C]) tableAt(row int) (best *Table[C]) {
	if countFilled(f.sheet.Rows[row]) < 2 {
		return nil
	}
	for i := range f.layouts {
		if t := f.headings(&f.layouts[i], row); len(t.at) >= 2 {
			best = betterTable(best, t)
		}
	}
	return best
}

func betterTable[C comparable](a, b *Table[C]) *Table[C] {
	switch {
	case b == nil:
		return a
	case a == nil, b.Whole() && !a.Whole(), b.Whole() == a.Whole() && len(b.at) > len(a.at):
		return b
	}
	return a
}

func hasText(cell string) bool { return strings.TrimSpace(cell) != "" }

func countFilled(cells []string) (n int) {
	for _, cell := range cells {
		if hasText(cell) {
			n++
		}
	}
	return n
}

// merges are the merged areas of a sheet by their left column, from the top.
type merges map[int][]Area

func mergesOf(s Sheet) merges {
	out := merges{}
	for _, a := range s.Merged {
		out[a.Left] = append(out[a.Left], a)
	}
	for _, areas := range out {
		slices.SortFunc(areas, func(a, b Area) int { return a.Top - b.Top })
	}
	return out
}

// at returns the area that has a cell in its left column, or that cell alone.
func (m merges) at(row, column int) Area {
	areas := m[column]
	i, _ := slices.BinarySearchFunc(areas, row+1, func(a Area, top int) int { return a.Top - top })
	if i > 0 && row <= areas[i-1].Bottom {
		return areas[i-1]
	}
	return Area{row, column, row, column}
}
