package layout

import (
	"cmp"
	"math"
	"slices"
)

// page is a page of a [Document].
type page struct {
	section *Document // in which it begins
	opens   bool      // it is the first of that section
	number  int
	marks   []mark
}

// pager fills pages and their columns. It begins a page only when something is to be seen there.
type pager struct {
	pages   []page
	most    int // pages
	section *Document
	opens   bool // the section has no page yet
	turn    bool // what is seen next begins a page
	flow    *flow

	text      extent  // of the last page
	column    int     // that is being filled
	top, y    float64 // where the columns begin, and how far this one is filled
	lowest    float64 // of the columns so far
	fresh     bool    // the column has the height of a whole page, and nothing in it but heads
	remaining float64 // height of the section's text from the top of the columns on, if they are to end level
	heads     strip   // the rows that stand again where the table goes on, from the left of their column
}

// leastText is the lowest room for text that header and footer must leave.
const leastText = 30

func (d Document) pages() ([]page, error) {
	p := pager{most: cmp.Or(d.MostPages, MaxPages)}
	sections := append([]Document{d}, d.Sections...)
	for i := range sections {
		if err := p.begin(&sections[i]); err != nil {
			return nil, err
		}
		parts := sections[i].Parts
		breaks := slices.ContainsFunc(parts, func(p Part) bool { return p.NewColumn })
		if len(p.section.Columns) > 1 && i+1 < len(sections) && sections[i+1].Continues && !breaks {
			p.remaining = heightOf(p.flowAt(0).strips(parts))
		}
		for j, part := range parts {
			if part.keepsNext() && (j == 0 || !parts[j-1].keepsNext()) {
				p.keepTogether(0, parts[j:])
			}
			if err := p.set(part, parts[j+1:]); err != nil {
				return nil, err
			}
		}
	}
	return p.pages, nil
}

func (p Part) keepsNext() bool { return p.KeepNext || p.Head }

// begin begins a section.
func (p *pager) begin(s *Document) error {
	before := p.section
	p.section, p.column, p.remaining, p.heads = s, 0, math.Inf(1), strip{}
	if len(p.pages) == 0 || len(p.pages[0].marks) == 0 {
		p.pages, p.opens = nil, true
		err := p.newPage()
		p.flow = p.flowAt(p.y)
		return err
	}
	samePaper := math.Abs(before.Width-s.Width) < 3 && math.Abs(before.Height-s.Height) < 3
	p.turn = p.turn || !s.Continues || !samePaper
	p.opens, p.y = p.turn, max(p.y, p.lowest)
	p.top, p.fresh, p.flow = p.y, false, p.flowAt(p.y)
	return nil
}

// next is the page that would follow.
func (p *pager) next() page {
	next := page{section: p.section, opens: p.opens, number: 1}
	if n := len(p.pages); n > 0 {
		next.number = p.pages[n-1].number + 1
	}
	if p.opens {
		next.number = cmp.Or(p.section.FirstNumber, next.number)
	}
	return next
}

func (p *pager) newPage() error {
	next := p.next()
	_, p.text = next.margins(MaxPages)
	p.pages, p.opens, p.turn = append(p.pages, next), false, false
	p.column, p.top, p.y, p.lowest, p.fresh = 0, p.text.from, p.text.from, 0, true
	switch {
	case len(p.pages) > p.most:
		return ErrTooLong
	case p.text.length() < leastText:
		return ErrNoRoom
	}
	return nil
}

// endColumn moves to the next column, or asks for a page after the last.
func (p *pager) endColumn() {
	p.remaining -= p.y - p.top
	if p.turn || p.column+1 >= len(p.section.Columns) {
		p.turn, p.column = true, 0
		return
	}
	p.column, p.lowest, p.y, p.fresh = p.column+1, max(p.lowest, p.y), p.top, p.top == p.text.from
}

func (p *pager) flowAt(y float64) *flow {
	f := p.section.flowAt(y)
	if columns := p.section.Columns; len(columns) > 0 {
		f.x, f.width = f.x+columns[p.column].X, columns[p.column].Width
	}
	return f
}

// keptLines is how many lines of a long paragraph keep with the next part. Those before them fill their page.
const keptLines = 3

// isLong tells that of a paragraph by its strips, of which two are the gaps around it.
func isLong(strips []strip) bool { return len(strips)-2 > 2*keptLines }

// keepTogether ends the column if some height and the first parts, which keep with each other, do not fit there and
// are few.
func (p *pager) keepTogether(height float64, parts []Part) {
	f := p.flowAt(0)
	for _, part := range parts {
		strips := part.strips(f)
		last := !part.keepsNext() || isLong(strips)
		if last {
			if strips = strips[:2]; !strips[1].stays() {
				strips[1] = gap(min(strips[1].height, max(part.Least, leastText)))
			}
		}
		if height += heightOf(strips); height > p.text.length()*0.6 {
			return
		}
		if last {
			break
		}
	}
	if !p.turn && !p.fresh && !parts[0].NewPage && !parts[0].NewColumn && p.y+height > p.text.to {
		p.endColumn()
	}
}

func (p *pager) set(part Part, following []Part) error {
	if part.NewPage && len(p.pages[len(p.pages)-1].marks) > 0 {
		p.turn, p.column = true, 0
	} else if part.NewColumn {
		p.endColumn()
	}
	if len(part.Cells) == 0 {
		p.heads = strip{}
	}
	begunAbove := !p.turn
	if f := p.flowAt(p.y); p.turn {
		_, text := p.next().margins(MaxPages)
		p.flow = p.flowAt(text.from)
	} else if f.x != p.flow.x {
		p.flow = f
	} else {
		p.flow.y = p.y
	}
	pages, strips := len(p.pages), part.strips(p.flow)
	for i, s := range strips {
		if part.KeepNext && isLong(strips) && i == len(strips)-1-keptLines && len(following) > 0 {
			p.keepTogether(heightOf(strips[i:]), following)
		}
		if err := p.place(s); err != nil {
			return err
		}
		if part.Head && s.row != nil && p.heads.height+s.height < p.text.length()/2 {
			p.heads.add(strip{height: s.height, marks: moved(stack(s).marks, -p.flow.x, 0)})
		}
	}
	if begunAbove && len(p.pages) > pages {
		p.flow.taken = nil
	}
	return nil
}

// place puts a strip below what is there, in as many columns as it needs.
func (p *pager) place(s strip) error {
	if p.levelled() && !s.blank() || p.overhangs(s) {
		p.endColumn()
	}
	for {
		if !p.turn && p.y+s.height <= p.text.to {
			p.put(s)
			return nil
		}
		if s.blank() { // space ends with its column
			if !p.turn {
				p.endColumn()
			}
			return nil
		}
		if p.turn {
			if err := p.newPage(); err != nil {
				return err
			}
			p.repeatHeads()
			continue
		}
		upper, lower, ok := s.cut(p.text.to-p.y, p.fresh)
		switch {
		case ok:
			if p.put(upper); lower.height == 0 {
				p.endColumn()
				return nil
			}
			s = lower
		case p.fresh && p.y+s.height > p.section.Height:
			return ErrNoRoom
		case p.fresh: // a picture reaches into the margin
			p.put(s)
			return nil
		}
		if p.endColumn(); !p.turn {
			p.repeatHeads()
		}
	}
}

// overhangs tells whether a line fits on the page, while the text of a box that hangs from it would leave the sheet.
func (p *pager) overhangs(s strip) bool {
	offSheet := func(m mark) bool { return m.text != "" && p.y+m.y > p.section.Height }
	fits := !p.turn && p.y+s.height <= p.text.to
	return fits && !p.fresh && slices.ContainsFunc(s.marks, offSheet)
}

// levelled tells whether the column has its share of a text whose columns end level.
func (p *pager) levelled() bool {
	left := len(p.section.Columns) - p.column
	return !p.turn && left > 1 && p.y-p.top >= p.remaining/float64(left)-1
}

func (p *pager) repeatHeads() {
	fresh := p.fresh
	p.put(strip{height: p.heads.height, marks: moved(p.heads.marks, p.flow.x, 0)})
	p.fresh = fresh
}

// put draws a strip that was set in the pager's flow.
func (p *pager) put(s strip) {
	last := &p.pages[len(p.pages)-1]
	last.marks = append(last.marks, moved(stack(s).marks, p.flowAt(0).x-p.flow.x, p.y)...)
	p.y, p.fresh = p.y+s.height, p.fresh && s.blank()
}
