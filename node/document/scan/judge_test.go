package scan_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"motcua/node/document/pdf"
	"motcua/node/document/scan"
	"motcua/node/testkit/papertest"
)

func judge(b []byte) error { return (&scan.Budget{Pixels: scan.MaxPixels}).Judge(b) }

// scanned is what the desk does with a file.
func scanned(b []byte) error {
	d, err := scan.Open(b)
	for page := 0; err == nil && page < d.Pages(); page++ {
		_, _, err = d.Check(page, 50)
	}
	return err
}

func TestJudgingAndScanningAgree(t *testing.T) {
	for _, p := range papertest.Papers() {
		judged, scanned := judge(p.Bytes), scanned(p.Bytes)
		if !errors.Is(judged, p.Want) || !errors.Is(scanned, p.Want) {
			t.Errorf("%s: judged %v, scanned %v, want %v", p.Name, judged, scanned, p.Want)
		}
	}
}

func TestAPDFThatOpensWithoutAPasswordIsDrawnAndStaysWhole(t *testing.T) {
	for _, p := range papertest.Papers() {
		if !strings.HasPrefix(p.Name, "owner") || p.Want != nil {
			continue
		}
		d := must(scan.Open(p.Bytes))
		if d.Pages() != 2 {
			t.Fatalf("%s has %d pages", p.Name, d.Pages())
		}
		second, err := d.Draw(1, 0, 50)
		if looks(second) != "tall NE" || !errors.Is(d.Bind(pdf.NewBinder(), 0, 0), scan.ErrOnlyWhole) {
			t.Errorf("%s: its second page is %q, %v; or it was taken apart", p.Name, looks(second), err)
		}
	}
}

func TestAPhotoTooLargeToDecodeIsTakenAsItIs(t *testing.T) {
	for name, b := range map[string][]byte{
		"50 megapixels, progressive": papertest.JPEG(8160, 6144, 10, 0x22, 0x11, 0x11),
		"108 megapixels":             papertest.JPEG(12_000, 9000, 1, 0x22, 0x11, 0x11),
	} {
		budget := scan.Budget{} // nothing may be decoded
		d := must(budget.Open(b))
		flaw, _, err := d.Check(0, 50)
		if err = errors.Join(err, budget.Judge(b), d.Bind(pdf.NewBinder(), 0, 0)); err != nil || flaw != scan.Unchecked {
			t.Errorf("%s: %q, %v", name, flaw, err)
		}
		if judge(b[:len(b)/2]) == nil || judge(append(b[:1000:1000], b[len(b)-2:]...)) == nil {
			t.Errorf("%s: a part of it is taken", name)
		}
	}
}

// stopAfter is a meter that fails from some call on.
type stopAfter struct{ calls int }

func (m *stopAfter) Spend(_, _ int64) error {
	if m.calls--; m.calls < 0 {
		return context.Canceled
	}
	return nil
}

func TestADecoderStopsWithItsMeter(t *testing.T) {
	for name, b := range map[string][]byte{
		"PNG": papertest.PNG(2000, 2000), "JPEG": papertest.JPEG(2000, 2000, 1, 0x11),
		"TIFF": papertest.TIFF(2000, 2000, 2000, 1),
	} {
		budget := scan.Budget{Pixels: scan.MaxPixels, Meter: &stopAfter{4}}
		if _, err := must(budget.Open(b)).Pixels(0); !errors.Is(err, context.Canceled) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestABudgetIsForTheWholeJob(t *testing.T) {
	budget := scan.Budget{Pixels: 25_000}
	for i, want := range []error{nil, nil, scan.ErrTooLarge} {
		if err := budget.Judge(papertest.PNG(100, 100)); !errors.Is(err, want) {
			t.Errorf("picture %d: %v", i+1, err)
		}
	}
	budget.Pixels = 25_000
	if err := budget.Judge(papertest.JPEG(100, 100, 32, 0x11)); !errors.Is(err, scan.ErrTooLarge) {
		t.Errorf("32 scans count like one: %v", err)
	}
	if _, err := scan.Open(papertest.TIFF(4000, 4000, 1, 126)); !errors.Is(err, scan.ErrTooLarge) {
		t.Errorf("126 pages of 16 megapixels: %v", err)
	}
	if err := judge(papertest.TIFF(1000, 1000, 6000, 1)); !errors.Is(err, scan.ErrUnreadable) {
		t.Errorf("a strip six times as long as its picture: %v", err)
	}
}

// FuzzJudge holds that the desk scans nothing that the judge refuses.
func FuzzJudge(f *testing.F) {
	for _, p := range papertest.Papers() {
		f.Add(p.Bytes)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		if err := judge(b); err != nil && scanned(b) == nil {
			t.Fatalf("it is scanned, and refused: %v", err)
		}
	})
}
