package layout

import "strings"

// Figure is a picture, a text box, or a straight line, which is a frame without width or without height.
// It never covers text: a box has no filling and grows with its text, and pictures lie behind everything else.
type Figure struct {
	Width, Height float64
	Picture       *Picture
	Parts         []Part
	Inset         [2]float64 // of the parts: at the sides, and above and below
	Middle        bool       // the parts stand half way down
	Framed        bool
	X, Y          Position // of a figure that floats
	Wrap          Wrap
}

// Picture is a JPEG file, or a PNG file of 8 bits that is not interlaced. It is trusted to be well formed.
type Picture struct {
	Format string // "jpeg" or "png"
	File   []byte
}

// Position places a figure along one axis. Downwards, Left is the top and Right the bottom.
type Position struct {
	From   Origin
	Align  Align
	Offset float64
}

// Origin is what a position is measured from. In a table, the cell stands for margins and page.
type Origin uint8

// The origins.
const (
	FromParagraph Origin = iota
	FromMargins
	FromPage
)

// Wrap is how text avoids a figure that floats.
type Wrap uint8

// The ways to wrap.
const (
	WrapNone   Wrap = iota
	WrapBeside      // on the wider side
	WrapBelow
)

// extent is a stretch of one axis of the page.
type extent struct{ from, to float64 }

func (e extent) length() float64         { return e.to - e.from }
func (e extent) meets(other extent) bool { return e.from < other.to && other.from < e.to }

// in is where a figure of some length begins, given the extent of each origin.
func (p Position) in(origins [3]extent, length float64) float64 {
	e := origins[p.From]
	switch p.Align {
	case Centre:
		return e.from + (e.length()-length)/2
	case Right:
		return e.to - length
	}
	return e.from + p.Offset
}

// flow is the room into which parts are set, from the top down: a page, a cell or a text box.
type flow struct {
	x, width float64
	top, y   float64   // on the page: where it begins, and how far it is filled
	after    float64   // the space below the last paragraph, which counts as space before the next
	page     *Document // nil in a cell or box
	taken    []obstacle
	numbers  *strings.Replacer // of a header or footer
}

// obstacle is the place of a figure that text avoids.
type obstacle struct{ across, down extent }

const (
	wrapDistance = 9  // between a figure and the text beside it
	leastRoom    = 48 // for text beside a figure
)

// inner is the flow of a cell or box.
func (f *flow) inner(x, width float64) *flow {
	return &flow{x: x, width: width, top: f.y, y: f.y, numbers: f.numbers}
}

// set stacks parts without a page break.
func (f *flow) set(parts []Part) strip { return stack(f.strips(parts)...) }

// strips are those of some parts. They end below the lowest figure that text avoids.
func (f *flow) strips(parts []Part) (out []strip) {
	for _, p := range parts {
		out = append(out, p.strips(f)...)
	}
	lowest := f.y
	for _, o := range f.taken {
		lowest = max(lowest, o.down.to)
	}
	return append(out, gap(lowest-f.y))
}

// pass moves on below a strip.
func (f *flow) pass(s strip) strip {
	f.y += s.height
	return s
}

// room finds the next place where figures leave enough of a width for something of a height.
func (f *flow) room(want extent, height, least float64) (skip float64, free extent) {
	for y := f.y; ; {
		below := y
		free = want
		for _, o := range f.taken {
			if !o.down.meets(extent{y, y + height}) || !o.across.meets(free) {
				continue
			}
			if below = o.down.to; o.across.from-free.from > free.to-o.across.to {
				free.to = o.across.from
			} else {
				free.from = o.across.to
			}
		}
		if below == y || free.length() >= least {
			return y - f.y, free
		}
		y = below
	}
}

// float places a figure of the paragraph that begins here. Its marks are measured from that beginning, or are fixed.
func (f *flow) float(fig Figure) []mark {
	s, column, top := fig.strip(f), extent{f.x, f.x + f.width}, extent{f.top, f.top + fig.Height}
	across, down := [3]extent{column, column, column}, [3]extent{{f.y, f.y + s.height}, top, top}
	if d := f.page; d != nil {
		across[FromPage], down[FromPage] = extent{0, d.Width}, extent{0, d.Height}
		down[FromMargins] = extent{d.Top, d.Height - d.Bottom}
	}
	x, y := fig.X.in(across, fig.Width), fig.Y.in(down, s.height)
	o := obstacle{extent{x - wrapDistance, x + fig.Width + wrapDistance}, extent{y, y + s.height}}
	if fig.Wrap == WrapBelow {
		o.across = column
	}
	if fig.Wrap != WrapNone {
		f.taken = append(f.taken, o)
	}
	if f.page == nil || fig.Y.From == FromParagraph {
		return moved(s.marks, x, y-f.y)
	}
	marks := moved(s.marks, x, y)
	for i := range marks {
		marks[i].fixed = true
	}
	return marks
}

// strip draws a figure at the origin.
func (fig Figure) strip(f *flow) strip {
	s := gap(fig.Height)
	if fig.Picture != nil {
		s.marks = []mark{{w: fig.Width, h: fig.Height, picture: fig.Picture}}
	}
	if text := f.inner(fig.Inset[0], fig.Width-2*fig.Inset[0]).set(fig.Parts); len(text.marks) > 0 {
		y := fig.Inset[1]
		if fig.Middle {
			y = max(y, (fig.Height-text.height)/2)
		}
		s.marks = append(s.marks, moved(text.marks, 0, y)...)
		for _, m := range s.marks {
			s.height = max(s.height, m.y+m.h+m.size/4)
		}
	}
	if wide, high := fig.Width > 0, s.height > 0; fig.Framed {
		s.marks = append(s.marks, borders(0, fig.Width, s.height, [4]bool{wide, high, wide && high, wide && high})...)
	}
	return s
}

// borders draws some sides of a box: top, left, bottom, right.
func borders(x, width, height float64, drawn [4]bool) (out []mark) {
	for side, m := range [4]mark{
		{w: width, h: hairline}, {w: hairline, h: height},
		{y: height, w: width, h: hairline}, {x: width, w: hairline, h: height},
	} {
		if m.x += x; drawn[side] {
			out = append(out, m)
		}
	}
	return out
}

func moved(marks []mark, x, y float64) (out []mark) {
	for _, m := range marks {
		if !m.fixed {
			m.x, m.y = m.x+x, m.y+y
		}
		out = append(out, m)
	}
	return out
}
