package docx

import (
	"math"
	"testing"
)

func TestWhatFormsUseStandsWhereWordPutsIt(t *testing.T) {
	const (
		here  = `<p><r><t>here</t></r></p>`
		grid  = `<tblGrid><gridCol w="2000"/><gridCol w="2000"/></tblGrid>`
		group = `<p><r><drawing><anchor><extent cx="200pt" cy="40pt"/><graphic><graphicData><wgp>` +
			`<grpSpPr><xfrm><chOff x="10"/><chExt cx="100" cy="20"/></xfrm></grpSpPr>` +
			`<wsp><spPr><xfrm><ext cx="100"/></xfrm><custGeom><path><moveTo/></path></custGeom></spPr></wsp>` +
			`<wsp><spPr><xfrm><off x="60" y="5"/><ext cx="50" cy="15"/></xfrm><prstGeom prst="rect"/></spPr>` +
			`<txbxContent>` + here + `</txbxContent><bodyPr lIns="0" tIns="0"/></wsp>` +
			`</wgp></graphicData></graphic></anchor></drawing></r></p>`
		spaced = `<p><pPr><spacing afterAutospacing="1"/></pPr></p>` + here
		wide   = `<tbl><tblPr><tblW w="5000" type="pct"/></tblPr>` + grid + `<tr><tc/><tc>` + here + `</tc></tr></tbl>`
		low    = `<tbl>` + grid + `<tr><trPr><trHeight val="1000"/></trPr><tc><tcPr><vAlign val="bottom"/></tcPr>` +
			here + `</tc></tr></tbl>`
	)
	left, top := placeOfHere(t, here)
	for body, want := range map[string][2]float64{group: {100, 10}, spaced: {0, 25.5}, wide: {246, 0}, low: {5.4, 38.5}} {
		if x, y := placeOfHere(t, body); math.Hypot(x-left-want[0], y-top-want[1]) > 0.5 {
			t.Errorf("%.60s: the word is at %.1f, %.1f, want %v", body, x-left, y-top, want)
		}
	}
}

func placeOfHere(t *testing.T, body string) (x, y float64) {
	f, err := Open(packed(t, body))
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
	for _, s := range pages[0].Shapes {
		if s.Text == "here" {
			x, y = float64(s.X), float64(s.Y)
		}
	}
	return x, y
}
