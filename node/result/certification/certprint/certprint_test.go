package certprint

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/node/document/layout"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification/formula"
	"motcua/node/testkit/formulatest"
)

func wording() formula.Set { return new(formula.Cache).On(formulatest.Annexes{}, "2026-02-05") }

func printOf(l Layout, entries ...certentry.Entry) Print {
	p := Print{Slip: wording().Slip(entries, formulatest.Office,
		"https://bacnhatrang.example/vi/receipts, mã ABCD-EFGH-IJKL-MNOP")}
	for _, e := range entries {
		p.Items = append(p.Items, Item{wording().Formula(e, formulatest.Office), l, int(e.Copies)})
	}
	return p
}

// largest is an entry at the bounds of its parties.
func largest() certentry.Entry {
	e := formulatest.Entry(certentry.Division)
	e.Persons, e.Deed.Witnesses = formulatest.Persons(0, certentry.MaxPersons), formulatest.Persons(30, 2)
	e.Persons[1].Way, e.Persons[2].Way, e.Deed.Interpreter = certentry.Unable, certentry.Fingerprint, e.Persons[3]
	e.Persons[5].Name = "王小明"
	return e
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func pagesOf(p Print) []layout.Drawing { return must(must(p.Document()).Drawings()) }

func textOf(page layout.Drawing) string {
	var words []string
	for _, s := range page.Shapes {
		words = append(words, strings.Fields(s.Text)...)
	}
	return strings.Join(words, " ")
}

// outline is the paper of each page, and how many formulas and slips it has.
func outline(pages []layout.Drawing) string {
	var out []string
	for _, p := range pages {
		text := textOf(p)
		out = append(out, fmt.Sprintf("%.0f:%d+%d", p.Width/mm, strings.Count(text, "Người thực hiện chứng thực"),
			strings.Count(text, "PHIẾU")))
	}
	return strings.Join(out, " ")
}

func TestEachCopyGetsItsFormulaAndThePersonASlip(t *testing.T) {
	copies, deed := formulatest.Entry(certentry.Copy), formulatest.Entry(certentry.Transaction)
	deed.Copies = 1
	partlyUsed := printOf(LabelSheet, copies, copies, copies)
	partlyUsed.Used = 6
	for _, c := range []struct {
		print Print
		want  string
	}{
		{printOf(Label, copies), "100:1+0 100:1+0 100:1+0 100:0+1"},
		{printOf(LabelSheet, copies, formulatest.Entry(certentry.Signature)), "210:6+1"},
		{partlyUsed, "210:2+0 210:7+1"},
		{printOf(LastPage, copies), "210:1+0 210:1+0 210:1+0"},
		{printOf(OwnSheet, deed), "210:1+0 210:0+1"},
		{printOf(Label, deed), "210:1+0 210:0+1"}, // it fits no label
		{printOf(LabelSheet, copies, deed, copies), "210:1+0 210:6+1"},
	} {
		if got := outline(pagesOf(c.print)); got != c.want {
			t.Errorf("on %s: pages %s, want %s", c.print.Items[0].Layout, got, c.want)
		}
	}
}

func TestTextStaysOnItsLabel(t *testing.T) {
	const left, top, width, height, across = 4.65, 13.1, 99.1, 67.7, 101.6 // mm, of the sheets that are sold
	p := printOf(LabelSheet, formulatest.Entry(certentry.Copy), formulatest.Entry(certentry.Signature))
	p.Used = 1
	filled := map[int]bool{}
	for _, s := range pagesOf(p)[0].Shapes {
		x, y := float64(s.X/mm)-left, float64(s.Y/mm)-top
		column, row := int(x/across), int(y/height)
		x, y, filled[2*row+column] = x-float64(column)*across, y-float64(row)*height, true
		if x < 2 || x+float64(s.W/mm) > width-2 || y-float64(s.H/mm) < 2 || y > height-2 {
			t.Errorf("%q is at %.1f, %.1f mm of its label", s.Text, x, y)
		}
	}
	if filled[0] || len(filled) != 7 {
		t.Errorf("filled labels: %v", filled)
	}
}

func TestALastPageHasTheFormulaAtItsHeightAndNothingElse(t *testing.T) {
	for _, k := range certentry.Kinds() {
		p := printOf(LastPage, formulatest.Entry(k))
		p.Top = 290
		_, err := p.Document()
		lowest, ok := errors.AsType[TooLow](err)
		if !ok {
			t.Fatalf("%s at 290 mm: %v", k, err)
		}
		for top, want := range map[int]int{0: int(lowest), 40: 40, int(lowest): int(lowest)} {
			p.Top = top
			pages := pagesOf(p)
			first := slices.MinFunc(pages[2].Shapes, func(a, b layout.Shape) int { return int(a.Y - b.Y) })
			if y := int(first.Y / mm); len(pages) != 3 || y < want || y > want+5 {
				t.Errorf("%s at %d mm: %d pages, and %q at %d mm", k, top, len(pages), first.Text, y)
			}
		}
	}
}

func TestTheLargestDeedIsPrintedWhole(t *testing.T) {
	e := largest()
	e.Copies, e.Deed.Property = 1, strings.Repeat("Sổ tiết kiệm số 12. ", certentry.MaxProperty/20)
	pages := pagesOf(printOf(LastPage, e))
	if got := outline(pages); got != "210:0+0 210:1+0 210:0+1" || !strings.Contains(textOf(pages[1]), "quyển số") ||
		!strings.Contains(textOf(pages[0]), "20. Ông/bà") {
		t.Errorf("pages %s: %s", got, textOf(pages[1]))
	}
	e.Copies = MaxFormulas + 1
	if _, err := printOf(OwnSheet, e).Document(); !errors.Is(err, ErrTooMany) {
		t.Errorf("%d formulas: %v", e.Copies, err)
	}
}

// monthOf has a run of numbers on paper, and then n entries, of which the third is struck out.
func monthOf(k certentry.Kind, n int) Month {
	y := formula.Year{Series: formulatest.Entry(k).Ref.Series, Volumes: []uint32{1}}
	m := Month{
		Office: formulatest.Office, Form: wording().Books[k.Book()], Heading: "Quyển số 01/2026, tháng 2 năm 2026",
		Lines: []Line{{Cells: []string{"01 – 7430", "Đã ghi trong sổ giấy"}}},
	}
	for i := range n {
		e, remark := formulatest.Entry(k), ""
		if e.Ref.Number = uint32(7431 + i); i == 2 {
			e.Struck, remark = new(certentry.Strike), "Gạch bỏ ngày 05/02/2026 (Võ Thị Lan): Sai tên giấy tờ"
		}
		if e.Persons = formulatest.Persons(i, len(e.Persons)); i == 4 && k != certentry.Copy {
			e.Persons = largest().Persons
		}
		m.Lines = append(m.Lines, Line{wording().Row(e, remark), e.Struck != nil})
		y.Months[1] = y.Months[1].Plus(certentry.TallyOf(e))
	}
	m.End = wording().Month(y, 2, formulatest.Office)
	return m
}

func TestAMonthHasEachNumberAndEndsWithItsCount(t *testing.T) {
	for n := 20; n < 45; n += 3 { // the end falls on different places of a page
		pages, all := must(monthOf(certentry.Copy, n).Document().Drawings()), ""
		for i, page := range pages {
			text := textOf(page)
			if all += text + " "; !strings.Contains(text, fmt.Sprintf("Trang %d/%d", i+1, len(pages))) ||
				!strings.Contains(text, "Ghi chú") || !strings.Contains(text, "Bằng tốt nghiệp") {
				t.Errorf("page %d of %d lines lacks its number, its heads or a line: %s", i+1, n, text)
			}
		}
		want := []string{"01 – 7430 Đã ghi trong sổ giấy", "Sai tên", fmt.Sprintf("%d việc chứng thực", n-1), "Người lập sổ"}
		for i := range n {
			want = append(want, fmt.Sprintf("%d 05/02/2026", 7431+i))
		}
		for _, w := range want {
			if strings.Count(all, w) != 1 {
				t.Errorf("%d lines have %q %d times", n, w, strings.Count(all, w))
			}
		}
	}
}

func TestAStruckLineIsStruckThrough(t *testing.T) {
	shapes := must(monthOf(certentry.Copy, 4).Document().Drawings())[0].Shapes
	var struck []string
	for _, s := range shapes {
		through := func(r layout.Shape) bool { return r.Text == "" && r.X == s.X && r.Y < s.Y && r.Y > s.Y-s.H/2 }
		if s.Text != "" && slices.ContainsFunc(shapes, through) {
			struck = append(struck, s.Text)
		}
	}
	got := strings.Join(struck, " ")
	if strings.Count(got, "Bằng tốt nghiệp") != 1 || strings.Contains(got, "7433") || strings.Contains(got, "Sai tên") {
		t.Errorf("struck through: %s", got)
	}
}
