package signedqr

import (
	"errors"
	"image"
	"image/draw"
	"iter"

	"motcua/node/document/scan"
)

// checkPhoto checks the stamp in a JPEG or PNG file.
func (k Keys) checkPhoto(budget *scan.Budget, b []byte) (Report, error) {
	var picture image.Image
	doc, err := budget.Open(b)
	if err == nil {
		picture, err = doc.Pixels(0)
	}
	switch {
	case errors.Is(err, scan.ErrTooLarge):
		return Report{}, ErrTooLarge
	case err != nil:
		return Report{}, ErrUnreadable
	}
	s, err := inPicture(budget, picture)
	if err != nil {
		return Report{}, err
	}
	return k.Check(s), nil
}

// checkPages checks the first stamp in the pictures of a PDF. A scan counts as a photo, any other page as resaved.
func (k Keys) checkPages(budget *scan.Budget, b []byte) (Report, error) {
	doc, err := budget.Open(b)
	if err != nil {
		return Report{}, ErrNone
	}
	why, pixels := ErrNone, 0
	for picture, wholePage := range pictures(doc) {
		s, err := inPicture(budget, picture)
		switch {
		case err == nil && wholePage:
			return k.Check(s), nil
		case err == nil:
			return k.CheckPDF(s, b), nil
		case !errors.Is(err, ErrNone) && !errors.Is(err, ErrUnreadable):
			return Report{}, err
		}
		if why, pixels = err, pixels+area(picture); pixels > maxPixels {
			break
		}
	}
	return Report{}, why
}

// pictures are those of the first pages of a PDF, and whether each is all that its page shows.
func pictures(doc *scan.Document) iter.Seq2[image.Image, bool] {
	return func(yield func(image.Image, bool) bool) {
		for page := range min(doc.Pages(), maxPages) {
			if picture, err := doc.Pixels(page); err == nil {
				if !yield(picture, true) {
					return
				}
				continue
			}
			for part := range doc.Parts(page) {
				if !yield(withMargin(part), false) {
					return
				}
			}
		}
	}
}

func area(picture image.Image) int { return picture.Bounds().Dx() * picture.Bounds().Dy() }

// withMargin gives a bare QR code the white around it that the reader needs.
func withMargin(picture image.Image) *image.Gray {
	const margin = 30 // pixels
	out := image.NewGray(image.Rectangle{Max: picture.Bounds().Inset(-margin).Size()})
	for i := range out.Pix {
		out.Pix[i] = 0xff
	}
	draw.Draw(out, out.Rect.Inset(margin), grey(picture), image.Point{}, draw.Src)
	return out
}
