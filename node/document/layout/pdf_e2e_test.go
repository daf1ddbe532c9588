//go:build e2e

package layout

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"motcua/node/testkit/printtest"
)

func printed(t *testing.T, s Sheet, p Paper) []byte {
	t.Helper()
	b, err := PDF(s, p)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestAllOfVietnameseCopiesOutAsNFC(t *testing.T) {
	letters := "đ ƀ č ñ ŏ ₫"
	for _, vowel := range "aăâeêioôơuưy" {
		letters += " "
		for _, tone := range []string{"", "\u0300", "\u0301", "\u0303", "\u0309", "\u0323"} {
			letters += string(vowel) + tone
		}
	}
	letters = norm.NFD.String(letters + " " + strings.ToUpper(letters))
	s := Sheet{Title: "x", Place: letters, Subtitle: letters}
	s.Blocks = []Block{{Text: letters}, {Text: "a\u200b\x00b 中"}}
	b := printed(t, s, A4)
	if got := printtest.Says(t, b, "ab [U+4E2D]")[0]; strings.Count(got, norm.NFC.String(letters)) != 3 {
		t.Errorf("not each of the three faces has all letters: %s", got)
	}
	if fonts := printtest.Run(t, b, "pdffonts", "-"); strings.Count(fonts, "Identity-H       yes") != 3 {
		t.Errorf("not all faces are embedded:\n%s", fonts)
	}
	if !bytes.Equal(b, printed(t, s, A4)) {
		t.Error("the same sheet gives other bytes")
	}
}

func TestABreveStandsAboveItsLetter(t *testing.T) {
	const names = "Kơ̆r Čư̆k Ñê̆ Tô̆k Ƀâ̆n KƠ̆R ČƯ̆K ÑÊ̆ TÔ̆K"
	b := printed(t, Sheet{Title: "x", Place: names, Subtitle: names, Blocks: []Block{{Text: names}}}, A4)
	if got := printtest.Says(t, b, names)[0]; strings.Count(got, names) != 3 {
		t.Errorf("the names do not copy out of each face: %s", got)
	}
	// In thousandths of the size, from the font's outlines: the middle of the vowel, and the top of what is below.
	for letter, want := range map[rune][2]float64{'ơ': {250, 471}, 'ê': {222, 696}, 'Ư': {361, 655}, 'Ô': {361, 859}} {
		outline := mark{x: regular.width(string(letter), 1000), size: 1000}.breveOver(letter)
		lowest := slices.MaxFunc(outline, func(a, b point) int { return cmp.Compare(a.y, b.y) })
		if gap := -lowest.y - want[1]; math.Abs(lowest.x-want[0]) > 1 || gap < 15 || gap > 80 {
			t.Errorf("the breve of %c comes down to %+v", letter, lowest)
		}
	}
}

func TestThePapersHaveTheirSizes(t *testing.T) {
	for p, want := range map[Paper]string{A4: "(A4)", Roll: fmt.Sprintf("%.2f x", 80*mm)} {
		if info := printtest.Run(t, printed(t, Sheet{Title: "x"}, p), "pdfinfo", "-"); !strings.Contains(info, want) {
			t.Errorf("%s: %s", p, info)
		}
	}
}
