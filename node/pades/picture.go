package pades

import (
	"image"
	"image/color"

	"motcua/node/pdf"
)

// packed is a picture as a PDF holds it.
type packed struct {
	image.Rectangle
	colours, opacity []byte
}

// Pack compresses a picture once, for many signatures. Only this package can draw the result; others see its bounds.
func Pack(m image.Image) image.Image { return pack(m) }

func pack(m image.Image) *packed {
	if p, ok := m.(*packed); ok {
		return p
	}
	colours, opacity := samplesOf(m)
	return &packed{m.Bounds(), pdf.Deflate(pdf.Dict{}, colours).Raw, pdf.Deflate(pdf.Dict{}, opacity).Raw}
}

func addPicture(u *pdf.Update, m image.Image) pdf.Ref {
	p := pack(m)
	add := func(space pdf.Name, samples []byte, mask pdf.Object) pdf.Ref {
		return u.Add(pdf.Stream{Raw: samples, Dict: pdf.Dict{
			"Type": pdf.Name("XObject"), "Subtype": pdf.Name("Image"), "Width": p.Dx(), "Height": p.Dy(),
			"BitsPerComponent": 8, "ColorSpace": space, "SMask": mask, "Filter": pdf.Name("FlateDecode"),
		}})
	}
	return add("DeviceRGB", p.colours, add("DeviceGray", p.opacity, nil))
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
