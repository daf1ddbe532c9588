package docx

import (
	"cmp"
	"slices"

	"motcua/node/document/layout"
)

// table reads a table as its rows.
func (r *reader) table(e *element, width float64) (out []layout.Part) {
	style := r.style(attr(child(e, "tblPr", "tblStyle"), "val"))
	ps, rows := slices.Concat(properties{e}, style).in("tblPr"), content(e)
	grid := r.onPaper(edgesOf(e, ps, width), width)
	for i, row := range rows {
		own, cells := properties{child(row, "trPr")}, content(row)
		part := layout.Part{Least: max(0, own.length("trHeight", "val"))}
		part.Whole, part.Head = own.on("cantSplit"), own.on("tblHeader") && (i == 0 || out[i-1].Head)
		column := number(own.get("gridBefore", "val"))
		edges := widened(grid, column, cells)
		for j, cell := range cells {
			of := properties{child(cell, "tcPr")}
			end := column + spanOf(cell)
			if cell.Tag != "tc" || end >= len(edges) {
				r.fail(ErrFeature)
				return nil
			}
			c := layout.Cell{X: edges[column], Width: edges[end] - edges[column]}
			margins := slices.Concat(of.in("tcMar"), ps.in("tblCellMar"))
			c.Left, c.Right = cellMargin(margins, "left", "start"), cellMargin(margins, "right", "end")
			c.Align = figureAligns[of.get("vAlign", "val")]
			c.Borders = bordersOf(of, ps, [4]bool{i == 0, j == 0, i == len(rows)-1, j == len(cells)-1})
			if of.in("vMerge") != nil && of.get("vMerge", "val") != "restart" && i > 0 {
				mergeUp(&c, out[i-1].Cells)
			} else {
				c.Parts = r.parts(cell, style, c.Width)
			}
			part.Cells, column = append(part.Cells, c), end
		}
		if len(part.Cells) > 0 && len(part.Cells[0].Parts) > 0 { // Word asks the row's first paragraph
			lead := part.Cells[0].Parts[0]
			part.NewPage, part.KeepNext = lead.NewPage, lead.KeepNext
		}
		out = append(out, part)
	}
	return out
}

func spanOf(cell *element) int { return max(1, number(attr(child(cell, "tcPr", "gridSpan"), "val"))) }

// widened is the grid, or equal columns of its width for a row that has more than the grid knows.
func widened(grid []float64, columns int, cells []*element) []float64 {
	const most = 63 // as in Word
	for _, cell := range cells {
		columns += spanOf(cell)
	}
	if columns < len(grid) || columns > most || len(grid) < 2 {
		return grid
	}
	edges := make([]float64, columns+1)
	for i := range edges {
		edges[i] = grid[0] + (grid[len(grid)-1]-grid[0])*float64(i)/float64(columns)
	}
	return edges
}

// onPaper narrows a table that would leave the paper to the width of the text.
func (r *reader) onPaper(edges []float64, width float64) []float64 {
	from, to := edges[0], edges[len(edges)-1]
	if to > from && (r.page.Left+from < 0 || r.page.Left+to > r.page.Width) {
		for i := range edges {
			edges[i] = (edges[i] - from) * min(1, width/(to-from))
		}
	}
	return edges
}

// cellMargin is what is left free on one side of the text of a cell.
func cellMargin(margins properties, side, strict string) float64 {
	return max(0, points(cmp.Or(margins.get(side, "w"), margins.get(strict, "w"), "5.4pt"), twip))
}

// mergeUp takes away the border between a cell and the one above it.
func mergeUp(c *layout.Cell, above []layout.Cell) {
	if i := slices.IndexFunc(above, func(a layout.Cell) bool { return a.X == c.X }); i >= 0 {
		c.Borders[0], above[i].Borders[2] = false, false
	}
}

// edgesOf are where the columns begin, and where the last one ends. Without usable widths they share the page.
func edgesOf(table *element, ps properties, width float64) []float64 {
	columns := children(child(table, "tblGrid"), "gridCol")
	if columns == nil {
		columns = children(child(table, "tr"), "tc")
	}
	edges := []float64{0}
	for i, c := range columns {
		edges = append(edges, edges[i]+max(0, points(attr(c, "w"), twip)))
	}
	if part := share(ps.get("tblW", "w"), 1.0/5000); ps.get("tblW", "type") == "pct" && edges[len(columns)] > 0 {
		scale := max(1, part*width/edges[len(columns)]) // the grid may be that of a narrower page
		for i := range edges {
			edges[i] *= scale
		}
	}
	whole, shift := edges[len(columns)], ps.length("tblInd", "w")
	switch aligns[cmp.Or(ps.get("jc", "val"), ps.get("tblpPr", "tblpXSpec"))] {
	case layout.Centre:
		shift = (width - whole) / 2
	case layout.Right:
		shift = width - whole
	}
	for i := range edges {
		if edges[i] += shift; whole < 10*float64(len(columns)) {
			edges[i] = width * float64(i) / float64(len(columns))
		}
	}
	return edges
}

// bordersOf tells which sides of a cell are drawn. Outer are those that lie on the edge of the table.
func bordersOf(cell, table properties, outer [4]bool) (drawn [4]bool) {
	own, all := cell.in("tcBorders"), table.in("tblBorders")
	for i, side := range [4]struct{ name, strict, inner string }{
		{"top", "top", "insideH"}, {"left", "start", "insideV"}, {"bottom", "bottom", "insideH"},
		{"right", "end", "insideV"},
	} {
		switch {
		case own.in(side.name) != nil || own.in(side.strict) != nil:
			drawn[i] = own.on(side.name) || own.on(side.strict)
		case outer[i]:
			drawn[i] = all.on(side.name) || all.on(side.strict)
		default:
			drawn[i] = all.on(side.inner)
		}
	}
	return drawn
}
