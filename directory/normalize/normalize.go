// Package normalize normalises Vietnamese text: it makes keys for searching and sorting. It is pure.
//
//   - [Fold] gives what a person types without a Vietnamese keyboard: lower case, no marks, đ as d. So "dang ky dat
//     dai" finds "Đăng ký đất đai".
//   - [Key] keeps the marks. It unifies composed and decomposed letters, and both ways to place the tone (hoà and
//     hòa, thuý and thúy).
//   - [Alike] is Fold for searching. It also unifies spellings with i and y.
//   - [Name] is Alike for names. It also reads the ƀ of the highland languages as b.
//
// Unicode normalisation handles neither the place of the tone nor đ, so this package does.
//
// A key holds only letters and digits, with one space between words. Compare keys; do not show them. Store a version
// number with a key, so that a later folding can be told apart. Fold must not change: stored rows of version 1 use
// it.
package normalize

import (
	"slices"
	"strings"
	"sync"
	"unicode"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"
	"golang.org/x/text/unicode/norm"
)

// MaxQuery bounds a query, in bytes. It has room for the pasted name of a procedure.
const MaxQuery = 2000

// Fold is the text in lower case without any mark, words separated by one space.
func Fold(s string) string {
	if folded, ok := foldLatin(s); ok {
		return folded
	}
	return strings.Join(anyWords(s), " ")
}

// Words are the folded words of the text, in order.
func Words(s string) []string {
	if folded := Fold(s); folded != "" {
		return strings.Split(folded, " ")
	}
	return nil
}

// anyWords defines the folding.
func anyWords(s string) (out []string) {
	for _, w := range split(s) {
		out = append(out, strip(w))
	}
	return out
}

// Line is the folded text with its punctuation, for reading what stands in it: white space is one space.
func Line(s string) string {
	if folded, ok := lineLatin(s); ok {
		return folded
	}
	return anyLine(s)
}

// anyLine defines [Line].
func anyLine(s string) string { return strip(strings.Join(strings.Fields(lower(s)), " ")) }

// Plain is the text without any mark and else as it is, for where each letter with one costs.
func Plain(s string) string { return strings.ReplaceAll(strip(norm.NFD.String(Respell(s))), "Đ", "D") }

// Key is the text in lower case with its marks, the tone of each word moved to its end.
func Key(s string) string {
	var out []string
	for _, w := range split(s) {
		out = append(out, toneLast(w))
	}
	return strings.Join(out, " ")
}

// split gives the words of a text in lower. A mark belongs to the letter before it.
func split(s string) []string {
	words := strings.FieldsFunc(lower(s), func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !unicode.Is(unicode.Mn, r)
	})
	return slices.DeleteFunc(words, func(w string) bool { return strip(w) == "" }) // marks alone
}

// lower gives the text in NFD and lower case.
func lower(s string) string {
	return norm.NFD.String(strings.Map(func(r rune) rune {
		if r == 'Ð' || r == 'ð' { // the Icelandic letter looks the same in capitals and gets typed for Đ
			return 'đ'
		}
		return unicode.ToLower(r)
	}, s))
}

// strip removes the marks of a text in NFD.
func strip(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == 'đ':
			return 'd'
		case unicode.Is(unicode.Mn, r):
			return -1
		}
		return r
	}, s)
}

// The five tone marks in NFD; the sixth tone has none. The other marks (circumflex, breve, horn) make other vowels.
const tones = "\u0300\u0301\u0303\u0309\u0323"

func toneLast(w string) string {
	var letters, tone strings.Builder
	for _, r := range w {
		if strings.ContainsRune(tones, r) {
			tone.WriteRune(r)
		} else {
			letters.WriteRune(r)
		}
	}
	return letters.String() + tone.String()
}

var collators = sync.Pool{New: func() any { return collate.New(language.Vietnamese, collate.Numeric) }}

// Sort sorts in Vietnamese alphabetical order of the names (a ă â … d đ e ê …), numbers by value (Phường 2 before
// Phường 10); names that sort alike keep their order.
func Sort[T any](items []T, name func(T) string) {
	unsorted := append([]T(nil), items...)
	for to, from := range alphabetical(len(items), func(i int) string { return name(items[i]) }) {
		items[to] = unsorted[from]
	}
}

// alphabetical returns the indexes of n names in the order of [Sort]. It is not generic, so Go compiles it once.
func alphabetical(n int, name func(i int) string) []int {
	c := collators.Get().(*collate.Collator)
	defer collators.Put(c)

	var buf collate.Buffer
	keys, order := make([][]byte, n), make([]int, n)
	for i := range n {
		keys[i] = slices.Clone(c.KeyFromString(&buf, norm.NFC.String(name(i))))
		order[i] = i
		buf.Reset()
	}

	slices.SortStableFunc(order, func(a, b int) int { return slices.Compare(keys[a], keys[b]) })
	return order
}
