package spreadsheet

import (
	"bytes"
	"cmp"
	"strings"

	"golang.org/x/text/unicode/norm"

	"motcua/directory/catalogue"
)

// htmlTable builds a sheet of one table. End tags of rows and cells may be missing, as HTML allows.
type htmlTable struct {
	*grid
	rows, columns int   // so far, with those that have no text
	wideRows      int   // those with text in several cells
	depth         int   // of tables around it
	defined       int   // columns that a col element has defined
	takenUntil    []int // by column: the first row that no cell above reaches into
	headed        bool  // it begins with a th element
	groupHidden   bool
	// Of the row at hand:
	inRow, rowHidden bool
	column           int
	shown            int   // cells that have text
	unseen           []int // hidden cells that have text
	// Of the cell at hand:
	inCell bool
	cell   tag
	text   []byte
	box    hiddenBox // its words are no part of the cell's text
}

func newHTMLTable(t *tally) *htmlTable { return &htmlTable{grid: newGrid("", t)} }

func (t *htmlTable) isList() bool { return t.wideRows >= 2 }

// hidesCell tells whether nobody sees the cell at hand.
func (t *htmlTable) hidesCell() bool { return t.Hidden.Sheet || t.rowHidden || t.cell.hidden }

func (t *htmlTable) start(e tag) error {
	t.box.start(e)
	switch e.name {
	case "thead", "tbody", "tfoot":
		err := t.endGroup()
		t.groupHidden = e.hidden
		return err
	case "tr":
		err := t.endRow()
		t.startRow(e.hidden || e.flat)
		return err
	case "td", "th":
		return t.startCell(e)
	case "col":
		first := t.defined
		t.defined = min(first+max(e.columns, 1), farthest)
		if e.hidden || e.narrow {
			return t.hideColumns(first, t.defined-1)
		}
	case "br", "p", "div", "li":
		return t.breakLine()
	}
	return nil
}

func (t *htmlTable) end(name string) error {
	t.box.end(name)
	switch name {
	case "thead", "tbody", "tfoot":
		return t.endGroup()
	case "tr":
		return t.endRow()
	case "td", "th":
		return t.endCell()
	case "p", "div", "li":
		return t.breakLine()
	}
	return nil
}

func (t *htmlTable) endGroup() error {
	err := t.endRow()
	t.groupHidden = false
	return err
}

func (t *htmlTable) startRow(hidden bool) {
	t.inRow, t.rowHidden, t.column, t.shown, t.unseen = true, hidden || t.groupHidden, 0, 0, nil
}

// endRow takes a row for hidden if all its texts are. Else a hidden text hides its column.
func (t *htmlTable) endRow() error {
	if err := t.endCell(); err != nil || !t.inRow {
		return err
	}
	if t.shown+len(t.unseen) > 1 {
		t.wideRows++
	}
	if t.rowHidden || t.shown == 0 && len(t.unseen) > 0 {
		t.hideRow(t.rows)
	} else {
		for _, j := range t.unseen {
			t.Hidden.Columns = mark(t.Hidden.Columns, j)
		}
	}
	t.inRow, t.rows = false, t.rows+1
	return nil
}

func (t *htmlTable) startCell(e tag) error {
	if err := t.endCell(); err != nil {
		return err
	}
	if !t.inRow {
		t.startRow(false)
	}
	t.headed = t.headed || t.columns == 0 && e.name == "th"
	from := t.column
	for t.column < len(t.takenUntil) && t.takenUntil[t.column] > t.rows {
		t.column++
	}
	t.inCell, t.cell, t.text, t.box = true, e, t.text[:0], hiddenBox{}
	return t.tally.spend(t.column-from, 0)
}

func (t *htmlTable) endCell() error {
	if !t.inCell {
		return nil
	}
	area := catalogue.Area{
		Top: t.rows, Left: t.column,
		Bottom: t.rows + max(t.cell.rows, 1) - 1, Right: t.column + max(t.cell.columns, 1) - 1,
	}
	t.inCell, t.column = false, min(area.Right+1, farthest)
	t.columns = max(t.columns, t.column)
	text := norm.NFC.String(strings.TrimSpace(string(t.text)))
	switch {
	case text == "":
	case t.cell.hidden:
		t.unseen = append(t.unseen, area.Left)
	default:
		t.shown++
	}
	if err := t.put(catalogue.Cell{Row: area.Top, Column: area.Left}, text); err != nil {
		return err
	}
	return t.cover(area)
}

// cover keeps the cells of later rows out of an area.
func (t *htmlTable) cover(a catalogue.Area) error {
	if last := min(a.Right, maxColumns-1); a.Bottom > a.Top && a.Left <= last {
		more := max(0, last+1-len(t.takenUntil))
		t.takenUntil = append(t.takenUntil, make([]int, more)...)
		for j := a.Left; j <= last; j++ {
			t.takenUntil[j] = a.Bottom + 1
		}
		if err := t.tally.spend(more+last-a.Left, 0); err != nil {
			return err
		}
	}
	return t.merge(a)
}

// addWords adds text to the cell at hand. Any run of white space is one blank, as a browser shows it.
func (t *htmlTable) addWords(text []byte) error {
	if !t.inCell || t.box.open > 0 {
		return nil
	}
	words := text[:0] // the tokenizer has done with it
	blank := len(t.text) == 0 || bytes.ContainsAny(t.text[len(t.text)-1:], " \n")
	for _, c := range text {
		space := strings.IndexByte(" \t\r\n\f", c) >= 0
		if !space {
			words = append(words, c)
		} else if !blank {
			words = append(words, ' ')
		}
		blank = space
	}
	return addText(&t.text, words)
}

func (t *htmlTable) breakLine() error {
	t.text = bytes.TrimRight(t.text, " \n")
	return addText(&t.text, []byte("\n"))
}

// addLines adds the rows of another table to the cell at hand.
func (t *htmlTable) addLines(rows [][]string) error {
	for _, row := range rows {
		if err := cmp.Or(t.breakLine(), addText(&t.text, []byte(strings.Join(row, " ")))); err != nil {
			return err
		}
	}
	return t.breakLine()
}

// goesOnIn tells whether the table that follows this one holds more rows of it.
func (t *htmlTable) goesOnIn(next *htmlTable) bool {
	return !next.headed && t.columns == next.columns && t.depth == next.depth &&
		t.Hidden.Sheet == next.Hidden.Sheet
}

// join appends the rows of another table. Both are finished.
func (t *htmlTable) join(next *htmlTable) {
	first := len(t.Rows)
	t.Rows, t.wideRows = append(t.Rows, next.Rows...), t.wideRows+next.wideRows
	for _, a := range next.Merged {
		a.Top, a.Bottom = a.Top+first, a.Bottom+first
		t.Merged = append(t.Merged, a)
	}
	for i := range next.Hidden.Rows {
		t.hideRow(first + i)
	}
	for j := range next.Hidden.Columns {
		t.Hidden.Columns = mark(t.Hidden.Columns, j)
	}
}
