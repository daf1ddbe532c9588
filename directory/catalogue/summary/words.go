package summary

import (
	"cmp"
	_ "embed"
	"strings"
	"sync"
)

// embeddedWords has an English name and everyday words for listed entries. A language model wrote them. A line is
// "CODE|English name|saying; saying; en: English saying".
//
//go:embed list_words.txt
var embeddedWords string

// wordsByCode holds what follows the code in each line. The texts are not copied.
var wordsByCode = sync.OnceValue(func() map[string]string {
	lines := map[string]string{}
	for line := range strings.Lines(embeddedWords) {
		if code, rest, ok := strings.Cut(line, "|"); ok && line[0] != '#' {
			lines[code] = rest
		}
	}
	return lines
})

// Sayings returns the everyday words, in both languages, that the program carries for the code of a listed entry.
// They still hold when the entry has become a procedure. A language model wrote them.
func (Book) Sayings(code string) (said []string) {
	_, sayings, _ := strings.Cut(wordsByCode()[code], "|")
	for saying := range strings.SplitSeq(sayings, ";") {
		if saying = strings.TrimSpace(saying); saying != "" {
			said = append(said, strings.TrimPrefix(saying, "en:"))
		}
	}
	return said
}

// translate gives an entry the English name that the program carries, unless it has one.
func (l *Listed) translate() {
	if cmp.Or(l.Card.Short.EN, l.Name.EN) == "" {
		l.Name.EN, _, _ = strings.Cut(wordsByCode()[l.Code], "|")
		l.Translated = l.Name.EN != ""
	}
}
