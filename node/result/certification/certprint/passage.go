// Package certprint handles the page layout of certification: formulas on labels, on a person's last page or on sheets
// of their own, and the books for binding. It is pure. The words are those of package formula.
package certprint

import (
	"slices"
	"strings"

	"motcua/node/document/layout"
	"motcua/node/result/certification/formula"
)

// Lengths are in points.
const (
	mm                = 72 / 25.4
	a4Short, a4Long   = 210 * mm, 297 * mm
	binding, a4Margin = 25 * mm, 15 * mm
)

// style is how passages are set in a column.
type style struct {
	width, size float64
	between     float64 // lines
	pen         float64 // room for a signature and its seal
	narrow      bool    // lines are not justified, and a single signature stands in the middle
}

func span(text string, look layout.Look) layout.Span {
	return layout.Span{Text: layout.Printable(text), Look: look}
}

func line(text string, look layout.Look, a layout.Align) layout.Part {
	spans := []layout.Span{span(text, look)}
	return layout.Part{Spans: spans, Size: look.Size, Align: a}
}

func (s style) plain() layout.Look { return layout.Look{Size: s.size} }
func (s style) bold() layout.Look  { return layout.Look{Size: s.size, Bold: true} }

// title is the heading of a sheet.
func (s style) title(text string) layout.Part {
	p := line(strings.ToUpper(text), layout.Look{Size: s.size + 1, Bold: true}, layout.Centre)
	p.After = s.size
	return p
}

// set sets passages. The last lines of each stay with its signatures, which never stand alone on a page.
func (s style) set(passages ...formula.Passage) (out []layout.Part) {
	for _, p := range passages {
		for i, b := range p.Lines {
			part := s.block(b)
			part.KeepNext = len(p.Signs) > 0 && i >= len(p.Lines)-3
			out = append(out, part)
		}
		if len(p.Signs) > 0 {
			centred := !slices.ContainsFunc(p.Lines, func(b layout.Block) bool { return !b.Centre })
			out = append(out, s.signs(p.Signs, s.narrow || centred))
		}
	}
	return out
}

func (s style) block(b layout.Block) layout.Part {
	p := line(b.Text, layout.Look{Size: s.size, Bold: b.Bold}, layout.Left)
	if b.Label != "" {
		p.Spans = slices.Insert(p.Spans, 0, layout.Span{Text: layout.Printable(b.Label) + ": ", Look: s.plain()})
	}
	if p.Justify, p.After = !s.narrow, s.between; b.Centre {
		p.Align = layout.Centre
	}
	return p
}

// signs is one row: roles above, names below. A single signature stands on the right, or else centred.
func (s style) signs(all []layout.Sign, centred bool) layout.Part {
	columns := len(all)
	if !centred {
		columns = max(columns, 2)
	}
	width, row, highest := s.width/float64(columns), layout.Part{Whole: true}, 0.0
	inner := width - 2*mm
	for i, sign := range all {
		parts := []layout.Part{line(sign.Role, s.bold(), layout.Centre)}
		if sign.Hint != "" {
			parts = append(parts, line(sign.Hint, layout.Look{Size: s.size - 1, Italic: true}, layout.Centre))
		}
		highest = max(highest, layout.Height(inner, parts))
		x := float64(columns-len(all)+i) * width
		row.Cells = append(row.Cells, layout.Cell{X: x, Width: width, Left: mm, Right: mm, Parts: parts})
	}
	for i, c := range row.Cells {
		name := line(all[i].Name, s.bold(), layout.Centre)
		name.Before, name.After = highest-layout.Height(inner, c.Parts)+s.pen, 2*s.between
		row.Cells[i].Parts = append(c.Parts, name)
	}
	return row
}
