package catalogue

import (
	"bytes"
	"html"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	utf "golang.org/x/text/encoding/unicode"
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
	for _, w := range strings.Fields(normalize.Fold(s)) {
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

// InUTF8 reads a text in the encodings that spreadsheets choose by themselves: "Unicode text" is UTF-16, and plain
// CSV on a Vietnamese machine is Windows-1258. Charset is the encoding that the text names, "" for none. It counts
// only where the bytes leave a doubt, and known is false if it is none of these or Windows-1252. A text with a damaged
// letter among good ones stays as it is, for its reader to tell. The byte-order mark is dropped.
func InUTF8(b []byte, charset string) (text []byte, known bool) {
	decode := func(from encoding.Encoding) []byte {
		out, _ := from.NewDecoder().Bytes(b) // these decoders replace what they cannot read
		return out
	}
	if order, wide := byteOrder(b); wide {
		return norm.NFC.Bytes(decode(utf.UTF16(order, utf.UseBOM))), true
	}
	text, marked := bytes.CutPrefix(b, []byte("\uFEFF"))
	if marked || utf8.Valid(b) {
		return text, true
	}
	switch strings.ReplaceAll(strings.ToLower(charset), "-", "") {
	case "utf8":
		return b, true
	case "windows1252", "cp1252", "iso88591", "latin1":
		return decode(charmap.Windows1252), true
	case "", "usascii":
		if someLetter(b) {
			return b, true
		}
		fallthrough
	case "windows1258", "cp1258":
		return fontsOr1258(b, decode(charmap.Windows1258)), true
	}
	return b, false
}

// byteOrder tells whether a text is UTF-16: by its mark, or by the zero that every other byte of Latin letters is.
func byteOrder(b []byte) (_ utf.Endianness, wide bool) {
	if bytes.HasPrefix(b, []byte("\xff\xfe")) || bytes.HasPrefix(b, []byte("\xfe\xff")) {
		return utf.LittleEndian, true // the decoder follows the mark
	}
	var zeros [2]int
	b = b[:min(len(b), 400)]
	for i, c := range b {
		if c == 0 {
			zeros[i%2]++
		}
	}
	if zeros[0] > zeros[1] {
		return utf.BigEndian, zeros[0] > len(b)/4 && zeros[1] < zeros[0]/4
	}
	return utf.LittleEndian, zeros[1] > len(b)/4 && zeros[0] < zeros[1]/4
}

// fontsOr1258 chooses between a text in Windows-1258 and one for an old font, whose bytes are those of Windows-1252:
// the one with fewer broken words. The beginning tells.
func fontsOr1258(raw, out []byte) []byte {
	west, err := charmap.Windows1252.NewDecoder().Bytes(raw)
	if err != nil {
		return norm.NFC.Bytes(out)
	}
	head := func(b []byte) string { return strings.ToValidUTF8(string(b[:min(len(b), 64<<10)]), "") }
	least := brokenWords(head(norm.NFC.Bytes(out)))
	for _, f := range oldFonts {
		if brokenWords(f.read(head(west))) < least {
			return west // each cell is read as meant when its sheet is
		}
	}
	return norm.NFC.Bytes(out)
}

// someLetter tells whether a text has a letter beyond ASCII in UTF-8.
func someLetter(b []byte) bool {
	for len(b) > 0 {
		r, n := utf8.DecodeRune(b)
		if n > 1 && unicode.IsLetter(r) {
			return true
		}
		b = b[n:]
	}
	return false
}

// broken are signs of UTF-8 that was read as Windows-1252, and of letters that were never Unicode (TCVN3, VNI).
var broken = lazy.Regexp(
	"\uFFFD|Ã[\u0080-\u00BF\u0192\u2018-\u2122]|á[º»][\u0080-\u00BF\u2018-\u203A]?|Ä[\u0090\u2018]|" +
		"Ä[ƒŒ\u008D”•¬\u00AD]|Å[Ž\u008F¬\u00AD]|Æ€|Éƒ|Ì†|Ê¼|â€[˜™]|" + // ă, the highland letters, apostrophes
		"Æ[°¡¯]|[a-zA-Z][µ¸¶·¹¨©ª«¬®¦§][a-zA-Z ]|\\p{L}[\u00AD\u00B8\u00B5]\\p{L}")

// Mojibake tells whether a text shows letters that came out of a wrong encoding.
func Mojibake(s string) bool { return strings.ContainsFunc(s, mayBeBroken) && broken().MatchString(s) }

// mayBeBroken is true of a sign in each match of broken. Looking for one is many times quicker.
func mayBeBroken(r rune) bool { return r >= '¦' && r <= 'Ì' || r == '€' || r == utf8.RuneError }

// mend undoes one reading of UTF-8 as Windows-1252; false where that does not give a sound text.
func mend(s string) (string, bool) {
	if !Mojibake(s) {
		return s, false
	}
	var b []byte
	for _, r := range s {
		c, ok := charmap.Windows1252.EncodeRune(r)
		if !ok && r > 0xFF { // the places that Windows-1252 leaves empty are read as they are
			return s, false
		} else if !ok {
			c = byte(r)
		}
		b = append(b, c)
	}
	out := strings.ToValidUTF8(string(b), "\uFFFD")
	return out, !Mojibake(out) && out != s
}
