package warnings

import (
	"strings"

	"motcua/directory/normalize"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/form/meaning"
	"motcua/node/dossier/warning"
)

// OfBirthYear compares a year of birth with that in a personal number. Other numbers have none.
func OfBirthYear(year, identity string) warning.List {
	inNumber := eligibility.BirthYear(identity)
	if year == "" || inNumber == "" || year == inNumber {
		return nil
	}
	return warning.List{warning.New(BirthYear, year, identity, inNumber)}
}

// birthYears checks each date of birth in the form.
func birthYears(s warning.Subject) (found warning.List, _ error) {
	filed := s.Root.Submission
	answers := eligibility.ReadAnswers(filed.Answers)
	for _, id := range sorting.Keys(answers) {
		if group, ok := strings.CutSuffix(id, string(meaning.Born)); ok {
			year, _, _ := strings.Cut(answers[id], "-")
			identity := identityIn(answers, strings.TrimRight(group, "._"), filed.Applicant)
			found = append(found, OfBirthYear(year, identity)...)
		}
	}
	return found, nil
}

// identityIn is the number in a group of questions. A form need not repeat that of the applicant.
func identityIn(answers eligibility.Answers, group string, applicant dossier.Applicant) string {
	p := eligibility.PersonIn(answers, group)
	role, _ := meaning.RoleOf(group)
	mayBeApplicant := group == "" || role == meaning.Person
	if p.Identity != "" || !mayBeApplicant {
		return p.Identity
	}

	forSelf := !meaning.Read(answers).ForAnother()
	if p.Name == "" && forSelf || normalize.Name(p.Name) == normalize.Name(applicant.Name) {
		return applicant.Identity
	}
	return ""
}
