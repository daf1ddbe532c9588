package scan

import (
	"bytes"
	"cmp"
	"image"
	"io"

	"golang.org/x/image/ccitt"

	"motcua/node/document/pdf"
)

// pdfImage reads an image of a PDF (ISO 32000-1, 8.9) in grey or RGB, packed as JPEG, fax or Flate.
func pdfImage(f *pdf.File, s pdf.Stream) (picture, error) {
	d := s.Dict
	r := raster{
		w: f.Int(d["Width"]), h: f.Int(d["Height"]), bits: f.Int(d["BitsPerComponent"]),
		colours: colourCount(f, d["ColorSpace"]), inverted: f.Int(at(f.Array(d["Decode"]), 0)) == 1,
	}
	if f.Resolve(d["ImageMask"]) == true {
		r.bits, r.colours = 1, 1
	}
	known := r.bits == 1 && r.colours == 1 || r.bits == 8 && (r.colours == 1 || r.colours == 3)
	if !known || d["SMask"] != nil || d["Mask"] != nil {
		return picture{}, ErrNotPicture
	}
	filters := f.List(d["Filter"])
	last := len(filters) - 1
	packing := f.Name(at(filters, last))
	if packing == "DCTDecode" || packing == "CCITTFaxDecode" {
		s.Dict = pdf.Dict{"Filter": filters[:last], "DecodeParms": d["DecodeParms"]}
	}
	data, err := f.Decode(s)
	p := picture{w: r.w, h: r.h, cost: float64(2*r.colours + 1)}
	switch {
	case err != nil || packing == "DCTDecode" && r.inverted:
		return p, cmp.Or(err, ErrNotPicture)
	case packing == "DCTDecode":
		return readJPEG(data)
	case packing == "CCITTFaxDecode":
		parameters := f.Dict(at(f.List(d["DecodeParms"]), last))
		p.decode = func(*Budget) (image.Image, error) { return r.fax(f, parameters, data) }
	default:
		p.decode = func(*Budget) (image.Image, error) { return r.image(data) }
	}
	return p, nil
}

func at(a pdf.Array, i int) pdf.Object {
	if i < 0 || i >= len(a) {
		return nil
	}
	return a[i]
}

// colourCount is the number of components of a colour space, 0 for one that is not read here.
func colourCount(f *pdf.File, space pdf.Object) int {
	switch parts := f.List(space); f.Name(at(parts, 0)) {
	case "DeviceGray", "CalGray":
		return 1
	case "DeviceRGB", "CalRGB":
		return 3
	case "ICCBased":
		return f.Int(f.Dict(at(parts, 1))["N"])
	}
	return 0
}

// raster is the form of unpacked samples.
type raster struct {
	w, h, bits, colours int
	inverted            bool
}

func (r raster) stride() int { return (r.w*r.bits*r.colours + 7) / 8 }

func (r raster) fax(f *pdf.File, parameters pdf.Dict, data []byte) (image.Image, error) {
	if f.Int(parameters["K"]) >= 0 || cmp.Or(f.Int(parameters["Columns"]), 1728) != r.w {
		return nil, ErrNotPicture
	}
	o := ccitt.Options{
		Align: f.Resolve(parameters["EncodedByteAlign"]) == true, Invert: f.Resolve(parameters["BlackIs1"]) == true,
	}
	b := make([]byte, r.stride()*r.h)
	rows := ccitt.NewReader(bytes.NewReader(data), ccitt.MSB, ccitt.Group4, r.w, r.h, &o)
	if _, err := io.ReadFull(rows, b); err != nil {
		return nil, err
	}
	return r.image(b)
}

func (r raster) image(b []byte) (image.Image, error) {
	if len(b) < r.stride()*r.h {
		return nil, ErrCutShort
	}
	var flip byte
	if r.inverted {
		flip = 0xff
	}
	if r.colours == 3 {
		m := image.NewRGBA(image.Rect(0, 0, r.w, r.h))
		for p := m.Pix; len(p) > 0; p, b = p[4:], b[3:] {
			p[0], p[1], p[2], p[3] = b[0]^flip, b[1]^flip, b[2]^flip, 0xff
		}
		return m, nil
	}
	m := image.NewGray(image.Rect(0, 0, r.w, r.h))
	for y := range r.h {
		from, to := b[y*r.stride():], m.Pix[y*r.w:][:r.w]
		for x := range to {
			if r.bits == 1 {
				to[x] = -(from[x/8] >> (7 - x%8) & 1) ^ flip
			} else {
				to[x] = from[x] ^ flip
			}
		}
	}
	return m, nil
}
