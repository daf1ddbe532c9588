package wordimport

import (
	"strings"

	"motcua/node/document/wordform"
)

// findOpenEnds gives a blank to each label of the body that has nothing behind it, and heads no other lines.
func (p *paper) findOpenEnds() {
	sibling := 0 // the rank of the line before, if that asks without a colon
	for i, l := range p.lines {
		next := &line{zone: Signature}
		for _, later := range p.lines[i+1 : min(i+4, len(p.lines))] {
			if !later.aside() && !later.givesUnit() || len(later.blanks) > 0 {
				next = later
				break
			}
		}
		follows := sibling == l.rank()
		sibling = 0
		if l.zone == "" && !l.title && l.endsOpen(next, follows) {
			if !endsInColon(l.text) {
				sibling = l.rank()
			}
			end := len(l.text)
			at := len(strings.TrimRight(l.text, " \t;"))
			ties := []wordform.Tie{tie("", l.spot(at, at))}
			l.blanks = append(l.blanks, blank{from: end, to: end, shape: open, ties: ties})
		}
	}
}

func (l *line) endsOpen(next *line, followsOpen bool) bool {
	const longest = 36 // words
	rest := l.before(len(l.blanks))
	label := wordingOf(rest).label
	answeredBelow := next.columns != nil || next.label != "" || next.onlyOptions() ||
		next.bare() && !hasLetters(withoutBrackets(next.text)) || next.aside() || ordinals.are(next.text)
	switch {
	case !hasLetters(rest) || wordCount(label) > longest || next.zone == "" && answeredBelow:
		return false
	case leadIns.end(label) && !fields.begin(label) || sentences.begin(label) || noteHeads.are(label):
		return false
	case !endsInColon(rest):
		asks := l.number != "" && len(l.blanks) == 0 && !strings.Contains(label, ":")
		return asks && (fields.begin(label) || followsOpen && !leadIns.begin(label)) &&
			wordCount(label) <= longest/2 && !l.heads(next)
	case greetings.begin(label):
		return next.rank() != rankDash && !next.besideGreeting
	case len(l.blanks) > 0:
		return wordCount(label) <= longest/3 && !endsLoose(label) && !l.onlyOptions() &&
			(!beginsLower(label) || wordCount(label) < 3 || next.number == "")
	case parties.begin(label) && wordCount(label) <= longest/3 && !parties.begin(next.text) && next.asks():
		return !groupHeads.begin(next.text) && !addressParts.begin(next.text)
	}
	return !l.heads(next)
}

func (l *line) asks() bool { return len(l.blanks) > 0 || endsInColon(l.text) }

// isEmptyItem tells that a line is a dash, with room for the answer behind it.
func (l *line) isEmptyItem() bool { return l.rank() == rankDash && strings.TrimSpace(l.text) == "" }

// heads tells whether the next line stands under this one.
func (l *line) heads(next *line) bool {
	switch {
	case next.zone != "", next.isEmptyItem():
		return false
	case next.number != "" && l.number != "":
		return next.rank() > l.rank() || next.number == "1." ||
			len(next.number) > len(l.number) && strings.HasPrefix(next.number, l.number)
	case next.number != "":
		return next.rank() >= rankDash || next.number == "1." || next.number == "a)"
	case isUpper(l.text) || addressParts.begin(next.text):
		return true
	case sentences.begin(next.text) || next.bare() || !next.asks():
		return strings.HasPrefix(next.text, "(1)")
	}
	return l.number != "" || l.bold && !next.bold || groupHeads.begin(l.text)
}
