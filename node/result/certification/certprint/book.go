package certprint

import (
	"fmt"
	"slices"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/document/layout"
	"motcua/node/result/certification/formula"
)

// MaxEntries bounds the entries of a book that are printed in one file.
const MaxEntries = 5000

// Line is a line of a book.
type Line struct {
	// Cells are one for each column, or two for numbers without an entry: those numbers, and the cause.
	Cells  []string
	Struck bool
}

// Month is a month of a book or, of one that has more than [MaxEntries], a part.
type Month struct {
	Office  string
	Form    formula.BookForm
	Heading string // volume, month and part; it stands on each page
	Lines   []Line
	End     formula.Passage // zero in all parts but the last
}

const (
	bookWidth = a4Long - binding - 10*mm
	cellSize  = 9.5
	padding   = 1 * mm
)

// Document lays the month out on A4 that lies on its side. Each page has the heads of the columns and its number.
func (m Month) Document() layout.Document {
	s, small := style{width: bookWidth, size: 12, between: 3, pen: 25 * mm}, layout.Look{Size: 9, Italic: true}
	title, heading := s.title(m.Form.Title), line(m.Heading, s.plain(), layout.Centre)
	title.Before, title.After, heading.After = 6, 0, 6
	parts := slices.Grow([]layout.Part{line(strings.ToUpper(m.Office), s.bold(), layout.Left), title, heading},
		len(m.Lines))
	t := ruled(m.Form.Columns)
	parts = append(parts, t.heads()...)
	for _, l := range m.Lines {
		parts = append(parts, t.row(l))
	}
	if end := s.set(m.End); len(end) > 0 {
		parts[len(parts)-1].KeepNext, end[0].Before = true, 8
		parts = append(parts, end...)
	}
	foot := line(m.Office+". "+m.Form.Title+". "+m.Heading, small, layout.Left)
	foot.Tabs = []layout.Tab{{At: bookWidth, Align: layout.Right}}
	foot.Spans = append(foot.Spans, layout.Span{
		Text: "\t" + i18n.VI.T("certify.page_of", layout.PageNumber, layout.PageCount), Look: small,
	})
	return layout.Document{
		Width: a4Long, Height: a4Short, Left: binding, Right: 10 * mm, Top: 12 * mm, Bottom: 14 * mm, Parts: parts,
		Footer:    layout.Margin{First: []layout.Part{foot}, Later: []layout.Part{foot}, Distance: 8 * mm},
		MostPages: len(m.Lines) + layout.MaxPages,
	}
}

// table is the columns of a book, and a cell without text for each.
type table struct {
	columns []printtemplate.Column
	cells   []layout.Cell
}

// ruled shares the width of a page among columns. A cell draws its left and lower rule, the last its right one too.
func ruled(columns []printtemplate.Column) table {
	t, sum, x := table{columns: columns}, 0, 0.0
	for _, c := range columns {
		sum += c.Width
	}
	for i, c := range columns {
		width := bookWidth * float64(c.Width) / float64(sum)
		t.cells = append(t.cells, layout.Cell{
			X: x, Width: width, Left: padding, Right: padding, Borders: [4]bool{false, true, true, i == len(columns)-1},
		})
		x += width
	}
	return t
}

func cellText(s string, look layout.Look, a layout.Align) []layout.Part {
	p := line(s, look, a)
	p.Before, p.After = 1.5, 1.5
	return []layout.Part{p}
}

// heads are the names of the columns and their numbers.
func (t table) heads() []layout.Part {
	names := layout.Part{Head: true, Whole: true, Cells: slices.Clone(t.cells)}
	numbers := layout.Part{Head: true, Whole: true, Cells: slices.Clone(t.cells)}
	for i, c := range t.columns {
		names.Cells[i].Borders[0] = true
		names.Cells[i].Parts = cellText(c.Head, layout.Look{Size: 8.5, Bold: true}, layout.Centre)
		numbers.Cells[i].Parts = cellText(fmt.Sprintf("(%d)", i+1), layout.Look{Size: 8, Italic: true}, layout.Centre)
	}
	return []layout.Part{names, numbers}
}

// row sets a line. Of a struck one, the number and the remarks stay as they are. A line with many persons goes on
// over the page, for a book leaves no page half empty.
func (t table) row(l Line) layout.Part {
	const mostPersons = 4
	row := layout.Part{Cells: slices.Clone(t.cells[:len(l.Cells)])}
	row.Whole = strings.Count(strings.Join(l.Cells, ""), "\n") < mostPersons
	for i, s := range l.Cells {
		c := t.columns[i]
		struck := l.Struck && i > 0 && !strings.Contains(c.Text, "{remarks}")
		row.Cells[i].Parts = cellText(s, layout.Look{Size: cellSize, Strike: struck}, c.Align)
	}
	if last := len(l.Cells) - 1; len(l.Cells) < len(t.cells) {
		c := &row.Cells[last]
		c.Width, c.Borders[3] = bookWidth-c.X, true
		c.Parts = cellText(l.Cells[last], layout.Look{Size: cellSize, Italic: true}, layout.Left)
	}
	return row
}

// Cover is the cover of a year's volume. It lies as the pages do.
func Cover(office string, form formula.BookForm, words formula.Passage) layout.Document {
	s := style{width: a4Long - 2*binding, size: 16, between: 8}
	centred := func(text string, size, before, after float64) layout.Part {
		p := line(text, layout.Look{Size: size, Bold: true}, layout.Centre)
		p.Before, p.After = before, after
		return p
	}
	motto := centred(i18n.VI.T("sheet.motto"), 15, 2, 0)
	motto.Spans[0].Underline = true
	return layout.Document{
		Width: a4Long, Height: a4Short, Left: binding, Right: binding, Top: 20 * mm, Bottom: a4Margin, Framed: true,
		Parts: append([]layout.Part{
			centred(strings.ToUpper(i18n.VI.T("sheet.nation")), 14, 0, 0), motto,
			centred(strings.ToUpper(office), 18, 16*mm, 0), centred(strings.ToUpper(form.Title), 28, 22*mm, 22*mm),
		}, s.set(words)...),
	}
}
