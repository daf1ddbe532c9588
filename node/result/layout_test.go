//go:build e2e

// These tests are quick to run but slow to build: for a test inside this package, Go compiles office again.

package result

import (
	"math"
	"os"
	"strings"
	"testing"

	"motcua/node/document/layout"
	"motcua/node/document/pdf"
)

func TestSignaturesStandAboveTheName(t *testing.T) {
	draft, err := os.ReadFile("testdata/draft.pdf") // two pages; the first has the name three times
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		draft              []byte
		name               string
		lines, page, pages int
	}{
		{nil, "Võ Thành Long", 1, 0, 1},
		{nil, "Công Tằng Tôn Nữ Thị Phương Thảo Nguyên", 1, 0, 1},
		{nil, "Công Tằng Tôn Nữ Thị Phương Thảo Nguyên", 60, 1, 2},
		{draft, "VÕ THÀNH LONG", 1, 0, 3},
		{draft, "Lê Quang Minh", 1, 2, 3},
	} {
		s := layout.Sheet{
			Title: "QUYẾT ĐỊNH", Blocks: []layout.Block{{Text: strings.Repeat(c.name+"\n", c.lines)}},
			Signs: []layout.Sign{{Role: "NGƯỜI KÝ", Name: c.name}}, Sealed: true,
		}
		file, at, err := layOut(c.draft, s, func(s layout.Sheet) (layout.Sheet, error) { return s, nil })
		if err != nil {
			t.Fatal(err)
		}
		f, _ := pdf.Open(file)
		pages, _ := f.Pages()
		if len(pages) != c.pages || at.page != c.page || at.x < 140*mm || at.x > 165*mm || at.gap < 20*mm {
			t.Errorf("%s: %d pages, signed at %+v", c.name, len(pages), at)
		}
		if words, _ := Words(file); c.draft != nil && strings.Contains(words, "NGƯỜI KÝ") != (c.page == c.pages-1) {
			t.Errorf("%s: the last page must have a place for the signature if, and only if, the draft has none", c.name)
		}
		hand, seal := at.hand(nil), at.seal(nil, nil)
		if covered := (seal.X + seal.W - hand.X) / hand.W; math.Abs(covered-1./3) > 0.01 || hand.H > at.gap {
			t.Errorf("%s: hand %+v, seal %+v", c.name, hand, seal)
		}
	}
}

func TestPagesAcrossLeaveSignatureAndCodeInTheirPlaces(t *testing.T) {
	line := func(text string, before float64) layout.Part {
		spans := []layout.Span{{Text: text, Look: layout.Look{Size: 13}}}
		return layout.Part{Paragraph: layout.Paragraph{Spans: spans, Align: layout.Right, Before: before}}
	}
	section := func(width, height float64, parts ...layout.Part) layout.Document {
		return layout.Document{Width: width, Height: height, Left: 85, Right: 85, Top: 57, Bottom: 57, Parts: parts}
	}
	annex, signed := line("PHỤ LỤC", 0), []layout.Part{line("CHỦ TỊCH", 0), line("Võ Thành Long", 80)}
	for page, sections := range [][]layout.Document{
		{section(595, 842, signed...), section(842, 595, annex)},
		{section(842, 595, annex), section(595, 842, signed...)},
		{section(595, 842, annex), section(595, 842, annex), section(842, 595, signed...)},
	} {
		d := sections[0]
		d.Sections = sections[1:]
		draft, err := d.PDF()
		if err != nil {
			t.Fatal(err)
		}
		s := layout.Sheet{Title: "x", Signs: []layout.Sign{{Name: "Võ Thành Long"}}}
		file, at, err := layOut(draft, s, func(s layout.Sheet) (layout.Sheet, error) { return s, nil })
		if err != nil {
			t.Fatal(err)
		}
		right, top := sections[page].Width-at.x, sections[page].Height-at.y
		if at.page != page || right < 110 || right > 140 || top < 100 || top > 125 {
			t.Errorf("the name is on page %d; signed at %+v", page, at)
		}
		f, _ := pdf.Open(file)
		pages, _ := f.Pages()
		if box := f.Rect(pages[len(sections)].Dict["MediaBox"]); box.W > box.H {
			t.Errorf("the page of the code is %+v", box)
		}
	}
}
