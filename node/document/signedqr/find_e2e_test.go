//go:build e2e

package signedqr

import (
	"bytes"
	"image/png"
	"testing"

	"motcua/node/document/layout"
	"motcua/node/testkit/printtest"
	"motcua/node/testkit/scantest"
)

func TestAStampIsFoundInThePDFsOfOtherPrograms(t *testing.T) {
	key, e, s := fixture()
	file := must(Seal(key, s, layout.A4))
	page := printtest.Picture(t, file, false)
	for i, v := range page.Pix {
		page.Pix[i] = v >> 7 * 0xff
	}
	var blackAndWhite bytes.Buffer
	png.Encode(&blackAndWhite, page)
	for name, c := range map[string]struct {
		file []byte
		want Verdict
	}{
		"scanned in black and white": {scantest.PDF(blackAndWhite.Bytes()), Genuine},
		"scanned with its back up":   {scantest.PDF(scantest.Written(""), printtest.Photo(t, page)), Genuine},
		"printed to a file":          {[]byte(printtest.Run(t, file, "pdftocairo", "-pdf", "-", "-")), Resaved},
	} {
		if r, err := KeysOf(e).Examine(c.file); r.Verdict != c.want {
			t.Errorf("%s: %q, %v, want %q", name, r.Verdict, err, c.want)
		}
	}
}
