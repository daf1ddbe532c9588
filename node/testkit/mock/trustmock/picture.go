package trustmock

import (
	"bytes"
	"image"
	"image/color"
	"image/png"
	"math"
)

// canvas is one ink on a clear background.
type canvas struct {
	*image.NRGBA
	ink color.NRGBA
}

// stroke draws a curve, for t from 0 to 1, with a round pen of a radius.
func (c canvas) stroke(radius float64, steps int, at func(t float64) (x, y float64)) {
	for i := range steps + 1 {
		cx, cy := at(float64(i) / float64(steps))
		for y := int(cy - radius); y <= int(cy+radius); y++ {
			for x := int(cx - radius); x <= int(cx+radius); x++ {
				cover := min(1, max(0, radius-math.Hypot(float64(x)-cx, float64(y)-cy)))
				c.ink.A = max(c.NRGBAAt(x, y).A, uint8(230*cover))
				c.SetNRGBA(x, y, c.ink)
			}
		}
	}
}

func (c canvas) png() []byte {
	var b bytes.Buffer
	return must(&b, png.Encode(&b, c.NRGBA)).Bytes()
}

// Seal is the picture of a round red seal that says MẪU, "specimen".
func Seal() []byte {
	c := canvas{image.NewNRGBA(image.Rect(0, 0, 300, 300)), color.NRGBA{R: 215, G: 25, B: 32}}
	for _, ring := range [][2]float64{{145, 4}, {135, 1.6}, {100, 1.6}} {
		c.stroke(ring[1], 1200, func(t float64) (x, y float64) {
			return 150 + ring[0]*math.Cos(2*math.Pi*t), 150 + ring[0]*math.Sin(2*math.Pi*t)
		})
	}
	for _, p := range [][]float64{
		{78, 180, 78, 130, 99, 165, 120, 130, 120, 180},
		{133, 180, 153, 130, 173, 180}, {140, 164, 166, 164}, {143, 121, 153, 112, 163, 121},
		{141, 102, 148, 96, 158, 102, 165, 96},
		{185, 130, 185, 168, 190, 177, 203, 181, 216, 177, 221, 168, 221, 130},
	} {
		for ; len(p) >= 4; p = p[2:] {
			c.stroke(4, 60, func(t float64) (x, y float64) { return p[0] + t*(p[2]-p[0]), p[1] + t*(p[3]-p[1]) })
		}
	}
	return c.png()
}

// Hand is the picture of nobody's signature, in blue.
func Hand() []byte {
	c := canvas{image.NewNRGBA(image.Rect(0, 0, 360, 160)), color.NRGBA{R: 20, G: 50, B: 170}}
	c.stroke(2.2, 3000, func(t float64) (x, y float64) {
		size := 12 + 60*math.Exp(-4*t)
		return 15 + 300*t + size*(0.5*math.Sin(40*t)-0.15*math.Cos(40*t)), 80 + size*math.Cos(40*t)
	})
	c.stroke(2, 500, func(t float64) (x, y float64) { return 40 + 315*t, 148 - 70*t + 30*t*t })
	return c.png()
}
