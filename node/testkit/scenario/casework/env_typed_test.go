package casework_test

import (
	"strings"
	"testing"

	"motcua/node/store/blob"
	"motcua/node/store/env"
)

func TestFileNames(t *testing.T) {
	for _, v := range []struct{ in, kind, want string }{
		{`C:\a\đơn.pdf`, blob.PDF, "đơn.pdf"}, {"../../etc/passwd", blob.PNG, "passwd.png"}, {"", blob.PDF, "file.pdf"},
		{"..", blob.ODT, "file.odt"}, {"a\x00b\".pdf", blob.PDF, "ab.pdf"}, {"a\n.pdf", "", "a.pdf"},
		{"virus.exe", blob.PDF, "virus.pdf"}, {"virus.pdf.exe", blob.PDF, "virus.pdf"},
		{"virus.exe. ", blob.PDF, "virus.pdf"},
		{"ảnh.JPEG", blob.JPEG, "ảnh.JPEG"}, {"ảnh.png", blob.JPEG, "ảnh.jpg"}, {"đơn.doc", blob.DOCX, "đơn.docx"},
		{"Công văn 12.2026", blob.PDF, "Công văn 12.2026.pdf"}, {".exe", blob.PDF, ".exe.pdf"},
		{"a.exe", "x/later", "a.exe"},
		{"đơn\u202efdp.exe", blob.PDF, "đơnfdp.pdf"}, {"a\u2066b\u2069\u200b\ufeff.pdf", blob.PDF, "ab.pdf"},
	} {
		if got := env.FileName(v.in, v.kind); got != v.want {
			t.Errorf("%q of %s: %q, want %q", v.in, v.kind, got, v.want)
		}
	}
	for _, end := range []string{".pdf", ".exe", ""} {
		if n := env.FileName(strings.Repeat("ạ", 300)+end, blob.PDF); len(n) > 200 ||
			!strings.HasSuffix(n, ".pdf") {
			t.Error(n)
		}
	}
}
