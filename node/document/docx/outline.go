package docx

import (
	"cmp"
	"slices"
	"strings"

	"motcua/node/document/layout"
)

// Block is a paragraph, or else a table.
type Block struct {
	Paragraph *Paragraph
	Rows      [][]Cell
}

// Cell is a cell of a table.
type Cell struct {
	Blocks       []Block
	Column, Span int     // in the table's grid, from 0
	Width        float64 // in points
	Merged       bool    // it continues the cell above, and has no blocks
	Ruled        bool    // it has a level and an upright border
}

// Paragraph is the text of a paragraph, with what the text alone does not tell.
type Paragraph struct {
	Index        int    // as a [Spot] counts it
	Text         string // as a [Spot] counts it
	Number       string // of its list: "1.", "a)", "-"
	Bold, Italic bool   // most of its letters are
	Align        layout.Align
	Indent       float64 // of its first line, in points
	Framed       bool    // it stands in a text box, and follows the paragraph that holds the box
	Signs        []Sign  // in the order of the text; they do not overlap

	// Heights has the points that each stretch between breaks takes, with the space around the paragraph.
	// Paragraphs are measured from the first [FloatingBox] of their cell or body on.
	Heights []float64
}

// outliner reads the body once.
type outliner struct {
	*reader
	index map[*element]int

	// These are of the cell or body that is being read.
	width      float64
	tableStyle properties
	measures   bool
	spaceAbove float64 // that the paragraph before has left
}

// Outline reads the structure of the body. It fails with [ErrChanges], [ErrOldFont] or [ErrTooLarge].
func (f *File) Outline() ([]Block, error) {
	r, err := f.newReader()
	if err != nil {
		return nil, err
	}
	all := f.spotParagraphs()
	if len(all) > maxParagraphs {
		return nil, ErrTooLarge
	}
	r.page = pageOf(child(f.body, "sectPr"))
	o := outliner{reader: r, index: map[*element]int{}, width: r.textWidth()}
	for i, p := range all {
		o.index[p] = i
	}
	blocks := o.outline(f.body, false)
	return blocks, o.err
}

func (o outliner) outline(e *element, framed bool) (out []Block) {
	for _, c := range content(e) {
		switch c.Tag {
		case "p":
			p, frames := o.outlineParagraph(c)
			p.Framed = framed
			out = append(out, Block{Paragraph: p})
			for _, frame := range frames {
				out = append(out, o.outline(frame, true)...)
			}
		case "tbl":
			out = append(out, Block{Rows: o.outlineTable(c, framed)})
		}
	}
	return out
}

func (o outliner) outlineTable(e *element, framed bool) (out [][]Cell) {
	const padding = 10.8 // points on both sides of a cell, as Word sets them
	style := o.style(attr(child(e, "tblPr", "tblStyle"), "val"))
	ps := slices.Concat(properties{e}, style).in("tblPr")
	edges := edgesOf(e, ps, o.textWidth())
	rows := content(e)
	for i, row := range rows {
		var line []Cell
		cells := content(row)
		column := number(attr(child(row, "trPr", "gridBefore"), "val"))
		for j, cell := range cells {
			of := properties{child(cell, "tcPr")}
			c := Cell{Column: column, Span: spanOf(cell)}
			column += c.Span
			if column < len(edges) {
				c.Width = edges[column] - edges[c.Column]
			}
			sides := bordersOf(of, ps, [4]bool{i == 0, j == 0, i == len(rows)-1, j == len(cells)-1})
			c.Ruled = (sides[0] || sides[2]) && (sides[1] || sides[3])
			c.Merged = i > 0 && of.in("vMerge") != nil && of.get("vMerge", "val") != "restart"
			if !c.Merged {
				inner := outliner{reader: o.reader, index: o.index, width: cmp.Or(c.Width, o.width) - padding, tableStyle: style}
				c.Blocks = inner.outline(cell, framed)
			}
			line = append(line, c)
		}
		out = append(out, line)
	}
	return out
}

// outlineParagraph reads a paragraph, and returns the content of its text boxes too.
func (o *outliner) outlineParagraph(e *element) (*Paragraph, []*element) {
	own := properties{child(e, "pPr")}
	named := o.style(cmp.Or(own.get("pStyle", "val"), o.normal))
	styles := slices.Concat(named, o.defaults)
	label, level, _ := o.lists.next(slices.Concat(own, styles.in("pPr")).in("numPr")) // an odd list has no numbers
	setting := paragraphOf(slices.Concat(own, level.in("pPr"), styles.in("pPr")))
	s := signReader{reader: o.reader, stops: setting.Tabs, x: setting.Left + setting.First}
	var run *element
	var ps properties
	for _, piece := range piecesOf(e) {
		if piece.Parent() != run {
			run = piece.Parent()
			ps = o.runLook(run, styles)
		}
		s.readPiece(piece.element, piece.text, ps)
	}
	if isBoxSymbol(level.in("rPr").get("rFonts", "hAnsi", "ascii"), level.get("lvlText", "val")) {
		label = "□"
	}
	spacing := slices.Concat(own, level.in("pPr"), slices.Concat(named, o.tableStyle, o.defaults).in("pPr"))
	measured := paragraphOf(spacing)
	spaceByItself(&measured, e, spacing)
	measured.Size = lookOf(slices.Concat(own, styles).in("rPr")).Size
	return &Paragraph{
		Index: o.index[e], Text: s.all.String(), Number: strings.TrimSpace(label), Signs: s.signs,
		Bold: 2*s.bold > s.letters, Italic: 2*s.italic > s.letters,
		Align: setting.Align, Indent: setting.Left + setting.First, Heights: o.heights(measured, &s),
	}, s.frames
}

// heights sets the text of a paragraph as it is printed.
func (o *outliner) heights(p layout.Paragraph, s *signReader) (out []float64) {
	const longest = 16 << 10 // bytes
	p.Before = max(0, p.Before-o.spaceAbove)
	o.spaceAbove, p.After = p.After, 0
	o.measures = o.measures || slices.ContainsFunc(s.signs, func(s Sign) bool { return s.Kind == FloatingBox })
	if !o.measures || s.all.Len() > longest {
		return nil
	}
	for _, span := range append(s.spans, layout.Span{Text: "\n"}) {
		if span.Text != "\n" {
			p.Spans = append(p.Spans, span)
			continue
		}
		out = append(out, layout.Height(o.width, []layout.Part{{Paragraph: p}}))
		p.Spans, p.Before, p.First = nil, 0, 0
	}
	out[len(out)-1] += o.spaceAbove
	return out
}
