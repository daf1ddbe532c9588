package formprint

import (
	"slices"

	"motcua/node/document/layout"
	"motcua/node/dossier/form"
)

const (
	padding = 1.2 * mm
	handRow = 8 * mm  // the height of a row that is written by hand
	signRow = 15 * mm // and of one that is signed
)

func (s setter) table(b block) []layout.Part {
	if s.size--; len(b.Widths) > 7 {
		s.size = 10
	}
	head := s.tableRow(b, b.Table[0], heading)
	head.Head, head.Least = true, 0
	out, in := []layout.Part{head}, s
	for _, in.answers = range s.rowsOf(b) {
		for _, cells := range b.Table[1:] {
			out = append(out, in.tableRow(b, cells, ""))
		}
	}
	if len(out) <= 1+blankRows {
		together(out)
	}
	return append(out, space(6))
}

// together keeps parts on one page.
func together(parts []layout.Part) []layout.Part {
	for i := range len(parts) - 1 {
		parts[i].KeepNext = true
	}
	return parts
}

// space is an empty line of some height.
func space(height float64) layout.Part {
	return layout.Part{Leading: height}
}

func (s setter) tableRow(b block, cells []wording, st style) layout.Part {
	row, x, sum := layout.Part{Whole: true}, 0.0, 0
	for _, w := range b.Widths {
		sum += w
	}
	for i, cell := range cells {
		width, pieces := s.width*float64(b.Widths[i])/float64(sum), cell.columns[0]
		p := layout.Paragraph{Size: s.size, Before: 3, After: 2, Spans: s.spans(st, pieces, false)}
		if st == heading || len(pieces) == 1 && (pieces[0].box || slices.Equal(pieces[0].ids, []string{rowNumber})) {
			p.Align = layout.Centre
		}
		row.Cells = append(row.Cells, layout.Cell{
			X: x, Width: width, Left: padding, Right: padding, Borders: [4]bool{true, true, true, true},
			Parts: []layout.Part{{Paragraph: p}},
		})
		x += width
	}
	row.Least = s.handHeight(cells)
	if b.Signs != "" {
		row.Least = max(row.Least, signRow)
	}
	return row
}

// handHeight is what a row needs to be filled in by hand. It is 0 for one that has an answer.
func (s setter) handHeight(cells []wording) (height float64) {
	for _, cell := range cells {
		for _, p := range cell.columns[0] {
			if p.ids == nil || p.box || p.ids[0] == rowNumber {
				continue
			}
			switch q, _ := s.question(p); {
			case s.words(p) != "":
				return 0
			case q.Kind == form.Group || q.Kind == form.TextArea:
				height = 1.5 * handRow
			default:
				height = max(height, handRow)
			}
		}
	}
	return height
}

// signsInTable tells whether those of a role have their places in a table among some lines.
func signsInTable(lines []line, role string) bool {
	return slices.ContainsFunc(lines, func(l line) bool {
		return l.Table != nil && l.Signs == role || signsInTable(l.Lines, role)
	})
}
