package catalogue

import (
	"html"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// hasWords tells whether words stand in a folded text, as whole words.
func hasWords(text, words string) bool {
	return words != "" && strings.Contains(" "+text+" ", " "+words+" ")
}

// slug makes an id of a text: a-z, 0-9 and _, at most 40, "x" where nothing is left.
func slug(s string) string {
	var b strings.Builder
	for w := range strings.FieldsSeq(normalize.Fold(s)) {
		ascii := strings.Map(func(r rune) rune {
			if r > unicode.MaxASCII {
				return -1
			}
			return r
		}, w)
		if b.Len() > 0 && b.Len()+1+len(ascii) > maxSlug {
			break
		}
		if b.Len() > 0 && ascii != "" {
			b.WriteByte('_')
		}
		b.WriteString(ascii[:min(len(ascii), maxSlug)])
	}
	if b.Len() == 0 {
		return "x"
	}
	return b.String()
}

const maxSlug = 36

// unique returns the id, with a number where it is taken, and takes it. Taken holds the last number that each id got.
func unique(id string, taken map[string]int) string {
	out := id
	for taken[out] > 0 {
		taken[id]++
		out = id + "_" + strconv.Itoa(taken[id])
	}
	taken[out] = 1
	return out
}

var (
	blanks = lazy.Regexp(`[\t\p{Zs}]+`)
	breaks = lazy.Regexp(`(?i)<br\s*/?>|</p>|</li>|</div>`)
	tags   = lazy.Regexp(`(?i)</?(p|b|i|u|em|strong|span|div|li|ul|ol|font|a|br|table|tbody|tr|td)(\s[^<>]*)?>`)
	lines  = lazy.Regexp(` *\n[\n ]*`)
)

// Clean is a text as it may be published: NFC, no control or unseen characters, no white space at its ends, single
// spaces and line breaks.
func Clean(s string) string {
	s = strings.Map(func(r rune) rune {
		switch {
		case r == '\n' || r == '\t':
			return r
		case r == '\r' || r == '\u2028' || r == '\u2029' || r == '\v' || r == '\f':
			return '\n'
		case unicode.IsControl(r) || unicode.Is(unicode.Cf, r) || unicode.Is(unicode.Co, r):
			return -1
		case r >= 0xFFFE && r&0xFFFE == 0xFFFE:
			return -1
		}
		return r
	}, strings.ToValidUTF8(s, "\uFFFD"))
	s = norm.NFC.String(s)
	return strings.TrimSpace(lines().ReplaceAllString(blanks().ReplaceAllString(s, " "), "\n"))
}

// unmarkup takes the tags and entities of a web page out of a text, and tells whether there were any.
func unmarkup(s string) (string, bool) {
	out := tags().ReplaceAllString(breaks().ReplaceAllString(s, "\n"), " ")
	if strings.Contains(out, "&") {
		out = html.UnescapeString(out)
	}
	return out, out != s
}

// misreadSigns are those of UTF-8 that was read as Windows-1252.
const misreadSigns = "Ã[\u0080-\u00BF\u0192\u2018-\u2122]|á[º»][\u0080-\u00BF\u2018-\u203A]?|Ä[\u0090\u2018]|" +
	"Ä[ƒŒ\u008D”•¬\u00AD]|Å[Ž\u008F¬\u00AD]|Æ€|Éƒ|Ì†|Ê¼|â€[˜™]|" + // ă, the highland letters, apostrophes
	"Æ[°¡¯]"

var (
	misread = lazy.Regexp(misreadSigns)
	// broken also matches letters that were never Unicode (TCVN3, VNI).
	broken = lazy.Regexp(misreadSigns + "|\uFFFD|[a-zA-Z][µ¸¶·¹¨©ª«¬®¦§][a-zA-Z ]|\\p{L}[\u00AD\u00B8\u00B5]\\p{L}")
)

func isMisread(s string) bool {
	return strings.ContainsFunc(s, mayBeBroken) && misread().MatchString(s)
}

// Mojibake tells whether a text shows letters that came out of a wrong encoding.
func Mojibake(s string) bool { return strings.ContainsFunc(s, mayBeBroken) && broken().MatchString(s) }

// mayBeBroken is true of a sign in each match of broken. Looking for one is many times quicker.
func mayBeBroken(r rune) bool { return r >= '¦' && r <= 'Ì' || r == '€' || r == utf8.RuneError }
