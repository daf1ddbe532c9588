package scan

import (
	"fmt"
	"image"

	"motcua/node/document/pdf"
)

// a4Inches is the long side of A4. A picture that does not say its size is given this one.
const a4Inches = 297 / 25.4

// Bind adds a page to a PDF, upright and then turned clockwise by quarters, in the size of the paper. PDF pages, JPEGs
// and black-and-white pictures keep every pixel; other pictures become JPEGs with as many pixels.
func (d *Document) Bind(b *pdf.Binder, page, turns int) error {
	if d.OnlyWhole() {
		return ErrOnlyWhole
	}
	if d.IsPDF() {
		if err := b.CopyPage(d.pdf, d.pdfPages[page], 90*turns); err != nil {
			return fmt.Errorf("%w: %w", ErrUnreadable, err)
		}
		return nil
	}
	p := d.pictures[page]
	s, err := p.stream(d.budget)
	if err != nil {
		return err
	}
	if p.dpiX == 0 {
		p.dpiX = float64(max(p.w, p.h)) / a4Inches
		p.dpiY = p.dpiX
	}
	w, h := float64(p.w)/p.dpiX*pointsPerInch, float64(p.h)/p.dpiY*pointsPerInch
	content := fmt.Appendf(nil, "%.2f 0 0 %.2f 0 0 cm ", w, h)
	if p.pose.mirrored {
		content = append(content, "-1 0 0 1 1 0 cm "...)
	}
	b.AddPage(pdf.Dict{
		"MediaBox": pdf.Rect{W: w, H: h}, "Rotate": 90 * p.pose.turned(turns).turns,
		"Resources": pdf.Dict{"XObject": pdf.Dict{"Scan": b.Add(s)}},
		"Contents":  b.Add(pdf.Stream{Raw: fmt.Appendf(nil, "q %s/Scan Do Q", content)}),
	})
	return nil
}

func (p picture) stream(budget *Budget) (pdf.Stream, error) {
	d := pdf.ImageDict(p.w, p.h, p.colours, "DCTDecode")
	if p.jpeg != nil {
		return pdf.Stream{Dict: d, Raw: p.jpeg}, nil
	}
	m, err := p.pixels(budget)
	if err != nil {
		return pdf.Stream{}, err
	}
	d["ColorSpace"] = pdf.Name("DeviceGray")
	if grey, ok := m.(*image.Gray); !ok {
		m, d["ColorSpace"] = opaque(m), pdf.Name("DeviceRGB")
	} else if bits := blackAndWhite(grey); bits != nil {
		d["BitsPerComponent"] = 1
		return pdf.Deflate(d, bits), nil
	}
	return pdf.Stream{Dict: d, Raw: encode(m, keptQuality)}, nil
}

// blackAndWhite packs eight pixels into a byte. It returns nil if any is grey.
func blackAndWhite(m *image.Gray) []byte {
	stride := (m.Rect.Dx() + 7) / 8
	out := make([]byte, stride*m.Rect.Dy())
	for y := range m.Rect.Dy() {
		for x, v := range m.Pix[y*m.Stride:][:m.Rect.Dx()] {
			if v != 0 && v != 0xff {
				return nil
			}
			out[y*stride+x/8] |= v & (0x80 >> (x % 8))
		}
	}
	return out
}
