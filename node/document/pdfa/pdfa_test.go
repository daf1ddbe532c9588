package pdfa

import (
	"bytes"
	"testing"

	"motcua/node/document/layout"
	"motcua/node/document/pdf"
)

func TestAPrintKeepsItsBytesAndGainsTheClaimOnce(t *testing.T) {
	sheet := layout.Sheet{Title: "A & <B>", QR: "x", Blocks: []layout.Block{{Text: "Kơ̆r"}}}
	file, err := layout.PDF(sheet, layout.A4)
	if err != nil {
		t.Fatal(err)
	}

	completed := Complete(file)
	added, kept := bytes.CutPrefix(completed, file)
	if !kept {
		t.Fatal("the print has changed")
	}
	for _, want := range []string{"<pdfaid:part>2<", "A &amp; &lt;B&gt;", ">1970-01-01T07:00:00+07:00<", "/ID ["} {
		if !bytes.Contains(added, []byte(want)) {
			t.Errorf("the revision lacks %s", want)
		}
	}

	if !bytes.Equal(completed, Complete(file)) || !bytes.Equal(completed, Complete(completed)) {
		t.Error("a repeat gives other bytes")
	}
}

func TestOnlyWhatConformsClaimsTo(t *testing.T) {
	helvetica := pdf.Dict{"Font": pdf.Dict{"F": pdf.Dict{"BaseFont": pdf.Name("Helvetica")}}}
	for _, c := range []struct {
		name            string
		colours, filter pdf.Name
		content         string
		key             pdf.Name
		value           pdf.Object
		want            bool
	}{
		{"a scan", "DeviceRGB", "DCTDecode", "/I Do", "Rotate", 90, true},
		{"a picture in inks", "DeviceCMYK", "DCTDecode", "/I Do", "Rotate", 0, false},
		{"a forbidden filter", "DeviceRGB", "LZWDecode", "/I Do", "Rotate", 0, false},
		{"a fill in inks", "DeviceRGB", "DCTDecode", "0 0 0 1 k", "Rotate", 0, false},
		{"a font that is not embedded", "DeviceRGB", "DCTDecode", "", "Resources", helvetica, false},
		{"an annotation", "DeviceRGB", "DCTDecode", "", "Annots", pdf.Array{pdf.Dict{}}, false},
		{"a huge page", "DeviceRGB", "DCTDecode", "", "MediaBox", pdf.Rect{W: 20000, H: 9}, false},
	} {
		b := pdf.NewBinder()
		image := b.Add(pdf.Stream{Dict: pdf.ImageDict(1, 1, c.colours, c.filter)})
		page := pdf.Dict{
			"MediaBox":  pdf.Rect{W: 595, H: 842},
			"Resources": pdf.Dict{"XObject": pdf.Dict{"I": image}},
			"Contents":  b.Add(pdf.Stream{Raw: []byte(c.content)}),
		}
		page[c.key] = c.value
		b.AddPage(page)

		file := b.Bytes()
		if got := !bytes.Equal(Complete(file), file); got != c.want {
			t.Errorf("%s: completed = %t, want %t", c.name, got, c.want)
		}
	}
}
