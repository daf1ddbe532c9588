//go:build e2e

package docx

import (
	"bytes"
	"errors"
	"math"
	"slices"
	"strings"
	"testing"

	"motcua/node/document/layout"
	"motcua/node/testkit/printtest"
)

func TestALetterheadIsLaidOut(t *testing.T) {
	file := letterhead(t, redDot(t), paragraph(run("Bên")+anchored("paragraph", 0, 0, 50, 50, "Square", emblem)+
		anchored("paragraph", 200, 30, 150, 1, "None", outlined("line", ""))+
		anchored("page", 300, 400, 150, 10, "None", outlined("rect", boxed("Khung {{họ tên}}"))))+
		paragraph(run("Dưới")+anchored("paragraph", 0, 0, 99, 99, "TopAndBottom", outlined("rect", "")))+
		paragraph(piece(`<br type="page"/>`)+run("Hết")+piece(`<footnoteReference id="4"/>`)))
	b, errFirst := printed(file)
	again, errAgain := printed(file)
	f, err := Open(file)
	if err = errors.Join(err, errFirst, errAgain); err != nil || !bytes.Equal(b, again) {
		t.Fatal("not printed the same twice:", err)
	}
	all := strings.Join(printtest.Pages(t, b), " ")
	for _, want := range []string{"XÃ DIÊN AN", "Khung Ánh", "Khung", "Mẫu 5", "tờ 2/2", "Hết1", "1 Của Ánh"} {
		if strings.Count(all, want) != 1 {
			t.Errorf("want %q once in %q", want, all)
		}
	}
	d, _ := f.Layout()
	pages, _ := d.Drawings()
	at := func(what string, x, y float32, is func(layout.Shape) bool) {
		i := slices.IndexFunc(pages[0].Shapes, is)
		if s := pages[0].Shapes[max(i, 0)]; i < 0 || math.Hypot(float64(s.X-x), float64(s.Y-y)) > 1 {
			t.Errorf("%s: %+v, want it at %v, %v", what, s, x, y)
		}
	}
	const left, top, baseline = 57, 30 + 60 + 2.3, 9.2 // the header is higher than the margin
	at("emblem", left, top, func(s layout.Shape) bool { return s.Picture != nil && s.W == 50 })
	at("line", left+200, top+30, func(s layout.Shape) bool { return s.W == 150 })
	for word, want := range map[string][2]float32{
		"Bên": {left + 59, top}, "Dưới": {left, top + 11.5 + 99}, "Khung": {left + 307.2, 403.6},
	} {
		at(word, want[0], want[1]+baseline, func(s layout.Shape) bool { return strings.HasPrefix(s.Text, word) })
	}
}
