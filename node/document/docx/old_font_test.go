package docx

import (
	"errors"
	"testing"
)

func TestUnicodeIsReadUnderAStyleWithAnOldFont(t *testing.T) {
	const styles = `<styles><style type="paragraph" default="1" styleId="n"><rPr><rFonts ascii=".VnTime"/></rPr></style>` +
		`</styles>`
	for runs, want := range map[string]error{
		run("Giấy ") + run("phép"): nil,
		run("Giấy ") + run("ViÖt"): ErrOldFont,
		run("Sè"):                  ErrOldFont,
		run("Giấy ") + piece(`<rPr><rFonts ascii=".VnTime"/></rPr><t>Sè</t>`): ErrOldFont,
	} {
		file, err := Pack("<document><body>"+paragraph(runs)+"</body></document>", styles)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := printed(file); !errors.Is(err, want) {
			t.Errorf("%s: error = %v, want %v", runs, err, want)
		}
	}
}
