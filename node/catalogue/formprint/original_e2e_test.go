//go:build e2e

package formprint_test

import (
	"testing"

	"motcua/node/testkit/printtest"
)

func TestThePDFIsTheOriginalOrSaysWhyNot(t *testing.T) {
	f, unfit := tied(""), tied("<altChunk/>")
	f.Answers = []byte(`{"name":"Ánh 中"}`)
	printtest.Says(t, must(f.PDF()), "Ten: Ánh [U+4E2D]")
	f.File = nil
	printtest.Says(t, must(f.PDF()), "chưa nhận được tệp mẫu", "Tên: Ánh")
	unfit.Answers = f.Answers
	printtest.Says(t, must(unfit.PDF()), "không tạo được bản PDF", "Tên: Ánh")
	if _, err := unfit.DOCX(); err != nil {
		t.Errorf("a file that cannot be laid out gives no DOCX: %v", err)
	}
}
