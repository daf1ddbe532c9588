// Package ocr does optical character recognition of printed Vietnamese, with the Tesseract that is installed on the
// machine. It evens the light of a page, levels its lines, finds its upright side and has it read. Then it has the
// numbers, dates and names read again at other scales, so that package extract can compare the readings.
//
// Tesseract runs with one thread and the lowest priority, within a time limit and a bound on its output. Its arguments
// are constants, no shell is used, and nothing is written to disk.
package ocr

import (
	"bytes"
	"context"
	"image"
	"image/jpeg"
	"slices"

	"motcua/node/document/ocr/extract"
)

// Side is the longest side that the picture of a page need have, in pixels.
const Side = 4700

// Result is a page that was read.
type Result struct {
	Page    extract.Page
	Summary extract.Summary
	Pieces  [][]byte // for each fact of the summary, a JPEG of the place where it stands
}

// Read reads a page. A page without legible print gives a result without words.
func Read(ctx context.Context, e Engine, picture *image.Gray) (Result, error) {
	m, words, err := readUpright(ctx, e, evenLight(picture))
	if err != nil || extract.Legible(words) < fewWords {
		return Result{}, err
	}
	r := Result{Page: extract.Page{Width: m.Rect.Dx(), Height: m.Rect.Dy(), Words: words}}
	if r.Page.Again, err = readAgain(ctx, e, m, extract.Doubts(r.Page)); err != nil {
		return Result{}, err
	}
	r.Summary = extract.Read(r.Page)
	for _, f := range r.Summary.Facts {
		r.Pieces = append(r.Pieces, piece(m, f.Box))
	}
	return r, nil
}

// fewWords are as many legible words as handwriting, or print that lies on its side, gives by chance.
const fewWords = 4

// upright counts the legible words that are wider than high. Tesseract also reads lines that run down a page.
func upright(words []extract.Word) int {
	stands := func(w extract.Word) bool { return w.Box.Width() <= w.Box.Height() }
	return extract.Legible(slices.DeleteFunc(slices.Clone(words), stands))
}

// readUpright reads a page as it lies. If little of that is legible, it tries a part of the page turned in each way.
func readUpright(ctx context.Context, e Engine, even *image.Gray) (*image.Gray, []extract.Word, error) {
	m := straighten(even)
	if len(inkOf(m)) < 100 {
		return m, nil, nil
	}
	words, err := e.Recognise(ctx, m, wholePage)
	if n := upright(words); err != nil || n >= fewWords && 5*n >= len(words) {
		return m, words, err
	}
	for _, turns := range []int{1, 3, 2} {
		turned := straighten(turn(even, turns))
		y := int(middleRow(inkOf(turned)))
		band := turned.SubImage(image.Rect(0, y-200, turned.Rect.Dx(), y+200)).(*image.Gray)
		some, err := e.Recognise(ctx, band, lines)
		if n := extract.Legible(some); err != nil || n >= fewWords && 3*n >= len(some) {
			if err == nil {
				words, err = e.Recognise(ctx, turned, wholePage)
			}
			return turned, words, err
		}
	}
	return m, words, nil
}

// piece cuts a box out of a page, with a little of what is around it.
func piece(m *image.Gray, b extract.Box) []byte {
	const pad = 12
	var out bytes.Buffer
	around := image.Rect(b.Left-pad, b.Top-pad, b.Right+pad, b.Bottom+pad)
	jpeg.Encode(&out, m.SubImage(around), &jpeg.Options{Quality: 60}) // a buffer takes everything
	return out.Bytes()
}
