package docx

import (
	"strings"

	"motcua/directory/lazy"
)

var oldFont = lazy.Regexp(`^(?i:\.vn|vni-)`)

// sharedCodes are Vietnamese letters in Unicode, and other letters in TCVN3 and VNI.
const sharedCodes = "àáâãèéêìíòóôõùúýÀÁÂÃÈÉÊÌÍÒÓÔÕÙÚÝ"

// isRecoded tells whether a text is in TCVN3 or VNI. A file that was converted to Unicode often keeps such a font in
// its styles, so the font alone does not tell.
func (r *reader) isRecoded(text *element, font string) bool {
	isHigh := func(c rune) bool { return c > 0xa0 && c <= 0xff }
	if !strings.ContainsFunc(text.Text(), isHigh) || !oldFont().MatchString(font) {
		return false
	}

	isForeign := func(c rune) bool { return isHigh(c) && !strings.ContainsRune(sharedCodes, c) }
	ownFont := properties{child(text.Parent(), "rPr")}.get("rFonts", "hAnsi", "ascii")
	converted := hasUnicodeLetters(text) || r.unicode && ownFont != font
	return !converted || strings.ContainsFunc(text.Text(), isForeign)
}

func hasUnicodeLetters(text *element) bool {
	return strings.ContainsFunc(text.Text(), func(c rune) bool { return c >= 'Ạ' && c <= 'ỹ' })
}
