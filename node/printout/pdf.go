package printout

import (
	"fmt"
	"image"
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
		return w.pdf.ImageFrom(picture(m.code), m.x, m.y, &gopdf.Rect{W: m.w, H: m.h})
	}
	if m.picture != nil {
		held, err := gopdf.ImageHolderByBytes(m.picture.File)
		if err != nil {
			return err
		}
		return w.pdf.ImageByHolder(held, m.x, m.y, &gopdf.Rect{W: m.w, H: m.h})
	}
	if m.text == "" {
		w.pdf.RectFromUpperLeftWithStyle(m.x, m.y, m.w, m.h, "F")
		return nil
	}
	if !w.embedded[m.face] {
		if err := w.pdf.AddTTFFontData(m.face.name(), m.face.file()); err != nil {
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

// picture is a QR code with six pixels to a module, which keeps it sharp in viewers that smooth pictures. Drawn as
// boxes it would be harder to read: viewers and printers round each box up to whole dots.
func picture(code *qr.Code) *image.Gray {
	const pixels = 6
	g := image.NewGray(image.Rect(0, 0, code.Size*pixels, code.Size*pixels))
	for i := range g.Pix {
		if !code.Black(i%g.Stride/pixels, i/g.Stride/pixels) {
			g.Pix[i] = 255
		}
	}
	return g
}
