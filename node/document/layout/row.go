package layout

import "slices"

// tableRow is a row of a [Document], or the part of one that stands on a page.
type tableRow struct {
	cells []setCell
	least float64
	whole bool
}

// setCell is a cell whose text is broken into lines.
type setCell struct {
	x, width float64
	borders  [4]bool
	lines    []strip
	align    Align
}

func (p Part) strips(f *flow) []strip {
	if len(p.Cells) == 0 {
		return p.lines(f)
	}
	last := p.Cells[len(p.Cells)-1]
	whole := extent{f.x + p.Cells[0].X, f.x + last.X + last.Width}
	skip, _ := f.room(whole, max(p.Least, 1), whole.length())
	above, row := f.pass(gap(skip)), tableRow{least: p.Least, whole: p.Whole}
	for _, c := range p.Cells {
		lines := f.inner(f.x+c.X+c.Left, c.Width-c.Left-c.Right).strips(c.Parts)
		row.cells = append(row.cells, setCell{f.x + c.X, c.Width, c.Borders, lines, c.Align})
	}
	f.after = 0
	return []strip{above, f.pass(row.strip())}
}

func (r tableRow) strip() strip {
	s := strip{height: r.least, row: &r}
	for _, c := range r.cells {
		s.height = max(s.height, heightOf(c.lines))
	}
	return s
}

func heightOf(all []strip) (sum float64) {
	for _, s := range all {
		sum += s.height
	}
	return sum
}

func allBlank(all []strip) bool {
	return !slices.ContainsFunc(all, func(s strip) bool { return !s.blank() })
}

func (r tableRow) ruled() bool {
	return slices.ContainsFunc(r.cells, func(c setCell) bool { return c.borders != [4]bool{} })
}

func (r tableRow) blank() bool {
	return !r.ruled() && !slices.ContainsFunc(r.cells, func(c setCell) bool { return !allBlank(c.lines) })
}

func (r tableRow) marks(height float64) (out []mark) {
	for _, c := range r.cells {
		text := stack(c.lines...)
		y := Position{Align: c.align}.in([3]extent{{0, height}}, text.height)
		out = append(out, moved(text.marks, 0, y)...)
	}
	for _, c := range r.cells {
		out = append(out, borders(c.x, c.width, height, c.borders)...)
	}
	return out
}

// signBlock is the greatest height of a row without borders that is kept whole. Such a row holds a signatory's title
// and name, and the signature must find both on one page.
const signBlock = 90 * mm

// stays tells whether a strip is better moved to the next page than cut.
func (s strip) stays() bool {
	return s.row == nil || s.row.whole || !s.row.ruled() && s.height <= signBlock
}

// cut divides a row between lines, so that its upper part fits some room. Each cell must begin there, unless the cut
// is forced because no page has more room.
func (s strip) cut(room float64, forced bool) (upper, lower strip, ok bool) {
	if s.row == nil || !forced && (s.stays() || s.row.least > room) {
		return upper, lower, false
	}
	above, below := tableRow{least: min(s.row.least, room)}, tableRow{}
	ok = s.row.least > room
	for _, c := range s.row.cells {
		fit, rest := cutLines(c.lines, room, forced)
		if !forced && allBlank(fit) && !allBlank(rest) {
			return upper, lower, false
		}
		if ok = ok || heightOf(fit) > 0 && len(rest) > 0 || !allBlank(fit); allBlank(rest) {
			rest = nil
		}
		above.cells = append(above.cells, setCell{c.x, c.width, c.borders, fit, Left})
		below.cells = append(below.cells, setCell{c.x, c.width, c.borders, rest, Left})
	}
	return above.strip(), below.strip(), ok
}

// cutLines divides the lines of a cell. A table inside it is cut too.
func cutLines(lines []strip, room float64, forced bool) (fit, rest []strip) {
	for i, s := range lines {
		if s.height <= room {
			room -= s.height
			continue
		}
		if s.blank() { // space ends with its page
			return append(lines[:i:i], gap(room)), lines[i+1:]
		}
		if upper, lower, ok := s.cut(room, forced && allBlank(lines[:i])); ok {
			return append(lines[:i:i], upper), append([]strip{lower}, lines[i+1:]...)
		}
		return lines[:i], lines[i:]
	}
	return lines, nil
}
