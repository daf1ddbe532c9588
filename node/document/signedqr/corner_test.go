//go:build e2e

package signedqr

import (
	"testing"

	"motcua/node/document/layout"
	"motcua/node/testkit/printtest"
)

func TestAStampWithAFalseCornerIsRead(t *testing.T) {
	const code = "MOTCUA1**GIAY HEN**H32.1-261125-0001****202611251600****QFG2OZ3VT4L72EM4H6IHEGANDN7RAAJL*Q" +
		"SDQHENU*IIMTVJODLWFX43GI4DENH3F3OKNUGQVQJ7UZQAXX5UBV277SLZRMTG5IKVF546LOIBUJC5IWVDCYH3ZYHQ" +
		"26CL7RZKFLBUOEHS6NDVA"
	pdf, err := layout.PDF(layout.Sheet{Title: "Giấy hẹn", QR: code}, layout.A4)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := (Keys{}).Examine(printtest.Photo(t, printtest.Picture(t, pdf, false))); err != nil {
		t.Error(err)
	}
}
