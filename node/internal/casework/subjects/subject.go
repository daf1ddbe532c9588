// Package subjects finds dossiers by all whom their forms name, and by their numbers in ministries' registers.
//
// The index follows the store's feed, so it also covers inherited dossiers and those of earlier releases. It holds
// only hashes, and a search reads each dossier that it points to: a name that was corrected is not found.
package subjects

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/fold"
	"motcua/node/dossier"
)

// Subject is a name or number that a dossier is found by.
type Subject struct {
	Text     string
	Register string // that has given the number, "" for what the form says
	terms    []string
}

// The bounds of what one dossier is found by.
const (
	maxSubjects  = 200
	maxNameWords = 5
)

// termOf is a text without what people type in different ways: marks, capitals, "số" and leading zeros.
func termOf(text string) string {
	return strings.TrimLeft(strings.TrimPrefix(fold.Name(text), "so "), "0")
}

// named is found by its whole name, and by its last words: Vietnamese people are called by those.
func named(name string) Subject {
	s := Subject{Text: name, terms: []string{termOf(name)}}
	words := strings.Fields(s.terms[0])
	for i := max(1, len(words)-maxNameWords); i < len(words); i++ {
		s.terms = append(s.terms, strings.Join(words[i:], " "))
	}
	return s
}

// subjectsOf leaves out the applicant, by whom the lists find a dossier.
func subjectsOf(s dossier.Submission, entries []dossier.Registered) (all []Subject) {
	for _, e := range entries {
		terms := []string{termOf(e.Number), termOf(e.Number + "/" + string(e.Day[:len("2006")]))}
		all = append(all, Subject{Text: e.Reference(), Register: e.Register, terms: terms})
	}
	if s.Intake != nil {
		all = append(all, named(s.Intake.Filer.Name))
	}
	var answers any
	_ = json.Unmarshal(s.Answers, &answers) // a dossier on paper has none
	all = appendAnswers(all, "", answers)
	applicant := []string{"", termOf(s.Applicant.Name), termOf(s.Applicant.Identity)}
	all = slices.DeleteFunc(all, func(x Subject) bool { return slices.Contains(applicant, x.terms[0]) })
	return all[:min(len(all), maxSubjects)]
}

// appendAnswers adds the names and identity numbers of a form. It knows them by the ids of their questions.
func appendAnswers(all []Subject, id string, answer any) []Subject {
	switch v := answer.(type) {
	case map[string]any:
		for _, part := range slices.Sorted(maps.Keys(v)) {
			all = appendAnswers(all, id+"_"+part, v[part])
		}
	case []any:
		for _, row := range v {
			all = appendAnswers(all, id, row)
		}
	case string:
		switch {
		case strings.HasSuffix(id, "_name"):
			all = append(all, named(v))
		case strings.HasSuffix(id, "_paper_number"), len(v) == 12 && strings.Trim(v, "0123456789") == "":
			all = append(all, Subject{Text: v, terms: []string{termOf(directory.NormalIdentity(v))}})
		}
	}
	return all
}
