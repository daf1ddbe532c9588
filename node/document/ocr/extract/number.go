package extract

import (
	"slices"
	"strings"

	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

var (
	numberLabel = lazy.Regexp(`^\PL?(?:S[ốôỗồổóoáé6ỐÔÓ]|số)(?:[:;.,]+|$|\d)`)
	// The label as any reading gives it: "Số:", "$6:", "Sé6".
	anyLabel   = lazy.Regexp(`^(?:\S{1,4}?[:;]|[S$]\S{1,2} |S[ốôỐÔ])`)
	serialForm = lazy.Regexp(`^\d{1,6}[a-zA-D]?$`)
	// What follows the serial number: /2020, /2025/QĐ-UBND, -QĐ/TU, /TTr-CAT(PC04).
	symbolForm = lazy.Regexp(`^[/-](?:\d{4}|(?:\d{4}/)?\p{Lu}[\pL\d]+(?:[-./&][\pL\d]+)*(?:\(\w+\))?)$`)
	codeForm   = lazy.Regexp(`^[A-Z]{0,2}\d{2}[A-Z\d]{4,10}$`) // of a certificate: 37A8012345
)

// numberSpot finds "Số: …" in the head. Of several it takes one with a symbol, for a stamp of arrival has a number
// too.
func (s sheet) numberSpot() (out []spot) {
	for i := max(s.head.motto-4, 0); i < s.head.end; i++ {
		for _, l := range s.lines[i].phrases(4) {
			left := s.head.leftOf(l)
			if len(left) > 0 && (s.head.title < 0 || i < s.head.title) {
				l = left
			}
			at := slices.IndexFunc(l, func(w Word) bool { return numberLabel().MatchString(w.Text) })
			if at < 0 || Legible(l[:at]) > 0 || !hasNumber(l[at:]) {
				continue
			}
			v := spot{Field: Number, Box: l[at:].box(), words: l[at:], parse: parseNumber}
			if strings.ContainsAny(v.words.text(), "/-") {
				return []spot{v}
			}
			if out == nil && s.head.title >= 0 && i > s.head.title {
				v.parse = parseCode
				out = []spot{v}
			}
		}
	}
	return out
}

// hasNumber tells "Số: 12/…" from "Số định danh: …" and "Số 12 đường …".
func hasNumber(l line) bool {
	isProse := func(w Word) bool { return len(w.Text) > 2 && w.Text == strings.ToLower(w.Text) && isWord(w.Text) }
	return !slices.ContainsFunc(l[1:], isProse) && strings.ContainsAny(l.text(), "0123456789/") && len(l) <= 7
}

// numberIn is the text behind the label, without spaces and without the dots of a form's line.
func numberIn(l line) string {
	var out strings.Builder
	for word := range strings.FieldsSeq(anyLabel().ReplaceAllString(trimSpecks(l).text(), "")) {
		out.WriteString(strings.Trim(word, ".…:;,_|'‘’“”\"`"))
	}
	return strings.NewReplacer("ĐÐ", "Đ", "ÐĐ", "Đ", "Ð", "Đ", "§", "8", "–", "-", "—", "-").Replace(out.String())
}

// parseNumber returns the serial number and the symbol.
func parseNumber(l line) []part {
	text := numberIn(l)
	at := strings.IndexAny(text, "/-")
	if at < 0 {
		return nil
	}
	serial, symbol := part{text: text[:at]}, part{text: spellSymbol(text[at:]), confidence: 100} // it is no word
	serial.confidence = confidenceOf(l, strings.ToLower(serial.text))
	serial.text = strings.NewReplacer("I", "1", "l", "1").Replace(serial.text)
	if !serialForm().MatchString(serial.text) {
		serial.text = ""
	}
	if !symbolForm().MatchString(symbol.text) {
		symbol.text = ""
	}
	return []part{serial, symbol}
}

// confidenceOf is that of the shortest word that holds a text, 0 for none.
func confidenceOf(l line, text string) int {
	holders := l.where(func(w Word) bool { return strings.Contains(normalize.Line(w.Text), text) && !isWord(w.Text) })
	if len(holders) == 0 {
		return 0
	}
	return slices.MinFunc(holders, func(a, b Word) int { return len(a.Text) - len(b.Text) }).Confidence
}

func parseCode(l line) []part {
	if code := numberIn(l); codeForm().MatchString(code) {
		return []part{{text: code, confidence: confidenceOf(l, strings.ToLower(code))}}
	}
	return nil
}

var symbolWord = lazy.Regexp(`\pL+`)

// spellSymbol corrects the abbreviations that are always written in one way, and drops the marks that none has.
func spellSymbol(symbol string) string {
	return symbolWord().ReplaceAllStringFunc(symbol, func(word string) string {
		if word == "TIr" || word == "TTIr" || word == "TITr" {
			return "TTr"
		}
		for _, known := range []string{"QĐ", "NĐ", "HĐND", "UBND", "TTr", "TTg", "CTr"} {
			if normalize.Fold(word) == normalize.Fold(known) {
				return known
			}
		}
		var out strings.Builder
		for _, r := range word {
			if strings.ContainsRune("ĐđƯ", r) {
				out.WriteRune(r)
			} else {
				out.WriteString(normalize.Plain(string(r)))
			}
		}
		return out.String()
	})
}
