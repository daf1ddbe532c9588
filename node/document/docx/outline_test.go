package docx

import (
	"errors"
	"fmt"
	"testing"
)

func TestOutline(t *testing.T) {
	const frame = `<pict><shape><textbox><txbxContent><p><r><t>a</t></r></p></txbxContent></textbox></shape></pict>`
	for _, c := range []struct {
		name, paragraph, want string
		err                   error
	}{
		{
			name: "only a tab to a dotted stop is a leader", want: "0 leader 1-2; 1; ",
			paragraph: `<pPr><tabs><tab pos="900"/><tab pos="5000" leader="dot"/></tabs></pPr><r><tab/><tab/></r>`,
		},
		{
			name: "boxes", want: "0 box 0-3 box 3-6 box 6-9 floating_box 9-12; 1; ",
			paragraph: `<r><t>☐</t><sym font="Wingdings" char="F06F"/><fldChar><checkBox/></fldChar>` +
				`<pict><rect style="position:absolute;width:12pt;height:12pt"/></pict></r>`,
		},
		{
			name: "hidden and raised text", want: "0 hidden 0-2 raised 2-3; 1; ",
			paragraph: `<r><rPr><vanish/></rPr><t>a</t><t>b</t></r><r><rPr><vertAlign val="superscript"/></rPr><t>1</t></r>`,
		},
		{
			name: "a fallback is counted and not read", want: "0; 1; 3; ",
			paragraph: `<r><AlternateContent><Choice><drawing>` + frame + `</drawing></Choice><Fallback>` + frame +
				`</Fallback></AlternateContent></r>`,
		},
		{name: "tracked changes", paragraph: `<ins><r><t>a</t></r></ins>`, err: ErrChanges},
		{name: "old font", paragraph: `<r><rPr><rFonts ascii=".VnTime"/></rPr><t>ViÖt</t></r>`, err: ErrOldFont},
	} {
		f, err := Open(packed(t, "<p>"+c.paragraph+"</p><p/>"))
		if err != nil {
			t.Fatal(err)
		}
		blocks, err := f.Outline()
		if !errors.Is(err, c.err) {
			t.Errorf("%s: error = %v, want %v", c.name, err, c.err)
		}
		got := ""
		for _, b := range blocks {
			got += fmt.Sprint(b.Paragraph.Index)
			for _, s := range b.Paragraph.Signs {
				got += fmt.Sprintf(" %s %d-%d", s.Kind, s.From, s.To)
			}
			got += "; "
		}
		if err == nil && got != c.want {
			t.Errorf("%s: outline = %q, want %q", c.name, got, c.want)
		}
	}
}
