package printout

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/signintech/gopdf"
	"golang.org/x/text/unicode/norm"
	"pgregory.net/rapid"

	"motcua/crypto/testdata/testenv"
	"motcua/node/printout/printtest"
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
		lowest := slices.MaxFunc(outline, func(a, b gopdf.Point) int { return cmp.Compare(a.Y, b.Y) })
		if gap := -lowest.Y - want[1]; math.Abs(lowest.X-want[0]) > 1 || gap < 15 || gap > 80 {
			t.Errorf("the breve of %c comes down to %+v", letter, lowest)
		}
	}
}

// The widths are those of Adobe's metrics of Times-Roman.
func TestTheFontHasTheWidthsOfTimes(t *testing.T) {
	for s, want := range map[string]float64{" ": 250, "a": 444, "ặ": 444, "m": 778, "W": 944, "Đ": 722, "0": 500} {
		if got := regular.width(s, 1000); math.Abs(got-want) > 1 {
			t.Errorf("%q is %v wide, want %v", s, got, want)
		}
	}
}

func TestPagesBreakWhereAReaderExpects(t *testing.T) {
	table := &Table{Columns: []Column{{Head: "head"}}}
	s := Sheet{Title: "x", Blocks: []Block{{Table: table}}, Signs: []Sign{{Role: "SIGN"}}, Notes: []string{"a\nb\nc"}}
	for n := range 130 {
		table.Rows = append(table.Rows, []string{"row"})
		_, pages := lay(s, nil, A4)
		if n < 40 && len(pages) > 1 || n > 60 && len(pages) == 1 {
			t.Errorf("%d rows take %d pages", n+1, len(pages))
		}
		for i, page := range pages {
			for _, want := range []string{"head", "row"} {
				if !slices.ContainsFunc(page.marks, func(m mark) bool { return m.text == want }) {
					t.Errorf("%d rows: page %d has no %s", n+1, i+1, want)
				}
			}
		}
	}
}

func TestNothingIsCutOff(t *testing.T) {
	testenv.Property(t, func(t *rapid.T) {
		word := rapid.StringMatching(`ộ{1,90}[ \n]?`).Draw(t, "word")
		long := strings.Repeat(word, rapid.IntRange(1, 60).Draw(t, "times"))
		table := &Table{Columns: make([]Column, rapid.IntRange(1, 11).Draw(t, "columns")), Rows: [][]string{{long}}}
		s := Sheet{
			Issuer: "x", Subtitle: word, Blocks: []Block{{Text: long, Table: table}}, Signs: []Sign{{Name: word}},
			Wide: rapid.Bool().Draw(t, "wide"),
		}
		l, pages := lay(s, nil, rapid.SampledFrom([]Paper{A4, Roll}).Draw(t, "paper"))
		left := 2 * strings.Count(long+word, "ộ")
		for _, m := range slices.Concat(marksOf(pages)...) {
			right := m.x + m.w + m.face.width(strings.TrimSpace(m.text), m.size)
			if left -= strings.Count(m.text, "ộ"); m.x < 4*mm || right > l.width-4*mm || m.y+m.h > l.height-4*mm {
				t.Fatalf("beyond what a printer reaches: %+v", m)
			}
		}
		if left != 0 {
			t.Fatalf("%d letters are not printed", left)
		}
	})
}

func BenchmarkTheLargestBook(b *testing.B) {
	row := slices.Repeat([]string{"Ủy ban nhân dân phường Vĩnh Hòa"}, 11)
	table := &Table{Columns: make([]Column, len(row)), Rows: slices.Repeat([][]string{row}, 2000)}
	for b.Loop() {
		file, err := PDF(Sheet{Title: "x", Wide: true, Blocks: []Block{{Table: table}}}, A4)
		if err != nil {
			b.Fatal(err)
		}
		b.ReportMetric(float64(len(file)), "bytes")
	}
}

func marksOf(pages []strip) (out [][]mark) {
	for _, p := range pages {
		out = append(out, p.marks)
	}
	return out
}

func TestThePapersHaveTheirSizes(t *testing.T) {
	for p, want := range map[Paper]string{A4: "(A4)", Roll: fmt.Sprintf("%.2f x", 80*mm)} {
		if info := printtest.Run(t, printed(t, Sheet{Title: "x"}, p), "pdfinfo", "-"); !strings.Contains(info, want) {
			t.Errorf("%s: %s", p, info)
		}
	}
}
