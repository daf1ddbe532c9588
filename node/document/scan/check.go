package scan

import (
	"errors"
	"image"
	"slices"

	"motcua/node/base/sorting"
)

// Flaw is what is wrong with a page; "" for nothing.
type Flaw string

// The flaws.
const (
	Blank     Flaw = "blank"
	Blurred   Flaw = "blurred"
	Tiny      Flaw = "tiny"      // too few pixels to read a page
	Coarse    Flaw = "coarse"    // readable, but below the 200 dpi of Decree 30/2020/NĐ-CP, annex I
	Unchecked Flaw = "unchecked" // see ErrNotPicture
)

// Grave tells whether a page may be of no use.
func (f Flaw) Grave() bool { return f == Blank || f == Blurred || f == Tiny }

// Check decodes a page and judges it. It also returns the page as [Document.Draw] does, nil if it is Unchecked.
func (d *Document) Check(page, side int) (Flaw, []byte, error) {
	check, _ := d.Checker(page, side)
	return check()
}

// apartMemory bounds a page that is checked beside another, in bytes. A4 in colour at 300 dpi is within it.
const apartMemory = 18 << 20

// Checker returns [Document.Check] for later. If apart is true, the page is a small JPEG whose budget is spent. Then
// check may run beside one other such check, and cannot be stopped.
func (d *Document) Checker(page, side int) (check func() (Flaw, []byte, error), apart bool) {
	p, decode, apart := d.later(page, max(side, checkedSide))
	return func() (Flaw, []byte, error) {
		m, err := decode()
		if errors.Is(err, ErrNotPicture) {
			return Unchecked, nil, nil
		} else if err != nil {
			return "", nil, err
		}
		green, rest := greenOf(m, checkedSide) // green is dark under black, blue and red ink
		return p.flaw(green), encode(p.pose.apply(reduce(rest, side)), screenQuality), nil
	}, apart
}

// Drawer is [Document.Checker] without the judgement. Its function returns nil for a page that cannot be drawn.
func (d *Document) Drawer(page, side int) (draw func() []byte, apart bool) {
	p, decode, apart := d.later(page, side)
	return func() []byte {
		m, err := decode()
		if err != nil {
			return nil
		}
		return encode(p.pose.apply(reduce(m, side)), screenQuality)
	}, apart
}

// later returns a page, and the step that decodes it to be reduced to a side. For apart, see [Document.Checker].
func (d *Document) later(page, side int) (p picture, decode func() (image.Image, error), apart bool) {
	p, err := d.picture(page)
	budget := d.budget
	if apart = err == nil && p.jpeg != nil && p.scans == 1 && p.memory() <= apartMemory; apart {
		err, budget = d.budget.Spend(2*int64(p.memory()), p.work()), &Budget{Pixels: p.work()}
	}
	return p, func() (m image.Image, _ error) {
		if err == nil {
			m, err = p.toward(side).pixels(budget)
		}
		return m, d.pageError(err)
	}, apart
}

// A page is judged by its strokes: places that are darker than the paper on both sides of them. Shadows and the
// borders of the sheet are none. A blank page has next to no strokes; on a blurred one their edges are wide.
const (
	checkedSide = 1800 // pixels; a page is reduced to at most so many
	tile        = 32   // pixels of the side of a square that is looked at by itself
	minDepth    = 26   // of a stroke, of 255; the back of a sheet shows through less
	minLines    = 6    // lines of a square that cross a stroke; dust has fewer
	minTiles    = 2    // squares with strokes on a page that is not blank: one short word
	// maxEdge is the widest edge of a sharp page, as a part of its long side: 0.8 mm of A4. Tone marks merge beyond.
	maxEdge = 0.8 / 297
	// sharpEdge is the width in pixels that an edge of any picture may have.
	sharpEdge = 3

	lawfulDPI = 195  // 200, as files round it
	cardSide  = 600  // pixels: an identity card at 200 dpi has more
	pageSide  = 1000 // pixels: A4 at 85 dpi
	photoSide = 1600 // pixels: A5 at 200 dpi
	a4Side    = 2280 // pixels: A4 at lawfulDPI
)

func (p picture) flaw(m *image.Gray) Flaw {
	edges, side := strokeEdges(m), max(m.Rect.Dx(), m.Rect.Dy())
	long, fine := max(p.w, p.h), min(p.dpiX, p.dpiY) >= lawfulDPI
	wide := func(widths []float64) bool { // a portrait or a seal may be soft: the sharpest third counts
		sorting.Sort(widths)
		limit := max(sharpEdge, maxEdge*float64(side))
		if fine { // a card is smaller than A4
			limit = max(limit, maxEdge*a4Inches*p.dpiX*float64(side)/float64(long))
		}
		return len(widths) >= minTiles && widths[len(widths)/3] > limit
	}
	switch {
	case long < cardSide || long < pageSide && !fine || min(p.w, p.h) < cardSide/2:
		return Tiny
	case isBare(edges, side) && !hasFog(m):
		return Blank
	case isBare(edges, side) || wide(edges[0]) || wide(edges[1]): // a hand that shakes blurs one direction alone
		return Blurred
	case !fine && (long < photoSide || p.dpiX > 0 && long < a4Side):
		return Coarse
	}
	return ""
}

// isBare tells whether a page has no more strokes than a fold or a scanner's streak makes: those run one way.
func isBare(edges [2][]float64, side int) bool {
	across, down := len(edges[0]), len(edges[1])
	return min(across, down) < minTiles && max(across, down) < 2*side/tile
}

// hasFog tells whether a page is darker between its margins, as where writing is blurred beyond any stroke.
func hasFog(m *image.Gray) bool {
	small, rows := reduce(m, 2*tile), 0
	line := make([]int, small.Rect.Dx())
	for y := range small.Rect.Dy() {
		for x := range line {
			line[x] = int(small.RGBAAt(x, y).G)
		}
		if depth, _ := valley(line); depth >= minDepth/3 {
			rows++
		}
	}
	return rows > small.Rect.Dy()/5
}

// strokeEdges measures the squares that have strokes, across and down. It leaves out the margins, where holes are.
func strokeEdges(m *image.Gray) (edges [2][]float64) {
	w, h := m.Rect.Dx(), m.Rect.Dy()
	for y := h / 25; y+tile < h-h/25; y += tile {
		for x := w / 12; x+tile < w-w/12; x += tile {
			square := m.Pix[m.PixOffset(x, y):]
			for i, steps := range [2][2]int{{1, m.Stride}, {m.Stride, 1}} {
				if width, ok := edgeIn(square, steps[0], steps[1]); ok {
					edges[i] = append(edges[i], width)
				}
			}
		}
	}
	return edges
}

// edgeIn is the width in pixels of the edges of the strokes in a square: their contrast over their steepest step.
func edgeIn(square []byte, along, across int) (width float64, hasStrokes bool) {
	var lines, contrast, steps int
	var line [tile]int
	for i := range tile {
		low, high := 0xff, 0
		for j := range line { // two lines halve the noise
			at := i*across + j*along
			line[j] = (int(square[at]) + int(square[at+across])) / 2
			low, high = min(low, line[j]), max(high, line[j])
		}
		if high-low < minDepth {
			continue
		}
		if depth, step := valley(line[:]); depth >= minDepth {
			lines, contrast, steps = lines+1, contrast+high-low, steps+step
		}
	}
	return float64(contrast) / float64(max(steps, 1)), lines >= minLines
}

// valley is how far a line falls and then rises again, and its steepest step.
func valley(line []int) (depth, step int) {
	low := slices.Index(line, slices.Min(line))
	for i := 1; i < len(line); i++ {
		step = max(step, line[i]-line[i-1], line[i-1]-line[i])
	}
	return min(slices.Max(line[:low+1]), slices.Max(line[low:])) - line[low], step
}
