package catalogue

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"motcua/directory/lazy"
)

// decode brings the texts of a sheet to Unicode. Each that was written for an old font is told with its row.
func (r *bookReader) decode(s *Sheet) {
	likely := oldFontOf(s)
	for i, cells := range s.Rows {
		for j, v := range cells {
			if isMisread(v) { // no old font, though it looks like one
				continue
			}
			out, font := asMeant(v, likely)
			if font == "" {
				continue
			}
			cells[j] = out
			if r.mended == nil {
				r.mended = map[Place][]Finding{}
			}
			at := Place{r.file, s.Name, i + 1}
			r.mended[at] = append(r.mended[at], at.finding(EncodingMended, excerpt(out)))
		}
	}
}

// oldFontOf is the font that most texts of a sheet were written for, "" if some of its words are Unicode beyond doubt.
func oldFontOf(s *Sheet) string {
	count := map[string]int{}
	for _, cells := range s.Rows {
		for _, v := range cells {
			if strings.IndexFunc(v, func(r rune) bool { return r >= 0x1EA0 && r <= 0x1EF9 }) >= 0 {
				return ""
			}
			if _, font := asMeant(v, ""); font != "" {
				count[font]++
			}
		}
	}
	switch {
	case count["TCVN3"] > count["VNI"]:
		return "TCVN3"
	case count["VNI"] > 0:
		return "VNI"
	}
	return ""
}

// oldSpelling matches what TCVN3 and VNI write, and foreign names do not.
var oldSpelling = lazy.Regexp(`[¡-¯µ-¾]|[a-z][À-Þ]|(?i:[aeo][âäåà]|aê|eãn|[aeouyôö][ùøû]|öô)`)

// provenFont reads a text that is of an old font beyond doubt: by its spelling, or because several broken words all
// become Vietnamese syllables. For any other text, font is "".
func provenFont(text string) (meant, font string) {
	meant, font = asMeant(text, "")
	if font == "" || oldSpelling().MatchString(text) {
		return meant, font
	}
	if brokenWords(text) < 2 {
		return text, ""
	}

	for word := range strings.FieldsFuncSeq(meant, func(r rune) bool { return !unicode.IsLetter(r) }) {
		if stem, ok := strings.CutSuffix(word, "k"); ok { // Đắk Lắk
			word = stem + "c"
		}
		if accented, _ := syllables(word); accented > 0 && !syllable(word) {
			return text, ""
		}
	}
	return meant, font
}

// OldFont names a font from which [Sheet.Decode] converts texts, "" for none.
func (s *Sheet) OldFont() string {
	for _, cells := range s.Rows {
		for _, v := range cells {
			if _, font := provenFont(v); font != "" {
				return font
			}
		}
	}
	return ""
}

// Decode brings the texts of any sheet from old fonts to Unicode. UTF-8 that was once read as Latin-1 gets the sign of
// a damaged character, for its reader to tell.
// In a sheet of Unicode, only a text that proves its old font is converted: "König" is a name there.
func (s *Sheet) Decode() {
	hasOld := s.OldFont() != ""
	if hasOld && oldFontOf(s) != "" {
		new(bookReader).decode(s)
	}

	for _, cells := range s.Rows {
		for j, v := range cells {
			if isMisread(v) {
				cells[j] = v + string(utf8.RuneError)
			} else if hasOld {
				cells[j], _ = provenFont(v)
			}
		}
	}
}
