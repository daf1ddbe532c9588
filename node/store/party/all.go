package party

import (
	"slices"
	"strings"

	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/form/meaning"
)

// All is [Of], followed by whatever else has a name or a personal number in the form: the rows of a list, a business.
// Those have no role.
func All(s dossier.Submission) []Person {
	all := Of(s)
	seen := func(s string) bool {
		return s == "" || slices.ContainsFunc(all, func(p Person) bool { return p.Name == s || p.Identity == s })
	}

	answers := answersOf(s)
	for _, id := range sorting.Keys(answers) {
		if p := personAt(answers, id); !seen(p.Name) || !seen(p.Identity) {
			all = append(all, p)
		}
	}
	return all
}

// personAt is whom one answer names, zero for nobody.
func personAt(answers meaning.Answers, id string) Person {
	for _, question := range []string{"_name", "_paper_number"} {
		if group, ok := strings.CutSuffix(id, question); ok {
			named := eligibility.PersonIn(eligibility.Answers(answers), group)
			return Person{Name: named.Name, Identity: named.Identity}
		}
	}
	if eligibility.BirthYear(answers[id]) != "" {
		return Person{Identity: answers[id]}
	}
	return Person{}
}
