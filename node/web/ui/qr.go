package ui

import (
	"fmt"
	"strings"

	"motcua/node/document/qrcode"
)

// quiet is the width of the quiet zone in modules (ISO/IEC 18004).
const quiet = 4

// NewQR draws text as a QR code with medium error correction. It fails for text longer than a code can hold.
func NewQR(s string) (QR, error) {
	code, err := qrcode.Encode(s)
	if err != nil {
		return QR{}, fmt.Errorf("draw QR code: %w", err)
	}
	var b strings.Builder
	for y := range code.Size {
		fmt.Fprintf(&b, "M%d %d.5", quiet, y+quiet) // strokes one module wide take far fewer bytes than boxes
		for x, pen := 0, 0; x < code.Size; x++ {
			run := 0
			for x+run < code.Size && code.Black(x+run, y) {
				run++
			}
			if run > 0 {
				fmt.Fprintf(&b, "m%d 0h%d", x-pen, run)
				x += run
				pen = x
			}
		}
	}
	return QR{code.Size + 2*quiet, b.String()}, nil
}

// LabelledQR is a code with the words by which a screen reader announces it.
type LabelledQR struct {
	QR
	Label string
}

// Labelled says what the code is for. The template "qr" draws no code without that.
func (q QR) Labelled(label string) LabelledQR { return LabelledQR{q, label} }
