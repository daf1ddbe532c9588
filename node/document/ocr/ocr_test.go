package ocr

import (
	"context"
	"errors"
	"image"
	"io"
	"math"
	"testing"
	"time"

	"motcua/node/document/ocr/extract"
)

// ruled is a page of 20 lines of strokes. Their slope goes from top to bottom, and a shadow lies on the right.
func ruled(top, bottom float64) *image.Gray {
	m := image.NewGray(image.Rect(0, 0, 600, 800))
	for i := range m.Pix {
		x, y := float64(i%600), float64(i/600)
		y -= (top + (bottom-top)*y/800) * (x - 300)
		if m.Pix[i] = 200; x > 80 && x < 520 && y > 100 && y < 700 && int(y)%30 < 8 && int(x)%6 < 2 {
			m.Pix[i] = 50
		}
		if x > 400 {
			m.Pix[i] /= 2
		}
	}
	return m
}

func TestAPhotoIsEvenedAndLevelled(t *testing.T) {
	even := evenLight(ruled(.08, .04))
	if lit, shaded := even.GrayAt(40, 40).Y, even.GrayAt(560, 40).Y; lit != 0xff || shaded != 0xff {
		t.Errorf("the paper is %d in the light and %d in the shadow", lit, shaded)
	}
	ink := inkOf(straighten(even))
	if len(ink) < 1000 {
		t.Fatal("the ink is gone")
	}
	for _, half := range [][]image.Point{ink[:len(ink)/2], ink[len(ink)/2:]} {
		if slope := slopeOf(half); math.Abs(slope) > .005 {
			t.Errorf("a slope of %.3f is left", slope)
		}
	}
}

func TestItalicsAreTold(t *testing.T) {
	box := extract.Box{Left: 100, Top: 118, Right: 300, Bottom: 190}
	upright := evenLight(ruled(0, 0))
	italic := redraw(upright, 600, 800, func(x, y float64) (float64, float64) { return x + .27*(y-150), y })
	if a, b := slantOf(upright, box), slantOf(italic, box); math.Abs(a) > .02 || math.Abs(b-.27) > .02 {
		t.Errorf("slants %.2f and %.2f", a, b)
	}
}

type failing struct{}

func (failing) Recognise(context.Context, *image.Gray, Mode) ([]extract.Word, error) {
	return nil, io.EOF
}

func TestAPageWithoutInkIsNotRecognised(t *testing.T) {
	for _, size := range []image.Rectangle{image.Rect(0, 0, 1, 1), image.Rect(0, 0, 3, 900)} {
		if r, err := Read(t.Context(), failing{}, image.NewGray(size)); err != nil || r.Page.Words != nil {
			t.Errorf("%v: %+v, %v", size, r, err)
		}
	}
}

type working struct{}

func (working) Recognise(context.Context, *image.Gray, Mode) ([]extract.Word, error) { return nil, nil }

func TestAPageIsNotBlamedForTheMachine(t *testing.T) {
	starved, hard := overTime(2*time.Second), overTime(timeLimit)
	if !errors.Is(starved, ErrNotNow) || hard != ErrTooHard {
		t.Errorf("starved: %v; at work all the time: %v", starved, hard)
	}
	if err := blame(t.Context(), failing{}, io.EOF); !errors.Is(err, ErrNotNow) {
		t.Errorf("an engine that reads nothing: %v", err)
	}
	if err := blame(t.Context(), working{}, io.EOF); err != io.EOF {
		t.Errorf("an engine that reads other pictures: %v", err)
	}
}

func TestOutputIsBounded(t *testing.T) {
	var b boundedBuffer
	b.Write(make([]byte, maxOutput))
	if _, err := b.Write([]byte{0}); !errors.Is(err, io.ErrShortWrite) || len(b.bytes) != maxOutput {
		t.Errorf("%d bytes, %v", len(b.bytes), err)
	}
}

const table = "level\tpage_num\tblock_num\tpar_num\tline_num\tword_num\tleft\ttop\twidth\theight\tconf\ttext\n" +
	"4\t1\t1\t1\t1\t0\t10\t20\t300\t30\t-1\t\n" +
	"5\t1\t1\t1\t1\t1\t10\t20\t50\t30\t96.5\tSo\u0302\u0301:\r\n" +
	"5\t1\t1\t1\t1\t2\t70\t20\t50\t30\t95\t \n" +
	"5\t1\t1\t1\t1\t3\t490\t20\t50\t30\t95\toutside\n"

func TestTheTableIsRead(t *testing.T) {
	want := extract.Word{Text: "Số:", Box: extract.Box{Left: 10, Top: 20, Right: 60, Bottom: 50}, Confidence: 96}
	if got := parseTable(table, 500, 500); len(got) != 1 || got[0] != want {
		t.Errorf("%+v", got)
	}
}

func FuzzTable(f *testing.F) {
	f.Add(table)
	f.Fuzz(func(t *testing.T, table string) {
		for _, w := range parseTable(table, 500, 500) {
			b := w.Box
			if w.Text == "" || w.Confidence > 100 || min(b.Left, b.Top, b.Width(), b.Height()) < 0 || b.Right > 500 {
				t.Errorf("%+v", w)
			}
		}
	})
}
