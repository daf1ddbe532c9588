package layout

import (
	"cmp"
	"fmt"
	"maps"

	"motcua/node/document/pdf"
	"motcua/node/document/qrcode"
)

// This file draws a QR code on a page of a PDF. The bytes of the file stay as they are: the code is added behind them.

// The measures beside a code, in points.
const (
	CodeQuiet    = 2 * mm // is kept free around it
	CaptionWidth = 26 * mm
	CaptionSize  = 8
)

// OpenPage opens a file at a page, counted from 0.
func OpenPage(file []byte, n int) (*pdf.File, pdf.Page, error) {
	f, err := pdf.Open(file)
	if err != nil {
		return nil, pdf.Page{}, err
	}
	pages, err := f.Pages()
	if err != nil || n >= len(pages) {
		return nil, pdf.Page{}, cmp.Or(err, pdf.ErrMalformed)
	}
	return f, pages[n], nil
}

// DrawCode draws the code of a text into a square of a page, and a caption to its right, in a further revision of a
// file.
func DrawCode(file []byte, pageNumber int, square pdf.Rect, text, mark string) ([]byte, error) {
	code, err := qrcode.Encode(text)
	if err != nil {
		return nil, err
	}
	f, page, err := OpenPage(file, pageNumber)
	if err != nil {
		return nil, err
	}
	u, err := f.Update()
	if err != nil {
		return nil, err
	}
	caption, err := captionOf(u, mark, square.H)
	if err != nil {
		return nil, err
	}
	resources := pdf.Dict{}
	maps.Copy(resources, f.Dict(page.Dict["Resources"]))
	objects := pdf.Dict{"Caption": u.Add(caption)}
	maps.Copy(objects, f.Dict(resources["XObject"]))
	resources["XObject"] = objects

	contents := pdf.Array{u.Add(pdf.Deflate(pdf.Dict{}, []byte("q\n")))}
	contents = append(contents, f.List(page.Dict["Contents"])...)
	edited := u.Edit(page.Ref)
	edited["Resources"] = resources
	edited["Contents"] = append(contents, u.Add(pdf.Deflate(pdf.Dict{}, drawCode(code, square))))
	return u.Bytes(), nil
}

func captionOf(u *pdf.Update, mark string, height float64) (pdf.Stream, error) {
	spans := []Span{{Text: mark, Size: CaptionSize}}
	parts := []Part{{Spans: spans, Size: CaptionSize}}
	file, err := Document{Width: CaptionWidth, Height: height, Parts: parts}.PDF()
	if err != nil {
		return pdf.Stream{}, err
	}
	f, err := pdf.Open(file)
	if err != nil {
		return pdf.Stream{}, err
	}
	return u.FormOf(f)
}

// drawCode first restores the graphics state from before the page's own content.
func drawCode(code *qrcode.Code, r pdf.Rect) []byte {
	unit := r.W / float64(code.Size)
	b := fmt.Appendf(nil, "\nQ q 1 0 0 1 %.2f %.2f cm /Caption Do Q\n", r.X+r.W+CodeQuiet, r.Y)
	b = fmt.Appendf(b, "q %.4f 0 0 %.4f %.2f %.2f cm 0 g\n", unit, -unit, r.X, r.Y+r.H)
	for y := range code.Size {
		for x := range code.Size {
			if code.Black(x, y) {
				b = fmt.Appendf(b, "%d %d 1 1 re\n", x, y)
			}
		}
	}
	return append(b, "f Q\n"...)
}
