package layout

import (
	"slices"
	"strings"
)

const (
	padding = 1.1 * mm
	// rowLines is how many lines of a row stay on one page.
	rowLines = 12
)

func (l layout) table(t *Table) []strip {
	cramped := slices.ContainsFunc(t.frames(l.body), func(f frame) bool { return f.width < 4*mm })
	if l.roll && (len(t.Columns) > 3 || cramped) {
		return l.list(t)
	}
	f := l.body.sized(l.body.size - 1)
	if len(t.Columns) > 7 {
		f.size = 9
	}
	cells, heads := t.frames(f), t.frames(f)
	for i := range heads {
		heads[i].align = Centre
	}
	head := stack(row(heads, bold, t.heads())...)
	head.marks, head.keep = append(head.marks, mark{x: f.x, w: f.width, h: hairline}), true
	out := []strip{head}
	for _, texts := range t.Rows {
		for _, s := range row(cells, regular, texts) {
			s.head = &head
			out = append(out, s)
		}
	}
	return out
}

// frames are the insides of the columns.
func (t *Table) frames(f frame) (out []frame) {
	sum, x := 0, 0.0
	for _, c := range t.Columns {
		sum += max(c.Width, 1)
	}
	for _, c := range t.Columns {
		width := f.width * float64(max(c.Width, 1)) / float64(sum)
		out = append(out, f.part(x+padding, width-2*padding).aligned(c.Align))
		x += width
	}
	return out
}

// row sets cells side by side, with the rules between and below them. A very high row has several strips.
func row(cells []frame, in face, texts []string) []strip {
	out := []strip{{}}
	for i, text := range texts[:min(len(texts), len(cells))] {
		for n, lines := range slices.Collect(slices.Chunk(cells[i].set(run{in, text}), rowLines)) {
			if n == len(out) {
				out = append(out, strip{})
			}
			out[n].put(0, stack(lines...))
		}
	}
	out[0] = stack(gap(padding/2), out[0])
	last := &out[len(out)-1]
	last.add(gap(padding / 2))
	for i, c := range cells {
		left, right := c.x-padding, c.x+c.width+padding
		last.marks = append(last.marks, mark{x: left, y: last.height, w: right - left + hairline, h: hairline})
		for n := range out {
			s := &out[n]
			if s.marks = append(s.marks, mark{x: right, w: hairline, h: s.height}); i == 0 {
				s.marks = append(s.marks, mark{x: left, w: hairline, h: s.height})
			}
		}
	}
	return out
}

// list sets a table that is too wide for a roll. The first two cells of a row are its heading.
func (l layout) list(t *Table) (out []strip) {
	inner := l.body.part(3*mm, l.body.width-3*mm).sized(l.body.size - 1)
	rule := inner.rule(inner.width)
	rule.height = mm
	for _, texts := range t.Rows {
		heading := strings.Join(texts[:min(2, len(texts))], ". ")
		runs := []run{{regular, strings.TrimPrefix(heading, ". ") + "\n"}}
		for i := 2; i < min(len(texts), len(t.Columns)); i++ {
			if texts[i] == "" {
				continue
			}
			if len(runs) > 1 {
				runs[len(runs)-1].text += ";"
			}
			runs = append(runs, run{italic, t.Columns[i].Head + ":"}, run{regular, texts[i]})
		}
		out = append(append(out, inner.set(runs...)...), rule)
	}
	return out
}
