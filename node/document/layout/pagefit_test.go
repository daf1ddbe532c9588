package layout

import (
	"strings"
	"testing"
)

func line(text string) Part {
	spans := []Span{{Text: text, Size: 13}}
	return Part{Spans: spans, Size: 13, Before: 6}
}

func fitRow(parts ...Part) Part {
	return Part{Cells: []Cell{{Width: 450, Parts: parts}}}
}

func signature() Part {
	name := line("signer")
	name.Before = 95
	return fitRow(line("KT. CHỦ TỊCH\nPHÓ CHỦ TỊCH"), name)
}

func a4(parts []Part) Document {
	return Document{Width: 595, Height: 842, Left: 85, Right: 57, Top: 57, Bottom: 57, Parts: parts}
}

// bodies make a text of n lines in several shapes.
var bodies = map[string]func(n int) []Part{
	"paragraphs": func(n int) (all []Part) {
		for range n {
			all = append(all, line(strings.Repeat("text ", 15)))
		}
		return all
	},
	"one paragraph": func(n int) []Part { return []Part{line(strings.Repeat("text ", 20*n))} },
	"table": func(n int) (all []Part) {
		for range n {
			all = append(all, fitRow(line("text text")))
		}
		return all
	},
}

func TestTheSignatureSharesItsPageAndLeavesNoGap(t *testing.T) {
	endings := map[string]func(Document) Document{
		"nothing": func(d Document) Document { return d },
		"notes": func(d Document) Document {
			d.Parts = append(d.Parts, line(strings.Repeat("note ", 60)))
			return d
		},
		"an annex": func(d Document) Document {
			d.Sections = []Document{a4([]Part{line("annex")})}
			return d
		},
	}
	for shape, body := range bodies {
		for ending, end := range endings {
			for n := 20; n < 70; n++ {
				pages, err := FitSigned(end(a4(append(body(n), signature()))), "KT. Chủ tịch\nPhó Chủ tịch").Drawings()
				if err != nil {
					t.Fatal(err)
				}
				for i, page := range pages {
					var words string
					var lowest float32
					for _, s := range page.Shapes {
						words, lowest = words+s.Text, max(lowest, s.Y)
					}
					if strings.Contains(words, "signer") {
						if !strings.Contains(words, "text") {
							t.Errorf("%s of %d lines, then %s: the signature is alone", shape, n, ending)
						}
						break
					}
					if lowest < 460 {
						t.Errorf("%s of %d lines, then %s: page %d ends at %v", shape, n, ending, i+1, lowest)
					}
				}
			}
		}
	}
}

func TestOnlyWhatThenFitsOnePageIsSetTighter(t *testing.T) {
	for _, c := range []struct {
		lines, pages int
		size         float32
	}{{20, 1, 13}, {31, 1, 13}, {37, 1, 12}, {45, 2, 13}} {
		pages, err := FitSigned(a4(append(bodies["paragraphs"](c.lines), signature())), "").Drawings()
		if err != nil {
			t.Fatal(err)
		}
		if size := pages[0].Shapes[0].H; len(pages) != c.pages || size != c.size {
			t.Errorf("%d lines take %d pages in %v points, want %d in %v", c.lines, len(pages), size, c.pages, c.size)
		}
	}
}
