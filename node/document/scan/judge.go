package scan

import (
	"bytes"
	"errors"

	"motcua/node/document/pdf"
)

// Judge tells why nobody can open a picture or a PDF: [ErrCutShort], [ErrUnreadable] or [ErrLocked]. A picture beyond
// the bounds is [ErrTooLarge]. A PDF is refused only for a reason that is sure: see [pdf.Inspect].
func (b *Budget) Judge(file []byte) error {
	if !isPicture(file) && pdf.Is(file) {
		return b.judgePDF(file)
	}
	d, err := b.Open(file)
	for page := 0; err == nil && page < d.Pages(); page++ {
		_, _, err = d.decode(page, 1)
	}
	if errors.Is(err, ErrNotPicture) {
		return nil
	}
	return err
}

func (b *Budget) judgePDF(file []byte) error {
	_, err := pdf.Inspect(file)
	switch {
	case errors.Is(err, pdf.ErrNoObjects): // nothing in it shows what is missing
		return nil
	case err == nil && bytes.Contains(file, []byte("/Encrypt")):
		_, _, err = pdf.View(file, b.PDFMeter(file))
	}
	return refusalOf(err)
}

// refusalOf is the reason for which nobody can open a PDF. It is nil where only this program cannot.
func refusalOf(err error) error {
	switch {
	case errors.Is(err, pdf.ErrCutShort):
		return ErrCutShort
	case errors.Is(err, pdf.ErrLocked):
		return ErrLocked
	case errors.Is(err, pdf.ErrNoPages), errors.Is(err, pdf.ErrNoObjects):
		return ErrUnreadable
	}
	return nil
}
