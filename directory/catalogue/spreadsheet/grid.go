package spreadsheet

import (
	"fmt"
	"strings"

	"motcua/directory/catalogue"
)

// grid builds one sheet within the budget of its file. Rows and columns count from 0.
type grid struct {
	catalogue.Sheet
	tally *tally
	width int // of the longest row
}

func newGrid(name string, t *tally) *grid { return &grid{Name: name, tally: t} }

// put sets a cell. One without text takes no room, wherever it is.
func (g *grid) put(at catalogue.Cell, text string) error {
	if strings.TrimSpace(text) == "" {
		return nil
	}
	if at.Column >= maxColumns {
		return farColumn.with(strings.TrimPrefix(fmt.Sprint(g.Name, "!", at), "!"), maxColumns)
	}
	if more := at.Row + 1 - len(g.Rows); more > 0 {
		if g.tally.used.Rows += more; g.tally.used.Rows > g.tally.most.Rows {
			return tooManyRows.with(g.tally.most.Rows)
		}
		g.Rows = append(g.Rows, make([][]string, more)...)
	}
	if len(g.Rows[at.Row]) == 0 {
		if g.tally.filled++; g.tally.filled > g.tally.mostFilled {
			return tooManyRows.with(g.tally.mostFilled)
		}
	}
	if err := g.widen(at.Row, at.Column+1); err != nil {
		return err
	}
	g.Rows[at.Row][at.Column] = text
	return g.tally.spend(heavyCell*strings.Count(text, "\n"), len(text))
}

// widen gives a row at least so many cells.
func (g *grid) widen(row, cells int) error {
	more := max(0, cells-len(g.Rows[row]))
	g.Rows[row] = append(g.Rows[row], make([]string, more)...)
	g.width = max(g.width, cells)
	return g.tally.spend(more, 0)
}

// putNumber sets a cell that may be a date by its form: see [dateForm].
func (g *grid) putNumber(at catalogue.Cell, number, form string) error {
	date, isDate := dateOf(number, form, g.Epoch)
	if err := g.put(at, number); err != nil || !isDate {
		return err
	}
	if g.Dates == nil {
		g.Dates = map[catalogue.Cell]catalogue.DateCell{}
	}
	g.Dates[at] = date
	return g.tally.spend(heavyCell, 0)
}

func (g *grid) merge(a catalogue.Area) error {
	if a.Top >= g.tally.most.Rows || a.Left >= maxColumns || a.Top == a.Bottom && a.Left == a.Right {
		return nil
	}
	g.Merged = append(g.Merged, a)
	return g.tally.spend(1, 0)
}

func (g *grid) hideRow(row int) {
	if row < g.tally.most.Rows {
		g.Hidden.Rows = mark(g.Hidden.Rows, row)
	}
}

func (g *grid) hideColumns(first, last int) error {
	last = min(last, maxColumns-1)
	for j := first; j <= last; j++ {
		g.Hidden.Columns = mark(g.Hidden.Columns, j)
	}
	return g.tally.spend(max(0, last+1-first), 0)
}

func mark(set map[int]bool, i int) map[int]bool {
	if set == nil {
		set = map[int]bool{}
	}
	set[i] = true
	return set
}

// finish cuts merged areas to the rows and columns that have text. Importers give each cell of an area its text, so
// each counts.
func (g *grid) finish() (catalogue.Sheet, error) {
	all := g.Merged
	g.Merged = nil
	for _, a := range all {
		a.Bottom, a.Right = min(a.Bottom, len(g.Rows)-1), min(a.Right, g.width-1)
		if a.Top > a.Bottom || a.Left > a.Right {
			continue
		}
		text := g.Text(catalogue.Cell{Row: a.Top, Column: a.Left})
		cells := a.Right + 1 - a.Left
		for i := a.Top; i <= a.Bottom; i++ {
			padding := max(0, a.Left-len(g.Rows[i]))
			if err := g.tally.spend(padding+cells, cells*len(text)); err != nil {
				return catalogue.Sheet{}, err
			}
			if err := g.tally.spend(heavyCell*strings.Count(text, "\n"), 0); err != nil {
				return catalogue.Sheet{}, err
			}
		}
		g.Merged = append(g.Merged, a)
	}
	hidden := g.Hidden.Rows
	g.Hidden.Rows = nil // a map keeps the memory of what is deleted from it
	for i := range hidden {
		if i < len(g.Rows) {
			g.Hidden.Rows = mark(g.Hidden.Rows, i)
		}
	}
	return g.Sheet, nil
}
