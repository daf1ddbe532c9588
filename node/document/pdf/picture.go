package pdf

import (
	"image"
	"image/color"
)

// Picture is an image with its opacity, compressed as a PDF holds it.
type Picture struct {
	image.Rectangle
	colours, opacity []byte
}

// PictureOf compresses an image, unless it is a Picture already.
func PictureOf(m image.Image) *Picture {
	if p, ok := m.(*Picture); ok {
		return p
	}
	colours, opacity := samplesOf(m)
	return &Picture{m.Bounds(), Deflate(Dict{}, colours).Raw, Deflate(Dict{}, opacity).Raw}
}

// AddTo adds the picture to an [Update] or a [Binder].
func (p *Picture) AddTo(file interface{ Add(Object) Ref }) Ref {
	add := func(space Name, samples []byte, mask Object) Ref {
		d := ImageDict(p.Dx(), p.Dy(), space, "FlateDecode")
		d["SMask"] = mask
		return file.Add(Stream{d, samples})
	}
	return add("DeviceRGB", p.colours, add("DeviceGray", p.opacity, nil))
}

// ImageDict describes an image with samples of 8 bits.
func ImageDict(width, height int, space, filter Name) Dict {
	return Dict{
		"Type": Name("XObject"), "Subtype": Name("Image"), "Width": width, "Height": height,
		"BitsPerComponent": 8, "ColorSpace": space, "Filter": filter,
	}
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
