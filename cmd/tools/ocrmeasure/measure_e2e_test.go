//go:build e2e && unix

package main

import (
	"errors"
	"image"
	"math/rand/v2"
	"testing"

	"motcua/crypto/testenv"
	"motcua/node/document/ocr"
	"motcua/node/document/ocr/extract"
	"motcua/node/testkit/scantest"
)

func TestTesseractReadsAPhotoAndAPageOnItsSide(t *testing.T) {
	testenv.Need(t, "tesseract")
	tesseract, err := ocr.Find(t.Context())
	if err != nil {
		t.Fatal(err, ": install tesseract-ocr-vie")
	}
	paper := certificates(2, 1)[1]
	page, err := decode(paper.picture)
	if err != nil {
		t.Fatal(err)
	}
	const sideways = 6 // in Exif
	for name, file := range map[string][]byte{
		"photo": photograph(page, rand.New(rand.NewPCG(1, 1))), "on its side": scantest.JPEG(page, sideways),
	} {
		r, _, err := (&timedEngine{Engine: tesseract}).read(t.Context(), file)
		if err != nil || len(r.Pieces) != len(r.Summary.Facts) {
			t.Fatal(name, err)
		}
		for i, c := range columns() {
			if got := r.Summary.Value(c.field); got != paper.labels[i] {
				t.Fatalf("%s: %s is %q, want %q", name, c.name, got, paper.labels[i])
			}
		}
		number := r.Summary.Find(extract.Number)
		if piece, err := decode(r.Pieces[number]); err != nil || piece.Rect.Size().In(image.Rect(0, 0, 200, 200)) {
			t.Errorf("%s: the piece of the number is no line: %v", name, err)
		}
	}
}

func TestAMachineWithoutTesseractOrVietnamese(t *testing.T) {
	testenv.Need(t, "tesseract")
	t.Setenv("TESSDATA_PREFIX", t.TempDir())
	if _, err := ocr.Find(t.Context()); !errors.Is(err, ocr.ErrNoLanguage) {
		t.Errorf("without languages: %v", err)
	}
	t.Setenv("PATH", t.TempDir())
	if _, err := ocr.Find(t.Context()); !errors.Is(err, ocr.ErrNoProgram) {
		t.Errorf("without the program: %v", err)
	}
}
