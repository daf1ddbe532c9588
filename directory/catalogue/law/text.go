package law

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"motcua/directory"
	"motcua/directory/input"
)

// span is a text beside its plain form, on which patterns are matched. The plain form has one byte for each rune:
// lower case, without marks. So an index into one is an index into the other.
type span struct {
	runes []rune
	plain string
}

// spanOf cleans a text and makes one blank of all white space.
func spanOf(s string) span {
	runes := []rune(strings.Join(strings.Fields(input.Text(s)), " "))
	plain := make([]byte, len(runes))
	for i, r := range runes {
		plain[i] = plainByte(r)
	}
	return span{runes, string(plain)}
}

func plainByte(r rune) byte {
	switch {
	case r < utf8.RuneSelf:
		return byte(unicode.ToLower(r))
	case strings.ContainsRune("đĐðÐɖƉ", r): // the last four only look like it
		return 'd'
	case strings.ContainsRune("“”„«»", r):
		return '"'
	case strings.ContainsRune("／⁄∕", r):
		return '/'
	case unicode.Is(unicode.Pd, r) || r == '−':
		return '-'
	}
	if base := norm.NFD.PropertiesString(string(r)).Decomposition(); len(base) > 0 && base[0] < utf8.RuneSelf {
		return byte(unicode.ToLower(rune(base[0])))
	}
	return '?'
}

func (s span) String() string        { return string(s.runes) }
func (s span) cut(from, to int) span { return span{s.runes[from:to], s.plain[from:to]} }
func (s span) from(i int) span       { return s.cut(i, len(s.plain)) }

// trim drops blanks and punctuation at both ends.
func (s span) trim() span {
	const loose = " ,;:.-"
	s = s.from(len(s.plain) - len(strings.TrimLeft(s.plain, loose)))
	return s.cut(0, len(strings.TrimRight(s.plain, loose)))
}

// shorten cuts a text to at most so many characters, and marks the cut.
func shorten(s string, most int) string {
	if r := []rune(s[:min(len(s), (most+1)*utf8.UTFMax)]); len(r) > most {
		return strings.TrimSpace(string(r[:most-1])) + "…"
	}
	return s
}

// dayPattern matches a date in words or digits, and captures day, month and year.
const dayPattern = `(?:ngay ?)?(\d{1,2}),? ?(?:thang|[/.-]) ?(\d{1,2}),? ?(?:nam|[/.-]) ?(\d{4})\b`

// dayIn returns the date of the first match of a pattern that ends with dayPattern, "" for none.
func dayIn(pattern *regexp.Regexp, plain string) directory.Date {
	m := pattern.FindStringSubmatch(plain)
	if m == nil {
		return ""
	}
	day, _ := input.Date(strings.Join(m[len(m)-3:], "/"))
	return directory.Date(day)
}
