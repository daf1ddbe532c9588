package docx

import (
	"bytes"
	"errors"
	"strings"
	"testing"

	"motcua/node/document/layout"
)

func packed(t testing.TB, body string) []byte {
	b, err := Pack(`<w:document xmlns:w="w"><w:body>`+body+`</w:body></w:document>`, `<w:styles xmlns:w="w"/>`)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// printed takes a file the whole way: filled in, written, read again and printed.
func printed(b []byte) ([]byte, error) {
	f, err := Open(b)
	if err != nil {
		return nil, err
	}
	_, err = f.Fill(map[string]string{
		"ho ten": "Ánh <&>", "co quan": "xã Diên An", "noi dung": "một\nhai", "trong": "",
	})
	if err != nil {
		return nil, err
	}
	if b, err = f.Bytes(); err != nil {
		return nil, err
	}
	if f, err = Open(b); err != nil {
		return nil, err
	}
	d, err := f.Layout()
	if err != nil {
		return nil, err
	}
	return d.PDF()
}

func run(s string) string   { return `<w:r><w:t xml:space="preserve">` + s + `</w:t></w:r>` }
func piece(s string) string { return `<w:r>` + s + `</w:r>` }
func mark(s string) string  { return piece(`<w:fldChar w:fldCharType="` + s + `"/>`) }

func control(s string) string {
	return piece(`<w:fldChar w:fldCharType="begin"><w:ffData>`+s+`</w:ffData></w:fldChar>`) + mark("end")
}

// shown are paragraphs in the markup that Word writes, by what they print.
var shown = map[string]string{
	"Cho Ánh <&>, ÁNH <&>.": run("Cho {") + `<w:proofErr/>` + run("{Ho") + `<w:bookmarkStart/>` + run("\u0323 tên}") +
		run("}, {{ HO_TEN }}."),
	"một hai":        run("{{nội dung}}"),
	"gồm một hai và": run("gồm {{nội dung}} và{{trống}}"),
	"Việt":           run("Viê") + run("\u0323t"),
	"ngày 25/11": run("ngày ") + mark("begin") + piece(`<w:instrText>DATE</w:instrText>`) + mark("separate") +
		run("25/11") + mark("end"),
	"thấy": `<w:sdt><w:sdtPr/><w:sdtContent><w:hyperlink>` + run("thấy") + `</w:hyperlink></w:sdtContent></w:sdt>` +
		piece(`<w:rPr><w:vanish/></w:rPr><w:t>ẩn</w:t>`) + piece(`<w:commentReference/>`),
	"Hạnh phúc": run("Hạnh phúc") + piece(`<w:pict><v:line from="0,16pt" to="150pt,16pt"/></w:pict>`) +
		anchored("paragraph", 0, 16, 150, 0, "None", outlined("straightConnector1", "")),
	"BẢN SAO": piece(`<w:pict><v:shapetype/><v:shape style="position:absolute;width:1in;height:9pt"><v:textbox>` +
		boxed("BẢN SAO") + `</v:textbox></v:shape></w:pict>`),
	"1/2 ha, khóa IV, 30 m², CO2": run("1⁄2 ha, khóa Ⅳ, 30 ㎡, CO₂"),
	"[x] Có □ Nữ": control(`<checkBox><default val="0"/><checked/></checkBox>`) + run(" Có ") +
		control(`<checkBox><default val="0"/></checkBox>`) + run(" ") +
		control(`<ddList><result val="1"/><listEntry val="Nam"/><listEntry val="Nữ"/></ddList>`),
	"[x] Nam □": piece(`<w:sym w:font="Wingdings" w:char="F0FE"/>`) + run(" Nam ") +
		piece(`<w:rPr><w:rFonts w:ascii="Wingdings"/></w:rPr><w:t>o</w:t>`),
}

func TestWhatCannotBeShownIsNamed(t *testing.T) {
	for want, runs := range map[error]string{
		ErrChanges:   `<w:ins>` + run("không") + `</w:ins>`,
		ErrPicture:   piece(`<w:drawing><wp:extent cx="900000" cy="900000"/></w:drawing>`),
		ErrOldFont:   piece(`<w:rPr><w:rFonts w:ascii=".VnTime"/></w:rPr><w:t>ViÖt</w:t>`),
		ErrFeature:   `<m:oMath/>`,
		ErrMalformed: mark("begin") + run("mất"),
		ErrTooLarge:  run(strings.Repeat("a", MaxXML)),

		layout.MissingLetter('中'): run("中"),
		layout.MissingLetter('⅓'): run("1⅓"),
		layout.ErrNoRoom:          `<w:pPr><w:ind w:left="-9000"/></w:pPr>` + run("ngoài"),
	} {
		if _, err := printed(packed(t, "<w:p>"+runs+"</w:p>")); !errors.Is(err, want) {
			t.Errorf("%v, want %v", err, want)
		}
	}
}

func FuzzPrint(f *testing.F) {
	for _, runs := range shown {
		f.Add("<w:p>" + runs + "</w:p>")
	}
	f.Add(`<tbl><tblGrid><gridCol w="900"/></tblGrid>` +
		`<tr><tc><tcPr><vMerge/></tcPr><p><r><tab/></r></p></tc></tr></tbl>`)
	f.Add(ends(`<cols num="2"/>`) + ruledTable(tableRow("<tblHeader/>", lines("a", 1)), tableRow("", lines("b", 90))) +
		ends(across))
	f.Fuzz(func(t *testing.T, body string) {
		if b, err := printed(packed(t, body)); err == nil && !bytes.HasPrefix(b, []byte("%PDF")) {
			t.Errorf("neither an error nor a PDF: %.40q", b)
		}
	})
}
