package wordimport

import (
	"cmp"
	"slices"
	"strings"
)

// readTitle finds the title below the letterhead, and the number of the form above it.
func (p *paper) readTitle(start int) {
	const farthest = 12 // lines
	below := p.lines[start:min(start+farthest, len(p.lines))]
	below = below[max(0, slices.IndexFunc(below, (*line).isTitle)):]
	for _, l := range below[:min(4, len(below))] {
		goesOn := p.title != "" && (l.bold || isUpper(l.text)) && (wordCount(p.title) < 5 || !notTitles.begin(l.text))
		begins := p.title == "" && (l.isTitle() || isUpper(l.text))
		if !begins && !goesOn || greetings.begin(l.text) || l.number != "" || strings.Contains(l.text, ":") {
			break
		}
		l.title = true
		p.title = join(" ", p.title, titleOf(l.text, p.title == ""))
	}
	for _, l := range p.lines[:start] {
		number := formNumber().FindString(l.text)
		p.source = cmp.Or(p.source, clip(oneLine(number), maxLabel))
		if rest := l.text[len(number):]; p.title == "" && letterTitles.begin(l.text) && !annexes.begin(rest) {
			p.title = capitalise(strings.TrimPrefix(titleOf(rest, true), "Mẫu "))
		}
	}
	p.title = clip(p.title, maxHint)
}

// titleOf is a line of a title, without blanks and in small letters.
func titleOf(text string, first bool) string {
	s := capitalise(wordingOf(anyDots().ReplaceAllString(text, " ")).label)
	if word := firstWords(s, 1); !first && !isUpper(word) {
		return strings.ToLower(word) + s[len(word):]
	}
	return s
}
