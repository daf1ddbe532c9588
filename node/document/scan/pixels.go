package scan

import (
	"image"
	"image/color"
	"image/draw"
)

// pose says how stored pixels are set upright: mirrored left to right first, then turned clockwise by quarters.
type pose struct {
	mirrored bool
	turns    int
}

// poseOf reads the Orientation of TIFF and Exif.
func poseOf(orientation int) pose {
	return map[int]pose{
		2: {true, 0}, 3: {false, 2}, 4: {true, 2}, 5: {true, 3}, 6: {false, 1}, 7: {true, 1}, 8: {false, 3},
	}[orientation]
}

func (p pose) turned(turns int) pose { return pose{p.mirrored, (p.turns + turns) & 3} }

func (p pose) apply(m *image.RGBA) *image.RGBA {
	if p == (pose{}) {
		return m
	}
	w, h := m.Rect.Dx(), m.Rect.Dy()
	bounds := m.Rect
	if p.turns&1 == 1 {
		bounds = image.Rect(0, 0, h, w)
	}
	out := image.NewRGBA(bounds)
	for y := range h {
		for x := range w {
			*(*[4]byte)(out.Pix[out.PixOffset(p.move(x, y, w, h)):]) = [4]byte(m.Pix[m.PixOffset(x, y):])
		}
	}
	return out
}

func (p pose) move(x, y, w, h int) (int, int) {
	if p.mirrored {
		x = w - 1 - x
	}
	for range p.turns {
		x, y, w, h = h-1-y, x, h, w
	}
	return x, y
}

// opaque lays a picture on white. It changes the picture itself where that spares a copy.
func opaque(m image.Image) image.Image {
	switch m := m.(type) {
	case *image.YCbCr:
		return m
	case *image.Paletted:
		for i, c := range m.Palette {
			r, g, b, a := c.RGBA()
			white := 0xffff - a
			m.Palette[i] = color.RGBA64{R: uint16(r + white), G: uint16(g + white), B: uint16(b + white), A: 0xffff}
		}
		return m
	case *image.RGBA:
		return onWhiteInPlace(m, m)
	case *image.NRGBA:
		return onWhiteInPlace(&image.RGBA{Pix: m.Pix, Stride: m.Stride, Rect: m.Rect}, m)
	}
	return reduce(m, maxSide)
}

// onWhiteInPlace writes a picture row by row to one that shares its memory.
func onWhiteInPlace(to *image.RGBA, m image.Image) *image.RGBA {
	if to.Opaque() {
		return to
	}
	row := image.NewRGBA(image.Rect(0, 0, to.Rect.Dx(), 1))
	for y := to.Rect.Min.Y; y < to.Rect.Max.Y; y++ {
		onWhite(row, m, image.Pt(to.Rect.Min.X, y))
		copy(to.Pix[to.PixOffset(to.Rect.Min.X, y):], row.Pix)
	}
	return to
}

func onWhite(to *image.RGBA, m image.Image, from image.Point) {
	if covers(m, to.Rect.Add(from.Sub(to.Rect.Min))) {
		draw.Draw(to, to.Rect, m, from, draw.Src)
		return
	}
	draw.Draw(to, to.Rect, image.White, image.Point{}, draw.Src)
	draw.Draw(to, to.Rect, m, from, draw.Over)
}

// covers is true only if a picture has an opaque pixel everywhere in a rectangle.
func covers(m image.Image, r image.Rectangle) bool {
	switch m := m.(type) {
	case *image.YCbCr, *image.Gray:
		return r.In(m.Bounds())
	case *image.RGBA:
		return r.In(m.Rect) && m.SubImage(r).(*image.RGBA).Opaque()
	}
	return false
}
