package web

import (
	"strconv"
	"strings"
	"testing"

	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/result/certification/formula"
	"motcua/node/testkit/formulatest"
	certificationpages "motcua/node/web/pages/certification"
)

func TestThePartsOfAMonthHaveEachLineOnce(t *testing.T) {
	e := formulatest.Entry(certentry.Copy)
	b := certificationpages.Binder{
		Remarks: func(certentry.Entry) string { return "" },
		Series:  e.Ref.Series, Wording: new(formula.Cache).On(formulatest.Annexes{}, e.Day()),
	}
	var lines []certification.Line
	for n := range uint32(11) {
		e.Ref.Number, e.Volume = 100+n, 1+n/8
		lines = append(lines, certification.Line{Entry: e})
	}
	next := 100
	for part := 1; part <= 3; part++ {
		m := b.MonthPart(lines, 2, part, 3)
		for _, l := range m.Lines {
			if l.Cells[0] != strconv.Itoa(next) {
				t.Fatalf("part %d has %s, want %d", part, l.Cells[0], next)
			}
			next++
		}
		if !strings.Contains(m.Heading, "01, 02/2026-SCT/BS, tháng 2 năm 2026, phần "+strconv.Itoa(part)+"/3") ||
			(len(m.End.Lines) > 0) != (part == 3) {
			t.Errorf("part %d is headed %q, and ends with %v", part, m.Heading, m.End.Lines)
		}
	}
	if next != 111 {
		t.Errorf("the parts end before %d", next)
	}
}
