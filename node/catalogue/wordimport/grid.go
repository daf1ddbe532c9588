package wordimport

import (
	"cmp"
	"slices"

	"motcua/node/document/wordform"
)

// Cell is the place of a question in a grid: a table in which one cell of each row may have to be ticked.
type Cell struct {
	Grid int    `json:"grid"` // from 1
	Row  int    `json:"row"`
	Name string `json:"name"` // of its row
	Head string `json:"head"` // of its column
}

// markGrids finds the tables with several such cells in a row. Unless the heads or an instruction say that they are
// ticked, a table of several rows is doubtful.
func markGrids(items []*item) {
	type row struct{ grid, row int }
	inRow := map[row]int{}
	for _, q := range items {
		inRow[row{q.line.grid.Grid, q.line.grid.Row}]++
	}

	grids := map[int][]*item{}
	for _, q := range items {
		if at := q.line.grid; at.Grid != 0 && q.isAsked() && inRow[row{at.Grid, at.Row}] > 1 {
			q.Cell = at
			grids[at.Grid] = append(grids[at.Grid], q)
		}
	}

	for _, cells := range grids {
		first, last := cells[0], cells[len(cells)-1]
		instructed := first.under != nil && ticked.in(first.under.label+" "+first.under.hint)
		graded := slices.ContainsFunc(cells, func(q *item) bool { return grades.begin(q.Cell.Head) })
		first.ticksGrid = instructed || graded
		if first.Cell.Row != last.Cell.Row {
			for _, q := range cells {
				q.doubt(UnclearTable)
			}
		}
	}
}

// SetGrid asks each row of a grid as one choice, or else each of its cells as a text.
func (d *Draft) SetGrid(grid int, choices bool) {
	ids := d.ids()
	rows := map[string]bool{} // that are made here
	var out []Question
	for _, q := range d.Questions {
		switch isRow := q.Cells != nil; {
		case q.Cell.Grid != grid || isRow == choices:
			out = append(out, q)
		case isRow:
			out = append(out, q.Cells...)
		default:
			if n := len(out); n == 0 || out[n-1].Cell.Grid != grid || out[n-1].Cell.Row != q.Cell.Row {
				out = append(out, rowOf(q, ids))
				rows[out[len(out)-1].ID] = true
			}
			out[len(out)-1].addCell(q)
		}
	}
	d.Questions = out

	if len(rows) > 0 && d.Before != nil {
		d.suggest(func(q *Question) bool { return rows[q.ID] })
	}
}

func rowOf(cell Question, ids idSet) Question {
	w := wordingOf(cell.Cell.Name)
	label := cmp.Or(clip(capitalise(w.label), maxLabel), unnamed)
	return Question{
		ID: ids.next(label), Label: label, Hint: w.hint, Section: cell.Section, Kind: Choice, Mark: Taken, Cell: cell.Cell,
	}
}

func (q *Question) addCell(cell Question) {
	ids := idSet{}
	for _, o := range q.Options {
		ids[o.ID] = 1
	}

	o := Option{ID: ids.next(cell.Cell.Head), Label: cmp.Or(trim(cell.Cell.Head), unnamed)}
	q.Options = append(q.Options, o)
	q.Ties = append(q.Ties, wordform.Tie{At: cell.Ties[0].At, ID: q.ID, Part: wordform.Tick, Option: o.ID})
	q.Cells = append(q.Cells, cell)
}
