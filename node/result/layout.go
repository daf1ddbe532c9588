package result

import (
	"cmp"
	"image"
	"math"
	"strings"

	"motcua/directory/normalize"
	"motcua/node/base/sorting"
	"motcua/node/base/workpool"
	"motcua/node/document/layout"
	"motcua/node/document/pades"
	"motcua/node/document/pdf"
)

// Sizes in points. The seal has the diameter of a State office's.
const (
	mm        = 72 / 25.4
	sealWidth = 36 * mm
	handWidth = 45 * mm
	leastGap  = 12 * mm
	mostGap   = 60 * mm
)

// layOut returns the file to be signed, and where. Finish gives a sheet its QR code.
//
// A draft is signed above the signatory's name, and the sheet follows as a page of its own. If the draft has no such
// place, that page has it. A draft that somebody has signed already gets no page: it would break that signature.
func layOut(
	draft []byte, s layout.Sheet, finish func(layout.Sheet) (layout.Sheet, error),
) (file []byte, at place, err error) {
	name := s.Signs[0].Name
	page := func(s layout.Sheet) ([]byte, error) {
		s, err := finish(s)
		if err != nil {
			return nil, err
		}
		return layout.PDF(s, layout.A4)
	}
	if pades.LooksSigned(draft) {
		at, err = findPlace(draft, name)
		return draft, at, err
	}
	if draft != nil { // most drafts have the place, so the sheet is printed without one during the search
		var unprinted error
		plain := s
		plain.Signs = nil
		workpool.Both(func() { at, err = findPlace(draft, name) }, func() { file, unprinted = page(plain) })
		if err = cmp.Or(err, unprinted); err != nil {
			return nil, at, err
		}
	}
	if at.gap == 0 {
		file, err = page(s)
	}
	if err == nil && draft != nil {
		file, err = join(draft, file)
	}
	if err == nil && at.gap == 0 {
		at, err = findPlace(file, name)
	}
	return file, at, err
}

func join(first, second []byte) ([]byte, error) {
	f, err := pdf.Open(first)
	if err != nil {
		return nil, err
	}
	more, err := pdf.Open(second)
	if err != nil {
		return nil, err
	}
	u, err := f.Update()
	if err != nil {
		return nil, err
	}
	err = u.AppendPages(more)
	return u.Bytes(), err
}

// place is the middle of the gap between a signatory's title and name. The zero place is none.
type place struct {
	page      int
	x, y, gap float64
}

func aspect(m image.Image) float64 {
	if m == nil {
		return 2
	}
	return float64(m.Bounds().Dx()) / float64(m.Bounds().Dy())
}

// hand is where the hand signature stands: centred between title and name.
func (p place) hand(m image.Image) pdf.Rect {
	w := min(handWidth, p.gap*aspect(m))
	h := w / aspect(m)
	return pdf.Rect{X: p.x - w/2, Y: p.y - h/2, W: w, H: h}
}

// seal is where the seal stands: in its real size, over the left third of the hand signature.
func (p place) seal(hand, seal image.Image) pdf.Rect {
	if p.gap == 0 {
		return pdf.Rect{}
	}
	below, h := p.hand(hand), sealWidth/aspect(seal)
	return pdf.Rect{X: below.X + below.W/3 - sealWidth, Y: p.y - h/2, W: sealWidth, H: h}
}

// findPlace finds where a name first stands by itself in the right half of a page, with a gap above it.
func findPlace(file []byte, name string) (place, error) {
	f, pages, err := openPages(file)
	for i, page := range pages {
		letters, unread := f.Letters(page)
		if unread != nil || f.Int(page.Dict["Rotate"])%360 != 0 {
			continue
		}
		runs, box := runsOf(letters), f.Rect(page.Dict["MediaBox"])
		for _, r := range runs {
			x, top := r.X+r.W/2, r.Y+r.Size
			if x < box.X+box.W/2 || bare(r.Text) != bare(name) {
				continue
			}
			if gap := gapAbove(runs, x, top); gap >= leastGap && gap <= mostGap {
				return place{i, x, top + gap/2, gap}, nil
			}
		}
	}
	return place{}, err
}

func bare(s string) string { return strings.Join(strings.Fields(normalize.Fold(s)), "") }

func gapAbove(runs []pdf.Letter, x, y float64) float64 {
	gap := math.Inf(1)
	for _, r := range runs {
		if r.Y >= y && r.X < x+handWidth/2 && r.X+r.W > x-handWidth/2 {
			gap = min(gap, r.Y-r.Size/4-y)
		}
	}
	return gap
}

// Bounds of what a page of text has.
const (
	maxRun  = 400 // bytes
	maxRuns = 2000
)

// runsOf joins the letters that follow each other on a line, from the top of the page down.
func runsOf(letters []pdf.Letter) (runs []pdf.Letter) {
	sorting.SortStableFunc(letters, readingOrder)
	for _, l := range letters {
		last := &pdf.Letter{Y: math.Inf(1)}
		if len(runs) > 0 {
			last = &runs[len(runs)-1]
		}
		switch {
		case strings.TrimSpace(l.Text) == "":
		case math.Abs(last.Y-l.Y) < 1 && l.X < last.X+last.W+l.Size && len(last.Text) < maxRun:
			last.Text, last.W = last.Text+l.Text, max(last.W, l.X+l.W-last.X)
		case len(runs) < maxRuns:
			runs = append(runs, l)
		}
	}
	return runs
}

// readingOrder goes from the top line down, and in a line from the left.
func readingOrder(a, b pdf.Letter) int {
	return cmp.Or(cmp.Compare(math.Round(b.Y), math.Round(a.Y)), cmp.Compare(a.X, b.X))
}

// openPages opens a PDF. With an error there are no pages.
func openPages(file []byte) (*pdf.File, []pdf.Page, error) {
	f, err := pdf.Open(file)
	if err != nil {
		return nil, nil, err
	}
	pages, err := f.Pages()
	return f, pages, err
}
