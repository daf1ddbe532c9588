package catalogue

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Lists of procedures from before Unicode were written for fonts: in .VnTime (TCVN3, also called ABC) and VNI-Times a
// cell that says "Thñ tôc" or "Thuû tuïc" looks like "Thủ tục". Nothing in the file names the encoding, so the words
// themselves have to: of the ways to read a text, the one that makes more Vietnamese syllables is meant.

// oldFont reads a text as if it were written for a font from before Unicode.
type oldFont struct {
	name string
	read func(string) string
}

var oldFonts = []oldFont{{"TCVN3", readTCVN3}, {"VNI", readVNI}}

// tcvn3 are the letters of TCVN 5712:1993 in the places where Latin-1 has others, each behind the letter in whose
// place it is.
const tcvn3 = "¡Ă¢Â£Ê¤Ô¥Ơ¦Ư§Đ¨ă©âªê«ô¬ơ\u00adư®đ¯Ằµà¶ả·ã¸á¹ạºẲ»ằ¼ẳ½ẵ¾ắ¿ẴÀẮÁẦÂẨÃẪÄẤÅỀÆặÇầÈẩÉẫÊấËậÌèÍỂÎẻÏẽÐéÑẹÒềÓểÔễÕếÖệ×ìØỉÙỄÚẾÛỒÜĩÝíÞịßòàỔáỏâõãóä" +
	"ọåồæổçỗèốéộêờëởìỡíớîợïùðỖñủòũóúôụõừöử÷ữøứùựúỳûỷüỹýýþỵ"

// vniMarks are the marks of VNI, each behind a vowel: a tone, or the sign of another vowel with its tone. Capitals
// have their own.
var vniMarks = map[rune]string{
	'ù': "\u0301", 'ø': "\u0300", 'û': "\u0309", 'õ': "\u0303", 'ï': "\u0323",
	'â': "\u0302", 'á': "\u0302\u0301", 'à': "\u0302\u0300", 'å': "\u0302\u0309", 'ã': "\u0302\u0303",
	'ä': "\u0302\u0323",
	'ê': "\u0306", 'é': "\u0306\u0301", 'è': "\u0306\u0300", 'ú': "\u0306\u0309", 'ü': "\u0306\u0303",
	'ë': "\u0306\u0323",
}

// vniLetters are the letters of VNI that stand for themselves.
var vniLetters = map[rune]string{
	'ô': "ơ", 'ö': "ư", 'ñ': "đ", 'æ': "ỉ", 'ó': "ĩ", 'ò': "ị", 'î': "ỵ", 'ì': "ì", 'í': "í",
}

func readVNI(s string) string {
	var b strings.Builder
	vowel := false // the last letter takes marks
	for _, r := range s {
		low := unicode.ToLower(r)
		letter, own := vniLetters[low]
		mark := vniMarks[low]
		switch {
		case vowel && mark != "":
			b.WriteString(mark)
			vowel = false
			continue
		case own && r != low:
			b.WriteString(strings.ToUpper(letter))
		case own:
			b.WriteString(letter)
		default:
			b.WriteRune(r)
		}
		vowel = strings.ContainsRune("aeouyôö", low)
	}
	return norm.NFC.String(b.String())
}

var tcvn3Letters = func() map[rune]rune {
	out, pairs := map[rune]rune{}, []rune(tcvn3)
	for i := 0; i < len(pairs); i += 2 {
		out[pairs[i]] = pairs[i+1]
	}
	return out
}()

func readTCVN3(s string) string {
	return strings.Map(func(r rune) rune {
		if l, ok := tcvn3Letters[r]; ok {
			return l
		}
		return r
	}, s)
}

// old tells whether a text could be of an old font: it has letters or signs of Latin-1, and none that only Unicode
// has.
func old(s string) bool {
	beyond := false
	for _, r := range s {
		switch {
		case r >= 0x100 && (unicode.IsLetter(r) || unicode.Is(unicode.Mn, r)):
			return false
		case r > 0xA0:
			beyond = beyond || r <= 0xFF
		}
	}
	return beyond
}

// brokenWords counts the words beyond ASCII that are no syllables.
func brokenWords(s string) int {
	all, good := syllables(s)
	return all - good
}

// asMeant reads a text of an old font as Unicode; font is "" for a text that is right as it stands. A text that could
// be either is of the font that its neighbours have, which likely names.
func asMeant(s, likely string) (out, font string) {
	if !old(s) {
		return s, ""
	}
	out, least, glued := s, brokenWords(s), signs(s)
	for _, f := range oldFonts {
		read := f.read(s)
		all, good := syllables(read)
		n := all - good
		if good > 0 && (n < least || n == least && (f.name == likely || n == 0 && glued && f.name == "TCVN3")) {
			out, font, least = read, f.name, n
		}
	}
	return out, font
}

// signs tells whether signs of Latin-1 stand beside letters, as they do in texts of TCVN3 alone.
func signs(s string) bool {
	last := ' '
	for _, r := range s {
		if r > 0xA0 && r < 0xC0 && r != 'ª' && r != 'º' && r != '²' && r != '³' && r != '°' && r != '·' &&
			r != '´' && unicode.IsLetter(last) ||
			unicode.IsLetter(r) && strings.ContainsRune("®¨©«¬\u00ad¦§", last) {
			return true
		}
		last = r
	}
	return false
}
