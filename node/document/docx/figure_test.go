package docx

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/png"
	"slices"
	"strings"
	"testing"

	"motcua/node/document/layout"
)

func paragraph(s string) string { return "<w:p>" + s + "</w:p>" }

// anchored is a floating figure as Word writes it. Lengths are in points.
func anchored(from string, x, y, width, height int, wrap, graphic string) string {
	return piece(fmt.Sprintf(`<mc:AlternateContent><mc:Choice><w:drawing><wp:anchor>
<wp:positionH relativeFrom="column"><wp:posOffset>%d</wp:posOffset></wp:positionH>
<wp:positionV relativeFrom="%s"><wp:posOffset>%d</wp:posOffset></wp:positionV><wp:extent cx="%d" cy="%d"/>
<wp:wrap%s/><a:graphic><a:graphicData>%s</a:graphicData></a:graphic></wp:anchor></w:drawing></mc:Choice>
<mc:Fallback>%[7]s</mc:Fallback></mc:AlternateContent>`,
		x*12700, from, y*12700, width*12700, height*12700, wrap, graphic))
}

func outlined(form, more string) string {
	return `<wps:wsp><wps:spPr><a:prstGeom prst="` + form + `"/></wps:spPr>` + more + `</wps:wsp>`
}

func boxed(s string) string { return `<w:txbxContent>` + paragraph(run(s)) + `</w:txbxContent>` }

const emblem = `<pic:pic><pic:blipFill><a:blip r:embed="image"/></pic:blipFill></pic:pic>`

// letterhead is a document with a picture, a header on its first page, a footer on the others, and a footnote.
func letterhead(t *testing.T, picture, body string) []byte {
	links := func(parts ...string) (s string) {
		for _, p := range parts {
			s += fmt.Sprintf(`<Relationship Id="%s" Type="x/%[1]s" Target="%[1]s"/>`, p)
		}
		return "<Relationships>" + s + "</Relationships>"
	}
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	for name, content := range map[string]string{
		"_rels/.rels": links("officeDocument"), "_rels/header.rels": links("image"), "image": picture,
		"_rels/officeDocument.rels": links("image", "header", "footer", "footnotes"),
		"officeDocument": `<document><body>` + body + `<sectPr><headerReference type="first" id="header"/>` +
			`<footerReference type="default" id="footer"/><pgMar header="600" footer="600"/><titlePg/></sectPr>` +
			`</body></document>`,
		"header": "<hdr>" + paragraph(run("{{CƠ QUAN}}")+
			piece(`<pict><shape style="width:40pt;height:60pt"><imagedata id="image"/></shape></pict>`)) + "</hdr>",
		"footer": "<ftr>" + paragraph(run("Mẫu 5, tờ ")+mark("begin")+piece("<instrText> PAGE </instrText>")+
			mark("separate")+run("7")+mark("end")+run("/")+
			`<fldSimple instr="NUMPAGES">`+run("9")+"</fldSimple>") + "</ftr>",
		"footnotes": `<footnotes><footnote id="4">` + paragraph(piece("<footnoteRef/>")+run(" Của {{họ tên}}")) +
			"</footnote></footnotes>",
	} {
		if err := writePart(w, name, strings.NewReader(content)); err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// redDot is a transparent PNG of 16 bits, which the PDF library does not take as it is.
func redDot(t *testing.T) string {
	dot := image.NewNRGBA64(image.Rect(0, 0, 3, 3))
	dot.Set(1, 1, color.NRGBA{R: 255, A: 255})
	var b strings.Builder
	if err := png.Encode(&b, dot); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestFiguresThatCannotBeShownAreNamed(t *testing.T) {
	dot := redDot(t)
	figure := func(y int, graphic string) string { return anchored("page", 0, y, 90, 90, "None", graphic) }
	for name, c := range map[string]struct {
		picture, runs string
		want          error
	}{
		"cut off":      {dot[:50], "", ErrPicture},
		"WMF":          {"\xd7\xcd\xc6\x9a", "", ErrPicture},
		"huge":         {"GIF89a\xff\xff\xff\xff\x00\x00\x00", "", ErrTooLarge},
		"linked":       {dot, figure(0, strings.Replace(emblem, "embed", "link", 1)), ErrPicture},
		"diagonal":     {dot, figure(0, outlined("line", "")), ErrPicture},
		"off the page": {dot, figure(900, outlined("rect", boxed("mất"))), layout.ErrNoRoom},
	} {
		if _, err := printed(letterhead(t, c.picture, paragraph(c.runs))); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
}

func TestWhatWordFitsOnALineStaysOnIt(t *testing.T) {
	cell := func(margins, look string) string { // the text is 51 points wide, the cell 55
		return `<tbl><tblPr>` + margins + `</tblPr><tblGrid><gridCol w="1100"/></tblGrid><tr><tc>` +
			paragraph(piece(look+`<t>VIỆT NAM.</t>`)) + `</tc></tr></tbl>`
	}
	for body, lines := range map[string]int{
		cell("", ""): 2,
		cell(`<tblCellMar><left w="0"/><right w="0"/></tblCellMar>`, ""):                     1,
		cell("", `<rPr><spacing val="-20"/></rPr>`):                                          1,
		`<p><pPr><tabs><tab pos="9700" leader="dot"/></tabs></pPr><r><tab/><t>;</t></r></p>`: 1,
	} {
		f, err := Open(packed(t, body))
		if err != nil {
			t.Fatal(err)
		}
		d, _ := f.Layout()
		pages, _ := d.Drawings()
		got := slices.CompactFunc(pages[0].Shapes, func(a, b layout.Shape) bool { return a.Y == b.Y })
		if len(got) != lines {
			t.Errorf("%s: %d lines, want %d", body, len(got), lines)
		}
	}
}

func TestATextBoxThatWouldLeaveTheSheetGoesToTheNextPage(t *testing.T) {
	box := paragraph(anchored("paragraph", 0, 600, 90, 40, "None", outlined("rect", boxed("cuối"))))
	on, _ := find(drawn(t, packed(t, lines("dòng", 25)+box)), "cuối")
	if len(on) != 1 {
		t.Errorf("the box is on the pages %v, want one", on)
	}
}
