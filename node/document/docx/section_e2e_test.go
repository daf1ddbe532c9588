//go:build e2e

package docx

import (
	"slices"
	"strings"
	"testing"

	"motcua/node/testkit/printtest"
)

func TestEachSectionHasItsOwnPaper(t *testing.T) {
	file := packed(t, lines("a", 1)+ends(across)+lines("b", 70)+ends(upright)+ends(upright)+
		lines("c", 1)+ends(upright+`<type val="continuous"/><pgMar left="3000"/>`)+
		lines("d", 1)+`<sectPr><type val="continuous"/>`+across+`</sectPr>`)
	b, err := printed(file)
	if err != nil {
		t.Fatal(err)
	}
	printtest.Save(t, "sections.pdf", b)
	sizes := strings.Join(strings.Fields(printtest.Run(t, b, "pdfinfo", "-l", "9", "-")), " ")
	for _, want := range []string{"1 size: 841.9 x", "2 size: 595.3 x", "3 size: 595.3 x", "5 size: 841.9 x"} {
		if !strings.Contains(sizes, want) {
			t.Errorf("no %q in %s", want, sizes)
		}
	}
	top := printtest.Run(t, b, "pdftotext", "-W", "900", "-H", "75", "-", "-")
	if !strings.Contains(top, "a1") || !strings.Contains(top, "b1") || !strings.Contains(top, "d1") {
		t.Errorf("at the tops of the pages: %q", top)
	}
	pages := drawn(t, file)
	for word, want := range map[string][2]int{"a1": {1, 20}, "b70": {3, 57}, "c1": {4, 150}, "d1": {5, 20}} {
		if on, at := find(pages, word); !slices.Equal(on, want[:1]) || int(at.X) != want[1] {
			t.Errorf("%s is on pages %v at %v, want page and margin %v", word, on, at.X, want)
		}
	}
}
