package ui

import "unicode/utf8"

// Table is what the template "table" draws. On a phone each row is a block, with a head beside each cell.
type Table struct {
	Heads   []string
	Rows    []TableRow
	Narrow  bool // the table fits a phone as it is
	Amounts bool // the last column holds amounts, which are aligned to the right
	Book    bool // it is read row after row, so the desk gives a row one line where that fits
	// Wrap is "div" or "span": the element that keeps the parts of a cell together on a phone. With "", each part has a
	// line of its own. With "div", a cell that has no Text stays empty, so that a style can hide it.
	Wrap string
}

// TableRow has a cell for each head of its table.
type TableRow struct {
	Cells []Cell
	Sum   bool // the row is a total
}

// Cell is a text, perhaps a link, with small print below. A bar beside it shows Part of Whole.
type Cell struct {
	Text, URL, Small string
	Late, SmallLate  bool // Text, or Small, has the colour of a warning
	Code             bool // Text is set like the code of a dossier
	Part, Whole      int
}

// PersonCell begins a row with a person's name, and the code of the matter. Without a name the code leads to url.
func PersonCell(name, code, url string) Cell {
	if name == "" {
		return Cell{Text: code, URL: url, Code: true}
	}
	return Cell{Text: name, URL: url, Small: code}
}

// In characters: a text that is kept in one piece, and a row that fits one line of an office's screen.
const shortText, oneLine = 28, 150

// Long tells whether the cell may wrap in a book.
func (c Cell) Long() bool {
	return max(utf8.RuneCountInString(c.Text), utf8.RuneCountInString(c.Small)) > shortText
}

// OneLine tells whether the average row fits one line, with small print beside its text instead of below it.
func (t Table) OneLine() bool {
	n := 0
	for _, r := range t.Rows {
		for _, c := range r.Cells {
			n += utf8.RuneCountInString(c.Text + c.Small)
		}
	}
	return t.Book && n <= oneLine*len(t.Rows)
}
