package docx

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/node/document/layout"
)

const (
	upright = `<pgSz w="11906" h="16838"/>`
	across  = `<pgSz w="16838" h="11906"/><pgMar left="400" top="400"/>`
)

// ends is the last paragraph of a section.
func ends(setting string) string { return `<p><pPr><sectPr>` + setting + `</sectPr></pPr></p>` }

// lines are paragraphs that say word1, word2 and so on. A page holds 63.
func lines(word string, n int) (s string) {
	for i := range n {
		s += paragraph(run(fmt.Sprint(word, i+1)))
	}
	return s
}

func tableRow(properties string, cells ...string) string {
	return "<tr><trPr>" + properties + "</trPr><tc>" + strings.Join(cells, "</tc><tc>") + "</tc></tr>"
}

func ruledTable(rows ...string) string {
	return `<tbl><tblPr><tblBorders><top/><left/><bottom/><right/><insideH/><insideV/></tblBorders></tblPr>` +
		strings.Join(rows, "") + "</tbl>"
}

func drawn(t *testing.T, file []byte) []layout.Drawing {
	t.Helper()
	f, err := Open(file)
	if err != nil {
		t.Fatal(err)
	}
	d, err := f.Layout()
	if err != nil {
		t.Fatal(err)
	}
	pages, err := d.Drawings()
	if err != nil {
		t.Fatal(err)
	}
	return pages
}

// find is the page, counted from 1, and the place of each line that is a word.
func find(pages []layout.Drawing, word string) (on []int, at layout.Shape) {
	for i, page := range pages {
		for _, s := range page.Shapes {
			if strings.TrimSpace(s.Text) == word {
				on, at = append(on, i+1), s
			}
		}
	}
	return on, at
}

func TestASectionHasItsOwnFooterAndNumbers(t *testing.T) {
	pages := drawn(t, letterhead(t, redDot(t), lines("a", 70)+ends(upright)+lines("b", 1)+
		ends(`<footerReference type="default" id="footer"/><pgMar footer="600"/><pgNumType start="7"/>`)))
	if on, _ := find(pages, "Mẫu 5, tờ 7/3"); !slices.Equal(on, []int{3}) {
		t.Errorf("the footer of the second section is on pages %v", on)
	}
}

func TestRowsBreakAsInWord(t *testing.T) {
	head := tableRow("<tblHeader/>", paragraph(run("head")), "<p/>")
	for name, c := range map[string]struct {
		body string
		want map[string][]int
	}{
		"higher than a page": {
			lines("a", 5) + ruledTable(head, tableRow("", lines("b", 150), lines("c", 2))) + lines("d", 1),
			map[string][]int{"head": {1, 2, 3}, "b1": {1}, "c2": {1}, "b70": {2}, "b150": {3}, "d1": {3}},
		},
		"higher than the rest": {
			lines("a", 50) + ruledTable(tableRow("", lines("b", 30))), map[string][]int{"b1": {1}, "b30": {2}},
		},
		"told to stay whole": {
			lines("a", 50) + ruledTable(tableRow("<cantSplit/>", lines("b", 30))), map[string][]int{"b1": {2}},
		},
		"whole, but higher than a page": {
			lines("a", 1) + ruledTable(tableRow("<cantSplit/>", lines("b", 90))),
			map[string][]int{"b1": {2}, "b90": {3}},
		},
		"inside another": {
			ruledTable(tableRow("", lines("a", 1)+ruledTable(tableRow("", lines("b", 90)))+"<p/>")),
			map[string][]int{"b1": {1}, "b90": {2}},
		},
		"set higher than a page": {
			ruledTable(tableRow(`<trHeight val="30000"/>`, lines("a", 1))) + lines("b", 1),
			map[string][]int{"a1": {1}, "b1": {2}},
		},
		"a signature block": {
			lines("a", 58) + "<tbl>" + tableRow("", lines("b", 3), lines("c", 9)) + "</tbl>",
			map[string][]int{"b1": {2}, "c1": {2}, "c9": {2}},
		},
		"a head at the foot": {
			lines("a", 62) + ruledTable(head, tableRow("", lines("b", 1), "<p/>")), map[string][]int{"head": {2}},
		},
		"wider than the paper": {
			`<tbl><tblGrid><gridCol w="12000"/><gridCol w="3000"/></tblGrid>` +
				tableRow("", lines("a", 1), lines("b", 1)) + tableRow("", "<p/>", "<p/>", lines("c", 1)) + "</tbl>",
			map[string][]int{"b1": {1}, "c1": {1}},
		},
	} {
		pages := drawn(t, packed(t, c.body))
		for word, want := range c.want {
			if on, _ := find(pages, word); !slices.Equal(on, want) {
				t.Errorf("%s: %s is on pages %v, want %v", name, word, on, want)
			}
		}
	}
}

func TestNoLineOfABrokenRowIsLost(t *testing.T) {
	for before := 55; before < 66; before++ {
		pages := drawn(t, packed(t, lines("a", before)+ruledTable(tableRow("", lines("b", 130), lines("c", 70)))))
		for i := range 200 {
			word := fmt.Sprint("b", i+1)
			if i >= 130 {
				word = fmt.Sprint("c", i-129)
			}
			if on, at := find(pages, word); len(on) != 1 || at.Y > 841.9-57 {
				t.Fatalf("below %d lines, %s is on pages %v at %v", before, word, on, at.Y)
			}
		}
	}
}

func TestColumnsEndLevelOrAtTheirBreak(t *testing.T) {
	const goesOn, two = `<type val="continuous"/>`, `<cols num="2"/>`
	pages := drawn(t, packed(t, lines("a", 9)+ends(two)+lines("b", 1)+ends(goesOn)+
		lines("c", 5)+paragraph(piece(`<br type="column"/>`)+run("d1"))+ends(goesOn+two)+
		lines("e", 1)+"<sectPr>"+goesOn+"</sectPr>"))
	at := func(word string) layout.Shape { _, s := find(pages, word); return s }
	if len(pages) != 1 || at("a6").Y != at("a1").Y || at("a6").X < 300 || at("b1").Y <= at("a5").Y ||
		at("d1").Y != at("c1").Y || at("d1").X < 300 || at("e1").Y <= at("c5").Y || at("e1").X != 57 {
		t.Errorf("%+v", pages)
	}
}
