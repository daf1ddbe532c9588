package ocr

import (
	"image"
	"slices"
)

// Grey drops the colours of a picture.
func Grey(m *image.RGBA) *image.Gray {
	out := image.NewGray(image.Rect(0, 0, m.Rect.Dx(), m.Rect.Dy()))
	for y := range out.Rect.Dy() {
		from, to := m.Pix[y*m.Stride:], out.Pix[y*out.Stride:][:out.Stride]
		for x := range to {
			to[x] = byte((77*int(from[4*x]) + 150*int(from[4*x+1]) + 29*int(from[4*x+2])) >> 8)
		}
	}
	return out
}

// evenLight makes the paper white, also where a shadow lies on it, and the table around it too. It divides each pixel
// by the brightness of the paper nearby.
func evenLight(m *image.Gray) *image.Gray {
	w, h := m.Rect.Dx(), m.Rect.Dy()
	cell := max(2, max(w, h)/300)
	// Letters are thinner than five cells, so they vanish. The second step puts the edges of shadows back.
	paper := nearby(nearby(cellMeans(m, cell), slices.Max), slices.Min)
	table := float64(slices.Max(paper.Pix)) / 3
	out := image.NewGray(image.Rect(0, 0, w, h))
	for y := range h {
		for x := range w {
			light := sample(paper, (float64(x)+.5)/float64(cell)-.5, (float64(y)+.5)/float64(cell)-.5)
			out.Pix[y*w+x] = 0xff
			if light > table {
				const black, white = .2, .92 // as parts of the paper's brightness
				part := (float64(m.Pix[y*m.Stride+x])/light - black) / (white - black)
				out.Pix[y*w+x] = byte(0xff * min(max(part, 0), 1))
			}
		}
	}
	return out
}

func cellMeans(m *image.Gray, cell int) *image.Gray {
	w, h := m.Rect.Dx(), m.Rect.Dy()
	out := image.NewGray(image.Rect(0, 0, (w+cell-1)/cell, (h+cell-1)/cell))
	for i := range out.Pix {
		left, top := i%out.Stride*cell, i/out.Stride*cell
		sum, n := 0, 0
		for y := top; y < min(top+cell, h); y++ {
			for _, v := range m.Pix[y*m.Stride:][left:min(left+cell, w)] {
				sum, n = sum+int(v), n+1
			}
		}
		out.Pix[i] = byte(sum / n)
	}
	return out
}

// nearby replaces each pixel by one of the 7 by 7 around it.
func nearby(m *image.Gray, pick func([]byte) byte) *image.Gray {
	const reach = 3
	for range 2 { // along the rows, then along the columns
		w, h := m.Rect.Dx(), m.Rect.Dy()
		transposed := image.NewGray(image.Rect(0, 0, h, w))
		for y := range h {
			for x := range w {
				transposed.Pix[x*h+y] = pick(m.Pix[y*w:][max(x-reach, 0):min(x+reach+1, w)])
			}
		}
		m = transposed
	}
	return m
}

// sample is the brightness between pixels. Beyond the picture it is that of the edge.
func sample(m *image.Gray, x, y float64) float64 {
	lastX, lastY := m.Rect.Dx()-1, m.Rect.Dy()-1
	if x < 0 {
		x = 0
	}
	if y < 0 {
		y = 0
	}
	left, top := min(int(x), lastX), min(int(y), lastY)
	right, dx, dy := min(left+1, lastX), x-float64(left), y-float64(top)
	above, below := m.Pix[top*m.Stride:], m.Pix[min(top+1, lastY)*m.Stride:]
	a := float64(above[left]) + dx*(float64(above[right])-float64(above[left]))
	b := float64(below[left]) + dx*(float64(below[right])-float64(below[left]))
	return a + dy*(b-a)
}
