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

// reduce lays a picture on white, and averages squares of pixels until no side is longer than side. It holds a few
// rows at a time, where the scalers of x/image/draw take 32 bytes a pixel.
func reduce(m image.Image, side int) *image.RGBA {
	b := m.Bounds()
	k := (max(b.Dx(), b.Dy()) + side - 1) / side
	out := image.NewRGBA(image.Rect(0, 0, max(1, b.Dx()/k), max(1, b.Dy()/k)))
	if k == 1 {
		onWhite(out, m, b.Min)
		return out
	}
	if photo, ok := m.(*image.YCbCr); ok && b.Min == (image.Point{}) && min(b.Dx(), b.Dy()) >= k {
		reducePhoto(out, photo, k)
		return out
	}
	rows := image.NewRGBA(image.Rect(0, 0, out.Rect.Dx()*k, k))
	for y := range out.Rect.Dy() {
		onWhite(rows, m, b.Min.Add(image.Pt(0, y*k)))
		for x := range out.Rect.Dx() {
			*(*[4]byte)(out.Pix[out.PixOffset(x, y):]) = average(rows, x*k, k)
		}
	}
	return out
}

// reducePhoto averages the brightness of squares of k by k pixels, and takes the colour from the middle of each. So
// only the pixels that remain are turned into red, green and blue, which is most of the work.
func reducePhoto(to *image.RGBA, m *image.YCbCr, k int) {
	sums, colours := make([]uint32, to.Rect.Dx()*k), make([]int, to.Rect.Dx())
	for x := range colours {
		colours[x] = m.COffset(x*k+k/2, 0)
	}
	for y := range to.Rect.Dy() {
		clear(sums)
		for row := range k {
			for x, v := range m.Y[(y*k+row)*m.YStride:][:len(sums)] {
				sums[x] += uint32(v)
			}
		}
		middle, p := m.COffset(0, y*k+k/2), to.Pix[y*to.Stride:]
		for x, colour := range colours {
			var sum uint32
			for _, v := range sums[x*k:][:k] {
				sum += v
			}
			r, g, b := color.YCbCrToRGB(byte(sum/uint32(k*k)), m.Cb[middle+colour], m.Cr[middle+colour])
			*(*[4]byte)(p[4*x:]) = [4]byte{r, g, b, 0xff}
		}
	}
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
	if photo, ok := m.(*image.YCbCr); ok && to.Rect.Add(from.Sub(to.Rect.Min)).In(photo.Rect) { // it covers all
		draw.Draw(to, to.Rect, m, from, draw.Src)
		return
	}
	draw.Draw(to, to.Rect, image.White, image.Point{}, draw.Src)
	draw.Draw(to, to.Rect, m, from, draw.Over)
}

// average is the colour of the square of k by k pixels that begins at column x.
func average(rows *image.RGBA, x, k int) [4]byte {
	var r, g, b int
	for y := range k {
		for p := rows.Pix[rows.PixOffset(x, y):][:4*k]; len(p) >= 4; p = p[4:] {
			r, g, b = r+int(p[0]), g+int(p[1]), b+int(p[2])
		}
	}
	return [4]byte{byte(r / (k * k)), byte(g / (k * k)), byte(b / (k * k)), 0xff}
}
