// Package subjects finds dossiers by all whom their forms name, by their numbers in ministries' registers, and by the
// numbers of their letters and answers.
//
// The index follows the store's feed, so it also covers inherited dossiers and those of earlier releases. It holds
// only hashes, and a search reads each dossier that it points to: a name that was corrected is not found. Other
// services find dossiers by terms of their own in the same index: see [Follower].
package subjects

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"motcua/directory/normalize"
	"motcua/node/dossier"
	"motcua/node/store/party"
)

// Subject is a name or number that a dossier is found by.
type Subject struct {
	Text   string
	Source string       // the register, or the body that a letter went to; "" for what the form says
	Person party.Person // whose name or number it is, if anybody's
	terms  []string
}

// The bounds of what one dossier is found by.
const (
	maxSubjects  = 200
	maxNameWords = 5
)

// termOf is a text without what people type in different ways: marks, capitals, "số" and leading zeros.
func termOf(text string) string {
	return strings.TrimLeft(strings.TrimPrefix(normalize.Name(text), "so "), "0")
}

// named is found by its whole name, and by its last words: Vietnamese people are called by those.
func named(p party.Person) Subject {
	s := Subject{Text: p.Name, Person: p, terms: []string{termOf(p.Name)}}
	words := strings.Fields(s.terms[0])
	for i := max(1, len(words)-maxNameWords); i < len(words); i++ {
		s.terms = append(s.terms, strings.Join(words[i:], " "))
	}
	return s
}

// subjectsOf leaves out the applicant, by whom the lists find a dossier.
func subjectsOf(s dossier.Submission, own dossier.State, code string) (all []Subject) {
	for _, e := range own.Entries {
		terms := []string{termOf(e.Number), termOf(e.Number + "/" + string(e.Day[:len("2006")]))}
		all = append(all, Subject{Text: e.Reference(), Source: e.Register, terms: terms})
	}
	all = append(all, lettersOf(own, code)...)
	for _, p := range party.All(s) {
		all = append(all, named(p), Subject{Text: p.Identity, Person: p, terms: []string{termOf(p.Identity)}})
	}
	applicant := []string{"", termOf(s.Applicant.Name), termOf(s.Applicant.Identity)}
	all = slices.DeleteFunc(all, func(x Subject) bool { return slices.Contains(applicant, x.terms[0]) })
	return all[:min(len(all), maxSubjects)]
}

// lettersOf are the numbers of a chain's letters, as the standard form prints them, and of all answers.
func lettersOf(own dossier.State, code string) (all []Subject) {
	_, serial, _ := strings.Cut(code, "-")
	for i, r := range own.Referrals {
		if dossier.IsSent(r.Question) {
			all = append(all, numbered(r.Body, fmt.Sprintf("%s.%d/PC", serial, i+1)))
		}
		all = append(all, numbered(r.Body, r.Answer.Opinion.Number))
	}
	for _, c := range own.Children {
		all = append(all, numbered(c.To, c.Opinion.Number))
	}
	return all
}

// numbered is a document's number, which officers type with its date: "Số 777/QĐ-SNV ngày 24/11/2026". It is found
// by its first word with a digit, and by what that has before the slash.
func numbered(source, typed string) Subject {
	s := Subject{Text: typed, Source: source, terms: []string{termOf(typed)}}
	for word := range strings.FieldsSeq(typed) {
		if strings.ContainsFunc(word, unicode.IsDigit) {
			number := strings.TrimRight(word, ",;.")
			digits, _, _ := strings.Cut(number, "/")
			s.terms = append(s.terms, termOf(number), termOf(digits))
			break
		}
	}
	return s
}
