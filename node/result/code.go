package result

import (
	"image"

	"motcua/node/document/layout"
	"motcua/node/document/pades"
	"motcua/node/document/pdf"
	"motcua/node/document/qrcode"
	"motcua/node/document/signedqr"
)

// The QR code of a draft stands left of its signature, below the recipients. Only a draft without that room gets
// a further page.
const (
	codeLeft     = 32 * mm
	codeSide     = 28 * mm
	codeQuiet    = layout.CodeQuiet
	captionWidth = layout.CaptionWidth
	captionSize  = layout.CaptionSize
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
	f, page, err := layout.OpenPage(file, at.page)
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

// withCode draws the code and its caption in a further revision of a draft.
func (is *Issuer) withCode(draft []byte, room codeRoom, c signedqr.Claim) ([]byte, error) {
	signed, err := signedqr.Sign(is.Key(), c)
	if err != nil {
		return nil, err
	}
	return layout.DrawCode(draft, room.at.page, room.square, signed, c.Mark())
}

// codeEntries show the code and its caption with a signature, in a file that is signed already.
func (is *Issuer) codeEntries(c signedqr.Claim, r pdf.Rect) ([]pades.Entry, error) {
	const pixels = 6 // of a module
	signed, err := signedqr.Sign(is.Key(), c)
	if err != nil {
		return nil, err
	}
	code, err := qrcode.Encode(signed)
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
