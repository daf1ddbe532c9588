package specimen

import (
	"bytes"
	"errors"
	"image"
	"image/color"
	"image/png"
	"math"

	"golang.org/x/image/draw"
	"golang.org/x/image/math/f64"

	"motcua/node/testkit/mock/trustmock"
)

// ink is the first of some shades in the palette, from the sheet's colour to the ink's. A picture with a palette is
// written several times as fast as one in true colour.
type ink uint8

const shades = 8

// The inks. Each covers those before it.
const (
	ornament ink = iota * shades
	black
	red
	blue
)

func palette(t Tint) (out color.Palette) {
	sheet := tints[t][0]
	for _, c := range []color.RGBA{tints[t][1], {28, 28, 32, 255}, {196, 32, 40, 255}, {24, 48, 140, 255}} {
		for i := range shades {
			mix := func(from, to uint8) uint8 { return uint8((int(from)*(shades-1-i) + int(to)*i) / (shades - 1)) }
			out = append(out, color.RGBA{mix(sheet.R, c.R), mix(sheet.G, c.G), mix(sheet.B, c.B), 255})
		}
	}
	return out
}

// page is a sheet to draw on. What lies off it is left out.
type page struct{ *image.Paletted }

// plot covers a pixel with ink, from 0 to 255. A darker shade stays.
func (p page) plot(in ink, x, y int, cover uint8) {
	shade := (uint(cover)*(shades-1) + 127) / 255
	if shade == 0 || !image.Pt(x, y).In(p.Rect) {
		return
	}
	if at := &p.Pix[y*p.Stride+x]; uint(*at%shades) <= shade {
		*at = uint8(in) + uint8(shade)
	}
}

// stamp prints a mask with its origin at a point.
func (p page) stamp(in ink, mask *image.Alpha, x, y int) {
	for row := mask.Rect.Min.Y; row < mask.Rect.Max.Y; row++ {
		for i, cover := range mask.Pix[mask.PixOffset(mask.Rect.Min.X, row):][:mask.Rect.Dx()] {
			if cover > 0 {
				p.plot(in, x+mask.Rect.Min.X+i, y+row, cover)
			}
		}
	}
}

// dot spreads ink over the pixels around a point.
func (p page) dot(in ink, x, y float64) {
	left, top := math.Floor(x), math.Floor(y)
	for _, d := range [...][2]float64{{0, 0}, {1, 0}, {0, 1}, {1, 1}} {
		cover := max(0, 1-math.Hypot(left+d[0]-x, top+d[1]-y))
		p.plot(in, int(left+d[0]), int(top+d[1]), uint8(255*cover))
	}
}

func (p page) line(in ink, x0, y0, x1, y1 int) {
	dx, dy := float64(x1-x0), float64(y1-y0)
	steps := max(math.Abs(dx), math.Abs(dy), 1)
	for i := 0.0; i <= steps; i++ {
		p.dot(in, float64(x0)+dx*i/steps, float64(y0)+dy*i/steps)
	}
}

// polygon joins corners, given as x and y in turn.
func (p page) polygon(in ink, xy ...int) {
	for i := 0; i < len(xy); i += 2 {
		p.line(in, xy[i], xy[i+1], xy[(i+2)%len(xy)], xy[(i+3)%len(xy)])
	}
}

// frame draws a band of waves around the sheet.
func (p page) frame() {
	const outer, inner, wave = 34, 58, 40
	for _, d := range []int{outer - 4, outer - 3, outer, inner} {
		p.polygon(ornament, d, d, width-d, d, width-d, height-d, d, height-d)
	}
	const middle = (outer + inner) / 2
	for along := float64(inner); along < height-inner; along += 0.5 {
		for phase := 0.0; phase < 1; phase += 0.25 {
			across := 10 * math.Sin(2*math.Pi*(along/wave+phase))
			p.dot(ornament, middle+across, along)
			p.dot(ornament, width-middle+across, along)
			if along < width-inner {
				p.dot(ornament, along, middle+across)
				p.dot(ornament, along, height-middle+across)
			}
		}
	}
}

// watermark writes pale words across the sheet.
func (p page) watermark(f *face, words string) {
	level := page{image.NewPaletted(p.Rect, nil)}
	level.centred(f, ornament, width/2, height/2+50, words)
	from, turned := &image.Alpha{Pix: level.Pix, Stride: level.Stride, Rect: level.Rect}, image.NewAlpha(p.Rect)
	sin, cos := math.Sincos(-0.6)
	const x, y = width / 2, height / 2
	turn := f64.Aff3{cos, -sin, x - cos*x + sin*y, sin, cos, y - sin*x - cos*y}
	draw.NearestNeighbor.Transform(turned, turn, from, from.Rect, draw.Src, nil)
	for i, shade := range turned.Pix {
		p.Pix[i] = uint8(ornament) + shade/4
	}
}

// loadStamps takes the seal and the signature of the trial authority, which belong to nobody.
func (s *Scanner) loadStamps() error {
	var errSeal, errHand error
	s.seal, errSeal = maskOf(trustmock.Seal(), 136, 136)
	s.hand, errHand = maskOf(trustmock.Hand(), 190, 84)
	return errors.Join(errSeal, errHand)
}

func maskOf(file []byte, w, h int) (*image.Alpha, error) {
	picture, err := png.Decode(bytes.NewReader(file))
	if err != nil {
		return nil, err
	}
	mask := image.NewAlpha(image.Rect(0, 0, w, h))
	draw.BiLinear.Scale(mask, mask.Rect, picture, picture.Bounds(), draw.Src, nil)
	return mask, nil
}
