package idcard

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/unicode/norm"

	"motcua/directory/normalize"
)

const (
	// marks are the five tones, the circumflex, the breve, the horn and the macron.
	marks        = "\u0300\u0301\u0303\u0309\u0323\u0302\u0306\u031b\u0304"
	nameSigns    = " -." + "'’‘ʼʻ`´"
	addressSigns = nameSigns + "0123456789–,/()+&:;_#"
)

// recoded undoes UTF-8 that was typed byte by byte in a code page. Right Vietnamese is no UTF-8 in any of them, and
// is returned as it is.
func recoded(s string) string {
	for _, page := range []*charmap.Charmap{
		charmap.Windows1252, charmap.Windows1258, charmap.CodePage437, charmap.CodePage850,
	} {
		if b, ok := bytesIn(page, s); ok && utf8.Valid(b) {
			return string(b)
		}
	}
	return s
}

// bytesIn encodes text in a code page. Windows types a byte that the page lacks as the control of that number.
func bytesIn(page *charmap.Charmap, s string) (out []byte, ok bool) {
	for _, r := range s {
		b, ok := page.EncodeRune(r)
		if unicode.IsControl(r) {
			b, ok = byte(r), true
		}
		if !ok {
			return nil, false
		}
		out = append(out, b)
	}
	return out, true
}

// withoutCapsLock turns the letters of the keyboard back. Others may have been turned or not: they follow their word.
func withoutCapsLock(s string) string {
	if !strings.ContainsFunc(s, func(r rune) bool { return 'A' <= r && r <= 'Z' }) {
		return strings.ToUpper(s)
	}
	before := ' '
	return strings.Map(func(r rune) rune {
		upper := 'a' <= r && r <= 'z' || r > unicode.MaxASCII && !unicode.In(before, unicode.L, unicode.Mn)
		if before = r; upper {
			return unicode.ToUpper(r)
		}
		return unicode.ToLower(r)
	}, s)
}

// misplacedCapital is what a wrong code page leaves of "à" once its second byte has become a blank: "HoÃ ng".
var misplacedCapital = regexp.MustCompile(`\p{Ll}[ÃÂ]`)

// caron is a mark of č, and of the vowels where it is typed for a breve. A wrong code page makes š and ž.
var caron = regexp.MustCompile(`(?i)([caeiou][\x{302}\x{31b}]?)\x{30c}`)

// unspoilt returns a text in the letters of Vietnamese and the highland languages, with some signs; "" for any other.
func unspoilt(s, signs string) string {
	s = strings.NewReplacer("Ð", "Đ", "ð", "đ").Replace(s) // the Icelandic letter stands in for it in Latin-1
	foreign := func(r rune) bool {
		return !(r <= unicode.MaxASCII && unicode.IsLetter(r)) && !strings.ContainsRune("đĐƀɃ"+marks+signs, r)
	}
	bare := caron.ReplaceAllString(norm.NFD.String(s), "$1")
	if strings.ContainsFunc(bare, foreign) || misplacedCapital.MatchString(s) {
		return ""
	}
	return s
}

// maimed is a folded word that has lost its vowel, as "Vn", "Trn" and "Nguyn" have.
var maimed = regexp.MustCompile(`\b([b-df-hj-np-tv-xz]{2,}|[a-z]*uyn)\b`)

// lacksLetters tells whether a scanner seems to have dropped or flattened the letters that its keyboard has not.
func lacksLetters(s string) bool {
	beyond := func(last rune) bool { return strings.ContainsFunc(s, func(r rune) bool { return r > last }) }
	return !beyond(unicode.MaxASCII) || !beyond(unicode.MaxLatin1) && maimed.MatchString(normalize.Fold(s))
}
