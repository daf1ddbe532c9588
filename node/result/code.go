package result

import (
	"fmt"
	"image"
	"maps"

	"motcua/node/internal/base/qrcode"
	"motcua/node/pades"
	"motcua/node/pdf"
	"motcua/node/printout"
	"motcua/node/stamp"
)

// The QR code of a draft stands left of its signature, below the recipients. Only a draft without that room gets
// a further page.
const (
	codeLeft     = 32 * mm
	codeSide     = 28 * mm
	codeQuiet    = 2 * mm // is kept free around it
	captionWidth = 26 * mm
	captionSize  = 8
	leastMargin  = 7 * mm // printers reach no further
)

// codeRoom is the place of the signature, and the square of the code on its page.
type codeRoom struct {
	at     place
	square pdf.Rect
}

// roomInDraft is [findRoom] for a draft that may be changed: nobody has signed it.
func roomInDraft(draft []byte, signatory string) (codeRoom, bool) {
	if draft == nil || pades.LooksSigned(draft) {
		return codeRoom{}, false
	}
	return findRoom(draft, signatory)
}

// findRoom is false for a file that cannot be read, and for a page with pictures: their places are not known.
func findRoom(file []byte, signatory string) (room codeRoom, found bool) {
	at, err := findPlace(file, signatory)
	if err != nil || at.gap == 0 || at.seal(nil, nil).X < codeLeft+codeSide+captionWidth {
		return room, false
	}
	f, page, err := openPage(file, at.page)
	if err != nil || len(f.Dict(f.Dict(page.Dict["Resources"])["XObject"])) > 0 {
		return room, false
	}
	letters, err := f.Letters(page)
	if box := f.Rect(page.Dict["MediaBox"]); err != nil || box.X != 0 || box.Y != 0 {
		return room, false
	}
	top := at.y + at.gap/2
	for _, r := range runsOf(letters) { // from the top down
		beside := r.X > codeLeft+codeSide+captionWidth+codeQuiet
		if !beside && r.Y+r.Size > top-codeSide-codeQuiet {
			top = min(top, r.Y-r.Size/4-codeQuiet)
		}
	}
	square := pdf.Rect{X: codeLeft, Y: top - codeSide, W: codeSide, H: codeSide}
	return codeRoom{at, square}, square.Y >= leastMargin
}

func openPage(file []byte, n int) (*pdf.File, pdf.Page, error) {
	f, err := pdf.Open(file)
	if err != nil {
		return nil, pdf.Page{}, err
	}
	pages, err := f.Pages()
	if err != nil {
		return nil, pdf.Page{}, err
	}
	return f, pages[n], nil
}

func (is *Issuer) encode(c stamp.Claim) (*qrcode.Code, error) {
	signed, err := stamp.Sign(is.Key(), c)
	if err != nil {
		return nil, err
	}
	return qrcode.Encode(signed)
}

// withCode draws the code and its caption in a further revision of a draft.
func (is *Issuer) withCode(draft []byte, room codeRoom, c stamp.Claim) ([]byte, error) {
	code, err := is.encode(c)
	if err != nil {
		return nil, err
	}
	f, page, err := openPage(draft, room.at.page)
	if err != nil {
		return nil, err
	}
	u, err := f.Update()
	if err != nil {
		return nil, err
	}
	caption, err := captionOf(u, c.Mark())
	if err != nil {
		return nil, err
	}
	resources := pdf.Dict{}
	maps.Copy(resources, f.Dict(page.Dict["Resources"]))
	resources["XObject"] = pdf.Dict{"Caption": u.Add(caption)}
	contents := pdf.Array{u.Add(pdf.Deflate(pdf.Dict{}, []byte("q\n")))}
	contents = append(contents, f.List(page.Dict["Contents"])...)
	edited := u.Edit(page.Ref)
	edited["Resources"] = resources
	edited["Contents"] = append(contents, u.Add(pdf.Deflate(pdf.Dict{}, drawCode(code, room.square))))
	return u.Bytes(), nil
}

func captionOf(u *pdf.Update, mark string) (pdf.Stream, error) {
	spans := []printout.Span{{Text: mark, Look: printout.Look{Size: captionSize}}}
	parts := []printout.Part{{Paragraph: printout.Paragraph{Spans: spans, Size: captionSize}}}
	file, err := printout.Document{Width: captionWidth, Height: codeSide, Parts: parts}.PDF()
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
	b := fmt.Appendf(nil, "\nQ q 1 0 0 1 %.2f %.2f cm /Caption Do Q\n", r.X+r.W+codeQuiet, r.Y)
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

// codeEntries show the code and its caption with a signature, in a file that is signed already.
func (is *Issuer) codeEntries(c stamp.Claim, r pdf.Rect) ([]pades.Entry, error) {
	const pixels = 6 // of a module
	code, err := is.encode(c)
	if err != nil {
		return nil, err
	}
	g := image.NewGray(image.Rect(0, 0, code.Size*pixels, code.Size*pixels))
	for i := range g.Pix {
		if !code.Black(i%g.Stride/pixels, i/g.Stride/pixels) {
			g.Pix[i] = 255
		}
	}
	caption := pades.TextEntry(r.X+r.W+codeQuiet, r.Y+r.H-captionSize, captionSize, 1, c.Mark())
	return []pades.Entry{{Rect: r, Picture: g}, caption}, nil
}
