package scan

import (
	"bytes"
	"io"
	"math"
)

// MaxPixels bounds what is decoded of the pages of one file, or for one PDF: 200 pages of A4 at 300 dpi fit.
const MaxPixels = 2_000_000_000

// Meter is told what a job takes, and stops the job by an error.
type Meter interface {
	// Spend is called before a step that takes so many bytes of memory, and the time of decoding so many pixels.
	Spend(memory, pixels int64) error
}

// Budget bounds one job, over all files that it opens. It is not safe for concurrent use.
type Budget struct {
	Pixels int64 // that may still be decoded; other work counts as the pixels that take as long
	Meter  Meter // nil for none
}

// Open is [Budget.Open] with no bound but those of each page.
func Open(b []byte) (*Document, error) { return (&Budget{Pixels: math.MaxInt64}).Open(b) }

// Spend takes a step from the budget. It fails with [ErrTooLarge] or with the meter's error, and then takes nothing.
func (b *Budget) Spend(memory, pixels int64) error {
	if pixels > b.Pixels {
		return ErrTooLarge
	}
	if b.Meter != nil {
		if err := b.Meter.Spend(memory, pixels); err != nil {
			return err
		}
	}
	b.Pixels -= pixels
	return nil
}

// workPerPixel is how much of the work that package pdf counts takes as long as decoding a pixel.
const workPerPixel = 4

// PDFMeter is a meter for [pdf.View] that spends from the budget. What has been read of a PDF stays in memory.
func (b *Budget) PDFMeter(file []byte) func(work int) error {
	const step = 64 << 10
	var done, spent int64
	return func(work int) error {
		if done += int64(work); done-spent < step {
			return nil
		}
		pixels := (done - spent) / workPerPixel
		spent = done
		return b.Spend(int64(len(file))+done, pixels)
	}
}

// reader gives a decoder its bytes, and fails once the job must stop.
func (b *Budget) reader(data []byte) io.Reader { return stoppable{bytes.NewReader(data), b} }

type stoppable struct {
	r      io.Reader
	budget *Budget
}

func (s stoppable) Read(p []byte) (int, error) {
	if err := s.budget.Spend(0, 0); err != nil {
		return 0, err
	}
	return s.r.Read(p[:min(len(p), 1024)]) // that may be a million pixels
}
