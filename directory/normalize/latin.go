package normalize

import (
	"strings"
	"sync"
	"unicode"
)

// What a character is folded to, if not to a letter or digit.
const (
	unlisted = 0
	dropped  = -1 // a mark
	between  = ' '
)

// latin has what [anyWords] makes of each character of Latin script and its punctuation. A page folds thousands of
// words, and normalising them takes ten times as long as this table.
var latin = sync.OnceValue(func() *[0x2070]rune {
	var table [0x2070]rune
	for _, block := range [][2]rune{{0, 0x36f}, {0x1e00, 0x1eff}, {0x2000, 0x206f}} {
		for r := block[0]; r <= block[1]; r++ {
			switch folded := []rune(strings.Join(anyWords("a"+string(r)+"a"), " ")); len(folded) {
			case 2:
				table[r] = dropped
			case 3:
				table[r] = folded[1]
			}
		}
	}
	return &table
})

// foldLatin is [Fold], unless the text has a character that the table lacks.
func foldLatin(s string) (folded string, ok bool) {
	table, apart := latin(), false
	var out strings.Builder
	out.Grow(len(s))
	for _, r := range s {
		switch {
		case int(r) >= len(table) || table[r] == unlisted:
			return "", false
		case table[r] == between:
			apart = out.Len() > 0
		case table[r] != dropped:
			if apart {
				out.WriteByte(between)
			}
			out.WriteRune(table[r])
			apart = false
		}
	}
	return out.String(), true
}

// lineLatin is [Line] for a text of ASCII and the table's letters.
func lineLatin(s string) (folded string, ok bool) {
	table := latin()
	var out strings.Builder
	out.Grow(len(s))
	for word := range strings.FieldsSeq(s) {
		if out.Len() > 0 {
			out.WriteByte(' ')
		}
		for _, r := range word {
			switch {
			case int(r) < len(table) && table[r] > between:
				out.WriteRune(table[r])
			case r <= unicode.MaxASCII:
				out.WriteRune(r)
			default:
				return "", false
			}
		}
	}
	return out.String(), true
}
