package pades

import (
	"crypto/sha256"
	"image"
	"image/color"
	"sync"

	lru "github.com/hashicorp/golang-lru/v2"

	"motcua/node/pdf"
)

func addPicture(u *pdf.Update, m image.Image) pdf.Ref {
	r := m.Bounds()
	add := func(space pdf.Name, samples []byte, mask pdf.Object) pdf.Ref {
		return u.Add(pdf.Stream{Raw: deflated(samples), Dict: pdf.Dict{
			"Type": pdf.Name("XObject"), "Subtype": pdf.Name("Image"), "Width": r.Dx(), "Height": r.Dy(),
			"BitsPerComponent": 8, "ColorSpace": space, "SMask": mask, "Filter": pdf.Name("FlateDecode"),
		}})
	}
	colours, opacity := samplesOf(m)
	return add("DeviceRGB", colours, add("DeviceGray", opacity, nil))
}

func samplesOf(m image.Image) (colours, opacity []byte) {
	at := func(x, y int) color.NRGBA { return color.NRGBAModel.Convert(m.At(x, y)).(color.NRGBA) }
	if plain, ok := m.(*image.NRGBA); ok {
		at = plain.NRGBAAt // it allocates nothing
	}
	r := m.Bounds()
	colours, opacity = make([]byte, 0, 3*r.Dx()*r.Dy()), make([]byte, 0, r.Dx()*r.Dy())
	for y := r.Min.Y; y < r.Max.Y; y++ {
		for x := r.Min.X; x < r.Max.X; x++ {
			c := at(x, y)
			if c.A == 0 { // viewers that scale colour and opacity apart would draw dark edges
				c = color.NRGBA{R: 255, G: 255, B: 255}
			}
			colours, opacity = append(colours, c.R, c.G, c.B), append(opacity, c.A)
		}
	}
	return colours, opacity
}

// packed are the last samples that were deflated, by their digest: every result bears the same seal and hand.
var packed = sync.OnceValue(func() *lru.Cache[[sha256.Size]byte, []byte] {
	c, _ := lru.New[[sha256.Size]byte, []byte](8) // the size is positive
	return c
})

func deflated(samples []byte) []byte {
	name := sha256.Sum256(samples)
	b, ok := packed().Get(name)
	if !ok {
		b = pdf.Deflate(pdf.Dict{}, samples).Raw
		packed().Add(name, b)
	}
	return b
}
