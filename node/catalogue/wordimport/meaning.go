package wordimport

import "strings"

// meaningOf is the kind of answer that a label asks for, and the shared block if the kind does not tell it.
func meaningOf(label string) (Kind, string) {
	label, _, _ = strings.Cut(withoutBrackets(label), " … ")
	if _, own, ok := strings.Cut(label, ": "); ok {
		label = own
	}
	for _, m := range meanings {
		if m.begins.begin(label) && !m.unless.in(label) {
			return m.kind, m.block
		}
	}
	switch {
	case identities.in(firstWords(label, 5)) && !days.in(label) && !personNames.begin(label) && !decisions.in(label) &&
		(numbers.begin(label) || documents.begin(label)):
		return Identity, ""
	case days.end(label) && !periods.in(label):
		return Date, ""
	}
	return Line, ""
}

// isParty tells whether a label names a further person or body.
func isParty(label string) bool { return parties.begin(label) && !sameParty.in(label) }

// isShort tells whether one line is enough for an answer, however many the paper has.
func isShort(label string) bool { return parties.begin(label) || shortAnswers.begin(label) }
