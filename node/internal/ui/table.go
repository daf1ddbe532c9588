package ui

// Table is what the template "table" draws. On a phone each row is a block, with a head beside each cell.
type Table struct {
	Heads   []string
	Rows    []TableRow
	Narrow  bool // the table fits a phone as it is
	Amounts bool // the last column holds amounts, which are aligned to the right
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
