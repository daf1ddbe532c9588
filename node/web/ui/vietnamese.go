package ui

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"golang.org/x/net/html"
)

// markVietnamese writes an English page with lang="vi" on its Vietnamese words, so that a screen reader pronounces
// them (WCAG 3.1.2). They come from the catalogue and from users, also inside English sentences, so no template knows
// where they are. Elements that name their language are left alone. The mark is a bdi element: no style applies to it.
//
// The page comes from html/template: it has no comments, its names are in lower case, and "<" and ">" only bound tags.
func markVietnamese(out *bytes.Buffer, page []byte) {
	skipped, depth, option := "", 0, false // the element that is left alone, and how many of its name are open
	for rest := string(page); rest != ""; {
		var text, tag string
		text, tag, rest = cutTag(rest)
		switch {
		case option:
			markOption(out, text)
		case depth == 0:
			markText(out, text)
		default:
			out.WriteString(text)
		}
		out.WriteString(tag)

		name, nesting := elementOf(tag)
		hasLang := strings.Contains(tag, ` lang="`)
		option = false
		switch {
		case depth == 0 && nesting > 0 && leftAlone(name, hasLang):
			skipped, depth, option = name, 1, name == "option" && !hasLang
		case depth > 0 && name == skipped:
			depth += nesting
		}
	}
}

// cutTag divides HTML at its first tag. The tag is "" if there is none.
func cutTag(html string) (text, tag, rest string) {
	from := strings.IndexByte(html, '<')
	if from < 0 {
		return html, "", ""
	}
	length := strings.IndexByte(html[from:], '>') + 1
	if length == 0 {
		return html, "", ""
	}
	return html[:from], html[from : from+length], html[from+length:]
}

// elementOf returns the name in a tag. Nesting is 1 for a start tag, -1 for an end tag, and 0 for one that is both.
func elementOf(tag string) (name string, nesting int) {
	switch {
	case tag == "", strings.HasSuffix(tag, "/>"):
		return "", 0
	case tag[1] == '/':
		return tag[len("</") : len(tag)-1], -1
	}
	return tag[1:strings.IndexAny(tag, " \n>")], 1
}

// leftAlone tells whether an element names its language, or can hold no mark.
func leftAlone(element string, hasLang bool) bool {
	switch element {
	case "title", "textarea", "script", "svg", "option":
		return true
	case "html", "input", "img":
		return false
	}
	return hasLang
}

// markOption marks the start tag that out ends with, if all of the option's text is Vietnamese.
func markOption(out *bytes.Buffer, text string) {
	foreign := func(w string) bool { return classOf(w) == notVietnamese }
	if len(vietnameseRuns(text)) > 0 && !slices.ContainsFunc(strings.Fields(text), foreign) {
		out.Truncate(out.Len() - len(">"))
		out.WriteString(` lang="vi">`)
	}
	out.WriteString(text)
}

func markText(out *bytes.Buffer, text string) {
	done := 0
	for _, r := range vietnameseRuns(text) {
		for _, part := range [...]string{text[done:r.from], `<bdi lang="vi">`, text[r.from:r.to], `</bdi>`} {
			out.WriteString(part)
		}
		done = r.to
	}
	out.WriteString(text[done:])
}

// run is a part of a text, in bytes.
type run struct{ from, to int }

// vietnameseRuns finds the phrases that have a word with Vietnamese letters, or two capitalised syllables in a row, as
// "Nha Trang". A run begins and ends at white space, so it never divides a code or an entity.
func vietnameseRuns(text string) (out []run) {
	if !mayBeVietnamese(text) {
		return nil
	}

	var open run
	sure, afterName, at := false, false, 0
	end := func() {
		if sure {
			out = append(out, open)
		}
		open, sure = run{}, false
	}
	for word := range strings.FieldsSeq(text) {
		from := at + strings.Index(text[at:], word)
		at = from + len(word)
		class := classOf(word)
		capital := word[0] >= 'A' && word[0] <= 'Z'
		switch {
		case class == notVietnamese:
			end()
		case class != either || capital && open.to == from-1 && from > 1: // the "An" of "Nguyễn Văn An"
			if open.to == 0 {
				open.from = from
			}
			open.to, sure = at, sure || class == accented || capital && afterName
		}
		afterName = capital && class == bare
	}
	end()
	return out
}

// mayBeVietnamese is false for most English texts: those in ASCII with at most one capital letter.
func mayBeVietnamese(text string) bool {
	capitals := 0
	for _, c := range []byte(text) {
		if 'A' <= c && c <= 'Z' {
			capitals++
		}
		if c > unicode.MaxASCII || capitals > 1 {
			return true
		}
	}
	return false
}

// wordClass is how Vietnamese a word looks.
type wordClass uint8

const (
	notVietnamese wordClass = iota
	either                  // a number, a sign, or a syllable that is a common English word
	bare                    // a Vietnamese syllable without accents
	accented
)

// plainWords has the class of each word without accents that may be Vietnamese.
var plainWords = sync.OnceValue(func() map[string]wordClass {
	const (
		onsets = "b c ch d g gh gi h k kh l m n ng ngh nh p ph qu r s t th tr v x"
		rhymes = "a ai am an ang anh ao au ay e em en eng eo i ia im in inh iu " +
			"o oa oai oan oang oanh oay oe oi om on ong u ua ui um un ung uy y"
		alsoEnglish = "a am an be by can day do go he i in may me my no on pay say so than the them then to"
	)
	all := map[string]wordClass{"": either}
	for rhyme := range strings.FieldsSeq(rhymes) {
		all[rhyme] = bare
		for onset := range strings.FieldsSeq(onsets) {
			all[onset+rhyme] = bare
		}
	}
	for word := range strings.FieldsSeq(alsoEnglish) {
		all[word] = either
	}
	return all
})

// oneSyllable tells "Hòa" from "José" and "café".
var oneSyllable = regexp.MustCompile(`^[b-df-hj-np-tv-xz]*[aeiouyàáâãèéêìíòóôõùúý]+[cghmnpt]*$`)

func classOf(word string) wordClass {
	if strings.ContainsFunc(word, onlyVietnamese) {
		return accented
	}

	word = strings.TrimFunc(html.UnescapeString(word), func(r rune) bool { return !unicode.IsLetter(r) })
	if len(word) > len("nghiêng") { // no other syllable is longer
		return notVietnamese
	}

	lower := make([]byte, 0, 16) // on the stack
	for _, r := range word {
		lower = utf8.AppendRune(lower, unicode.ToLower(r))
	}
	switch {
	case utf8.RuneCount(lower) == len(lower):
		return plainWords()[string(lower)]
	case oneSyllable.MatchString(string(lower)):
		return accented
	}
	return notVietnamese
}

// onlyVietnamese tells the letters that the languages of western Europe lack.
func onlyVietnamese(r rune) bool {
	return r >= 'Ạ' && r <= 'ỹ' || r > unicode.MaxLatin1 && strings.ContainsRune("ăđĩũơưĂĐĨŨƠƯ", r)
}
