//go:build unix

package main

import (
	"bytes"
	"image"
	"image/jpeg"
	"math"
	"math/rand/v2"
)

// photograph imitates a phone's picture of a page on a table: turned by up to 5 degrees, seen at an angle, unevenly
// lit, with the shadow of a hand, out of focus, noisy, and packed as a JPEG.
func photograph(page *image.Gray, r *rand.Rand) []byte {
	const w, h = 2100, 2800 // 6 megapixels
	between := func(a, b float64) float64 { return a + (b-a)*r.Float64() }
	pageW, pageH := float64(page.Rect.Dx()), float64(page.Rect.Dy())
	zoom := max(pageW/w, pageH/h) / between(.8, .88)
	sin, cos := math.Sincos(between(-5, 5) * math.Pi / 180)
	tiltX, tiltY := between(-.06, .06)/w, between(-.12, .12)/h
	fallX, fallY := between(-.3, .3)/w, between(-.3, .3)/h
	edgeX, edgeY := math.Sincos(between(0, 2*math.Pi))
	edge, shadow, table := between(0, 700), between(.2, .4), between(50, 130)

	light := make([]float64, w*h)
	for i := range light {
		x, y := float64(i%w-w/2), float64(i/w-h/2)
		depth := zoom / (1 + tiltX*x + tiltY*y)
		v, onPaper := brightness(page, (x*cos-y*sin)*depth+pageW/2, (x*sin+y*cos)*depth+pageH/2)
		if v = 35 + v*.72; !onPaper {
			v = table
		}
		shaded := min(max((x*edgeX+y*edgeY-edge)/80, 0), 1)
		light[i] = v * (.88 + fallX*x + fallY*y) * (1 - shadow*shaded)
	}
	for range 1 + r.IntN(2) { // a deviation of 0.8 or 1.15 pixels
		light = blur(blur(light, 1), w)
	}
	photo := image.NewGray(image.Rect(0, 0, w, h))
	for i, v := range light {
		photo.Pix[i] = byte(min(max(v+between(-7, 7), 0), 255))
	}
	return pack(photo, 60+r.IntN(25))
}

func brightness(m *image.Gray, x, y float64) (v float64, inside bool) {
	if x < 0 || y < 0 || x >= float64(m.Rect.Dx()-1) || y >= float64(m.Rect.Dy()-1) {
		return 0, false
	}
	p, dx, dy := m.Pix[int(y)*m.Stride+int(x):], x-float64(int(x)), y-float64(int(y))
	along := func(row []byte) float64 { return (1-dx)*float64(row[0]) + dx*float64(row[1]) }
	return (1-dy)*along(p) + dy*along(p[m.Stride:]), true
}

// blur averages each value with the two that are a step away.
func blur(in []float64, step int) []float64 {
	out := make([]float64, len(in))
	for i := range in {
		out[i] = (in[max(i-step, 0)] + in[i] + in[min(i+step, len(in)-1)]) / 3
	}
	return out
}

func pack(m image.Image, quality int) []byte {
	var b bytes.Buffer
	jpeg.Encode(&b, m, &jpeg.Options{Quality: quality}) // a buffer takes everything
	return b.Bytes()
}
