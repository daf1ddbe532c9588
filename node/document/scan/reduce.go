package scan

import (
	"image"
	"image/draw"
	"iter"
)

// reduction returns the side of the squares that are averaged so that no side of a picture is longer than side, and
// the rectangle of the result.
func reduction(b image.Rectangle, side int) (k int, to image.Rectangle) {
	k = (max(b.Dx(), b.Dy()) + side - 1) / side
	return k, image.Rect(0, 0, max(1, b.Dx()/k), max(1, b.Dy()/k))
}

// reduce lays a picture on white, and averages squares of pixels until no side is longer than side. It holds a few
// rows at a time, where the scalers of x/image/draw take 32 bytes a pixel.
func reduce(m image.Image, side int) *image.RGBA {
	b := m.Bounds()
	k, bounds := reduction(b, side)
	out := image.NewRGBA(bounds)
	if k == 1 {
		onWhite(out, m, b.Min)
		return out
	}
	if photo, ok := asPhoto(m, k); ok {
		for y, row := range photoRows(photo, k) {
			draw.Draw(out, row.Rect.Add(image.Pt(0, y)), row, image.Point{}, draw.Src)
		}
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

// average is the colour of the square of k by k pixels that begins at column x.
func average(rows *image.RGBA, x, k int) [4]byte {
	var r, g, b uint32
	for y := range k {
		for p := rows.Pix[rows.PixOffset(x, y):][:4*k]; len(p) >= 4; p = p[4:] {
			r, g, b = r+uint32(p[0]), g+uint32(p[1]), b+uint32(p[2])
		}
	}
	n := uint32(k * k)
	return [4]byte{byte(r / n), byte(g / n), byte(b / n), 0xff}
}

// greenOf is the green of [reduce]. Rest is the picture from which a smaller one is made soonest.
func greenOf(m image.Image, side int) (green *image.Gray, rest image.Image) {
	k, bounds := reduction(m.Bounds(), side)
	green = image.NewGray(bounds)
	if photo, ok := asPhoto(m, k); ok {
		for y, row := range photoRows(photo, k) {
			putGreen(green.Pix[y*green.Stride:], row)
		}
		return green, m
	}
	small := reduce(m, side)
	for i := range green.Pix {
		green.Pix[i] = small.Pix[4*i+1]
	}
	return green, small
}

// putGreen converts a row by the formula of JFIF, with 16 binary places.
func putGreen(to []byte, row *image.YCbCr) {
	to, cb, cr := to[:len(row.Y)], row.Cb[:len(row.Y)], row.Cr[:len(row.Y)]
	for x, y := range row.Y {
		g := int32(y)*0x10101 - 22554*(int32(cb[x])-128) - 46802*(int32(cr[x])-128)
		to[x] = byte(min(max(g>>16, 0), 0xff))
	}
}

// asPhoto returns a picture that [photoRows] can reduce by k.
func asPhoto(m image.Image, k int) (*image.YCbCr, bool) {
	photo, ok := m.(*image.YCbCr)
	return photo, ok && photo.Rect.Min == image.Point{} && min(photo.Rect.Dx(), photo.Rect.Dy()) >= k
}

// photoRows yields the rows of a photo that is reduced by k, each in the same picture. It averages the brightness of
// a square, and takes the colour from its middle. So only the pixels that remain need to be turned into red, green
// and blue, which is most of the work.
func photoRows(m *image.YCbCr, k int) iter.Seq2[int, *image.YCbCr] {
	return func(yield func(int, *image.YCbCr) bool) {
		row := image.NewYCbCr(image.Rect(0, 0, m.Rect.Dx()/k, 1), image.YCbCrSubsampleRatio444)
		sums, middles := make([]uint32, len(row.Y)*k), make([]int, len(row.Y))
		for x := range middles {
			middles[x] = m.COffset(x*k+k/2, 0)
		}
		for y := range m.Rect.Dy() / k {
			meanSquares(row.Y, m.Y[y*k*m.YStride:], m.YStride, k, sums)
			middle := m.COffset(0, y*k+k/2)
			pick(row.Cb, m.Cb[middle:], middles)
			pick(row.Cr, m.Cr[middle:], middles)
			if !yield(y, row) {
				return
			}
		}
	}
}

// meanSquares averages one row of squares of k by k samples. Sums is room for one row of samples.
func meanSquares(to, samples []byte, stride, k int, sums []uint32) {
	if k == 1 { // a page of A4 at 200 or 300 dpi that was decoded at half its size, as it is checked
		copy(to, samples)
		return
	}
	clear(sums)
	for y := range k {
		for x, v := range samples[y*stride:][:len(sums)] {
			sums[x] += uint32(v)
		}
	}
	for x := range to {
		var sum uint32
		for _, v := range sums[x*k:][:k] {
			sum += v
		}
		to[x] = byte(sum / uint32(k*k))
	}
}

func pick(to, from []byte, places []int) {
	for x, at := range places[:len(to)] {
		to[x] = from[at]
	}
}
