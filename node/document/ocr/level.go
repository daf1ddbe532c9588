package ocr

import (
	"image"
	"math"
)

// The long side of a page as it is recognised, in pixels. A4 at 200 dpi has 2,339.
const (
	leastSide = 2000
	mostSide  = 2800
)

// straighten makes the lines of an evenly lit page level, and gives it a good size. In a photo the lines at the top
// have another slope than those at the bottom, so it measures both.
func straighten(m *image.Gray) *image.Gray {
	ink := inkOf(m)
	upper, lower := ink[:len(ink)/2], ink[len(ink)/2:]
	w, h := float64(m.Rect.Dx()), float64(m.Rect.Dy())
	slope, y0, change := slopeOf(upper), middleRow(upper), 0.0
	if apart := middleRow(lower) - y0; apart > h/8 {
		change = (slopeOf(lower) - slope) / apart
	}
	if math.Abs(change*h) > maxSlope { // no camera does that: one half has no lines
		slope, change = slopeOf(ink), 0
	}
	lean, step := slope+change*(h/2-y0), max(w, h)/min(max(w, h, leastSide), mostSide)
	return redraw(m, int(w/step), int(h/step), func(x, y float64) (float64, float64) {
		x, y = x*step, y*step
		return x - lean*(y-h/2), y + (slope+change*(y-y0))*(x-w/2)
	})
}

// redraw makes a picture whose pixels come from the given places of another. What lies outside that one is white.
func redraw(m *image.Gray, w, h int, from func(x, y float64) (float64, float64)) *image.Gray {
	out := image.NewGray(image.Rect(0, 0, max(w, 1), max(h, 1)))
	right, bottom := float64(m.Rect.Dx()), float64(m.Rect.Dy())
	for y := range out.Rect.Dy() {
		for x := range out.Stride {
			v := 255.0
			if fx, fy := from(float64(x), float64(y)); fx >= 0 && fy >= 0 && fx < right && fy < bottom {
				v = sample(m, fx, fy)
			}
			out.Pix[y*out.Stride+x] = byte(v + .5)
		}
	}
	return out
}

// turn turns a picture clockwise by quarters.
func turn(m *image.Gray, turns int) *image.Gray {
	for range turns {
		h := m.Rect.Dy()
		m = redraw(m, h, m.Rect.Dx(), func(x, y float64) (float64, float64) { return y, float64(h-1) - x })
	}
	return m
}

// inkOf lists some of the dark pixels, from top to bottom.
func inkOf(m *image.Gray) (out []image.Point) {
	const dark, most = 150, 1 << 18
	step := max(1, m.Rect.Dx()/250)
	for y := range m.Rect.Dy() {
		for x := y % step; x < m.Rect.Dx() && len(out) < most; x += step {
			if m.Pix[y*m.Stride+x] < dark {
				out = append(out, image.Pt(x, y))
			}
		}
	}
	return out
}

func middleRow(ink []image.Point) float64 {
	if len(ink) == 0 {
		return 0
	}
	return float64(ink[len(ink)/2].Y)
}

// maxSlope is that of some 11 degrees.
const maxSlope = .2

// slopeOf is the slope along which the ink gathers in the fewest rows.
func slopeOf(ink []image.Point) (best float64) {
	if len(ink) == 0 {
		return 0
	}
	width := 0
	for _, p := range ink {
		width = max(width, p.X)
	}
	top := ink[0].Y - width
	rows := make([]int, (ink[len(ink)-1].Y+width-top)/2+1)
	sharpness := func(slope float64) (sum int) {
		clear(rows)
		for _, p := range ink {
			rows[int(float64(p.Y-top)-slope*float64(p.X))/2]++
		}
		for _, n := range rows {
			sum += n * n
		}
		return sum
	}
	most := sharpness(0)
	for _, search := range []struct{ reach, step float64 }{{maxSlope, .008}, {.008, .001}} {
		for slope, end := best-search.reach, best+search.reach; slope <= end; slope += search.step {
			if n := sharpness(slope); n > most {
				best, most = slope, n
			}
		}
	}
	return best
}
