package layout

import (
	"bytes"
	"image"
	"image/color"
	_ "image/jpeg" // for its head
	"image/png"

	"motcua/node/document/pdf"
	"motcua/node/document/qrcode"
)

// embed adds the picture to a PDF. A JPEG and an opaque PNG in colour go in as they are compressed.
func (p *Picture) embed(b *pdf.Binder) (pdf.Ref, error) {
	head, format, err := image.DecodeConfig(bytes.NewReader(p.File))
	if err != nil {
		return pdf.Ref{}, err
	}
	if format == "jpeg" {
		return b.Add(pdf.Stream{Dict: jpegDict(head), Raw: p.File}), nil
	}
	if head.ColorModel == color.RGBAModel && pngChunks(p.File, "tRNS") == nil {
		d := pdf.ImageDict(head.Width, head.Height, "DeviceRGB", "FlateDecode")
		d["DecodeParms"] = pdf.Dict{"Predictor": 15, "Colors": 3, "Columns": head.Width}
		return b.Add(pdf.Stream{Dict: d, Raw: pngChunks(p.File, "IDAT")}), nil
	}
	m, err := png.Decode(bytes.NewReader(p.File))
	if err != nil {
		return pdf.Ref{}, err
	}
	return pdf.PictureOf(m).AddTo(b), nil
}

func jpegDict(head image.Config) pdf.Dict {
	d := pdf.ImageDict(head.Width, head.Height, "DeviceRGB", "DCTDecode")
	switch head.ColorModel {
	case color.GrayModel:
		d["ColorSpace"] = pdf.Name("DeviceGray")
	case color.CMYKModel: // such files hold their inks inverted
		d["ColorSpace"], d["Decode"] = pdf.Name("DeviceCMYK"), pdf.Array{1, 0, 1, 0, 1, 0, 1, 0}
	}
	return d
}

// pngChunks joins the data of the chunks of a kind. A chunk is its length, its kind, its data and a checksum.
func pngChunks(file []byte, kind string) (data []byte) {
	const signature, frame = 8, 12
	for rest := file[signature:]; len(rest) >= frame; {
		n := min(be.Uint32(rest), uint32(len(rest)-frame))
		if string(rest[4:8]) == kind {
			data = append(data, rest[8:][:n]...)
		}
		rest = rest[frame+n:]
	}
	return data
}

// codeImage is a QR code with six pixels to a module, which keeps it sharp in viewers that smooth pictures. Drawn as
// boxes it would be harder to read: viewers and printers round each box up to whole dots.
func codeImage(code *qrcode.Code) pdf.Stream {
	const pixels = 6
	side := code.Size * pixels
	row := make([]byte, (side+7)/8)
	samples := make([]byte, 0, side*len(row))
	for y := range code.Size {
		clear(row)
		for x := range side {
			if !code.Black(x/pixels, y) {
				row[x/8] |= 0x80 >> (x % 8)
			}
		}
		for range pixels {
			samples = append(samples, row...)
		}
	}
	d := pdf.ImageDict(side, side, "DeviceGray", "FlateDecode")
	d["BitsPerComponent"] = 1
	return pdf.Deflate(d, samples)
}
