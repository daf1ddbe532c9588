// Package qrcode turns a text into the modules of a QR code. It is pure.
//
// A text always gives the same modules: slips and letters are printed again, and compared by their hashes.
package qrcode

import (
	"fmt"

	"github.com/makiuchi-d/gozxing"
	"github.com/makiuchi-d/gozxing/qrcode/decoder"
	"github.com/makiuchi-d/gozxing/qrcode/encoder"
)

// mask is that of all released prints. The library would choose one for each text.
const mask = 0

// Code is a square of modules, without its quiet zone.
type Code struct {
	Size    int // modules on a side
	modules *encoder.ByteMatrix
}

// Encode writes a text with medium error correction. It fails for a text that is longer than a code can hold.
func Encode(text string) (*Code, error) {
	hints := map[gozxing.EncodeHintType]any{gozxing.EncodeHintType_QR_MASK_PATTERN: mask}
	code, err := encoder.Encoder_encode(text, decoder.ErrorCorrectionLevel_M, hints)
	if err != nil {
		return nil, fmt.Errorf("write a QR code of %d bytes: %w", len(text), err)
	}

	modules := code.GetMatrix()
	return &Code{modules.GetWidth(), modules}, nil
}

// Black tells the colour of a module. Both coordinates must be below Size.
func (c *Code) Black(x, y int) bool { return c.modules.Get(x, y) == 1 }
