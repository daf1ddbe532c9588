package printout

import (
	"bytes"
	"cmp"
	"fmt"
	"image"
	"image/png"
	"time"

	"github.com/signintech/gopdf"
	"rsc.io/qr"

	"motcua/directory"
)

// PDF writes a sheet for a paper. The text of its QR code is also the subject of the file, where programs find it.
// It fails if that text is longer than a code can hold.
func PDF(s Sheet, p Paper) (_ []byte, err error) {
	var code *qr.Code
	if s.QR != "" {
		if code, err = qr.Encode(s.QR, qr.M); err != nil {
			return nil, fmt.Errorf("print sheet: %w", err)
		}
	}
	l, pages := lay(s, code, p)
	if l.roll && len(pages) == 1 {
		l.height = max(pages[0].height+l.bottom, l.width) // a page wider than high would be turned by the driver
	}
	var w writer
	w.pdf.Start(gopdf.Config{PageSize: gopdf.Rect{W: l.width, H: l.height}})
	w.pdf.SetInfo(gopdf.PdfInfo{
		Title: clean(s.Title), Author: clean(s.Issuer), Subject: s.QR, Producer: "motcua",
		CreationDate: time.Unix(s.At, 0).In(directory.Zone),
	})
	for _, page := range pages {
		w.pdf.AddPage()
		for _, m := range page.marks {
			if err := w.draw(m); err != nil {
				return nil, fmt.Errorf("print sheet: %w", err)
			}
		}
	}
	return w.pdf.GetBytesPdfReturnErr()
}

// writer embeds each face when it is first used.
type writer struct {
	pdf      gopdf.GoPdf
	embedded [3]bool
}

func (w *writer) draw(m mark) error {
	if m.code != nil {
		var file bytes.Buffer
		err := (&png.Encoder{CompressionLevel: png.BestSpeed}).Encode(&file, picture(m.code))
		return cmp.Or(err, w.place(file.Bytes(), m))
	}
	if m.picture != nil {
		return w.place(m.picture.File, m)
	}
	if m.text == "" {
		w.pdf.RectFromUpperLeftWithStyle(m.x, m.y, m.w, m.h, "F")
		return nil
	}
	if !w.embedded[m.face] {
		if err := w.pdf.AddTTFFontFromFontContainer(m.face.name(), fonts()); err != nil {
			return err
		}
		w.embedded[m.face] = true
	}
	if err := w.pdf.SetFont(m.face.name(), "", m.size); err != nil {
		return err
	}
	if err := w.pdf.SetCharSpacing(m.pitch); err != nil {
		return err
	}
	return w.write(m)
}

func (w *writer) place(picture []byte, m mark) error {
	held, err := gopdf.ImageHolderByBytes(picture)
	if err != nil {
		return err
	}
	return w.pdf.ImageByHolder(held, m.x, m.y, &gopdf.Rect{W: m.w, H: m.h})
}

// picture is a QR code with six pixels to a module, which keeps it sharp in viewers that smooth pictures. Drawn as
// boxes it would be harder to read: viewers and printers round each box up to whole dots.
func picture(code *qr.Code) *image.Gray {
	const pixels = 6
	g := image.NewGray(image.Rect(0, 0, code.Size*pixels, code.Size*pixels))
	for y := range code.Size {
		rows := g.Pix[y*pixels*g.Stride:][:pixels*g.Stride]
		for x := range g.Stride {
			if !code.Black(x/pixels, y) {
				rows[x] = 255
			}
		}
		for at := g.Stride; at < len(rows); at += g.Stride {
			copy(rows[at:], rows[:g.Stride])
		}
	}
	return g
}
