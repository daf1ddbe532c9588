package layout

import (
	"math"
	"slices"
	"strings"
	"sync"
	"testing"

	"pgregory.net/rapid"

	"motcua/crypto/testenv"
)

// The widths are those of Adobe's metrics of Times-Roman.
func TestTheFontHasTheWidthsOfTimes(t *testing.T) {
	for s, want := range map[string]float64{" ": 250, "a": 444, "ặ": 444, "m": 778, "W": 944, "Đ": 722, "0": 500} {
		if got := regular.width(s, 1000); math.Abs(got-want) > 1 {
			t.Errorf("%q is %v wide, want %v", s, got, want)
		}
	}
}

// All PDFs share the parsed fonts, and none may get the letters of another.
func TestASheetIsTheSameBesideOthers(t *testing.T) {
	sheet := Sheet{Title: "Giấy tiếp nhận", Blocks: []Block{{Text: "Nguyễn Thị Thử"}}}
	first, _ := PDF(sheet, A4)
	var work sync.WaitGroup
	for _, other := range []string{"ЖЩЮ", "ΨΩξ", "ǅǄƕ"} {
		work.Go(func() {
			_, errOther := PDF(Sheet{Title: other, Blocks: []Block{{Text: other}}}, A4)
			if again, err := PDF(sheet, A4); errOther != nil || err != nil || !slices.Equal(again, first) {
				t.Errorf("after %s it has %d bytes, and had %d: %v, %v", other, len(again), len(first), errOther, err)
			}
		})
	}
	work.Wait()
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
