//go:build e2e

package docx

import (
	"bytes"
	"errors"
	"os"
	"testing"

	"motcua/node/testkit/printtest"
)

func TestFieldsAreFilledAndAllTextIsPrinted(t *testing.T) {
	for want, runs := range shown {
		b, err := printed(packed(t, "<w:p>"+runs+"</w:p>"))
		if err != nil {
			t.Fatal(want, err)
		}
		if got := printtest.Pages(t, b); len(got) != 1 || got[0] != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestAFileOfLibreOffice(t *testing.T) {
	file, err := os.ReadFile("testdata/libreoffice.docx")
	b, errFirst := printed(file)
	again, errAgain := printed(file)
	if err = errors.Join(err, errFirst, errAgain); err != nil || !bytes.Equal(b, again) {
		t.Fatal("not printed the same twice:", err)
	}
	printtest.Save(t, "libreoffice.pdf", b)
	pages := printtest.Says(t, b, "XÃ DIÊN AN", "Cấp cho Ánh <&> thửa",
		"1. Đất ở a. nông thôn b. đô thị 2. Đất vườn", "tờ 4")
	if len(pages) != 2 {
		t.Errorf("pages: %q", pages)
	}
}
