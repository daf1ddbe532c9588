package layout

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// standIns read the same as signs that the font lacks.
var standIns = map[rune]string{
	'⁄': "/", '∕': "/", '′': "'", '″': `"`, '‹': "<", '›': ">", '∗': "*", '∙': "·", '⋅': "·", '∼': "~", '⁃': "-",
	'─': "—", '━': "—", '●': "•", '▪': "•", '■': "•", '◦': "•", '○': "o", '◻': "□", '❑': "□", '▢': "□", '⇒': "=>",
	'➔': "→", '➢': "•", '⩽': "≤", '⩾': "≥", '∆': "Δ", '⌀': "Ø", '∅': "Ø", '㎡': "m²", '㎥': "m³", '㎢': "km²",
	'✓': "[x]", '✔': "[x]", '˚': "°", '❒': "□", '❏': "□", '❐': "□", '◽': "□", '⬜': "□", '⎕': "□",
}

// withStandIns replaces the characters that the face lacks by others that read the same: Ⅳ by IV, ﬁ by fi. A fraction
// or a raised digit stays, for 1⅓ is not 11/3.
func (f face) withStandIns(s string) string {
	var b strings.Builder
	for _, r := range s {
		switch {
		case f.has(r) || unicode.In(r, unicode.No, unicode.Lm, unicode.Sm) && standIns[r] == "":
			b.WriteRune(r)
		case standIns[r] != "":
			b.WriteString(standIns[r])
		default:
			b.WriteString(norm.NFKC.String(string(r)))
		}
	}
	return b.String()
}

// smallDigit reads a raised or lowered digit that the font lacks. Raise is a part of the size.
func smallDigit(r rune) (digit rune, raise float64, ok bool) {
	switch {
	case r == '⁰' || r >= '⁴' && r <= '⁹':
		return '0' + r - '⁰', 0.33, true
	case r >= '₀' && r <= '₉':
		return '0' + r - '₀', -0.1, true
	}
	return r, 0, false
}

// Printable is a text that no [Document] is refused for: a character that the font lacks becomes its number, [U+4E2D].
// Its lines stay, and other white space becomes single blanks.
func Printable(s string) string {
	lines := strings.Split(clean(s), "\n")
	for i, line := range lines {
		line = strings.Join(strings.Fields(line), " ")
		for _, f := range []face{regular, bold, italic} {
			line = f.printable(f.withStandIns(line))
		}
		lines[i] = line
	}
	return strings.Join(lines, "\n")
}
