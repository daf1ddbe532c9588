package catalogue

import (
	"slices"
	"strings"
)

// decode brings the texts of a sheet to Unicode. Each that was written for an old font is told with its row.
func (r *bookReader) decode(s *Sheet) {
	likely := oldFontOf(s)
	for i, cells := range s.Rows {
		for j, v := range cells {
			if _, utf := mend(v); utf { // UTF-8 that was read as Latin-1, which is mended later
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
			r.mended[at] = append(r.mended[at], Finding{Code: EncodingMended, Place: at, Args: []string{excerpt(out)}})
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

// OldFont names the font from which [Sheet.Decode] converts a sheet, "" for none. Foreign names are no sign of one:
// some text must have two broken words, and become Vietnamese as a whole.
func (s *Sheet) OldFont() string {
	font := oldFontOf(s)
	proves := func(text string) bool {
		meant, from := asMeant(text, font)
		return from != "" && brokenWords(meant) == 0 && (brokenWords(text) > 1 || signs(text))
	}
	if font == "" || !slices.ContainsFunc(s.Rows, func(row []string) bool { return slices.ContainsFunc(row, proves) }) {
		return ""
	}
	return font
}

// Decode brings the texts of any sheet to Unicode: those of old fonts, and UTF-8 that was read as Latin-1.
// A sheet in Unicode has no old font: "König" is a name there.
func (s *Sheet) Decode() {
	if s.OldFont() != "" {
		new(bookReader).decode(s)
	}
	for _, cells := range s.Rows {
		for j, v := range cells {
			if better, ok := mend(v); ok {
				cells[j] = better
			}
		}
	}
}
