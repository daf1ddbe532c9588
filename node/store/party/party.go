// Package party says whom and what a dossier is about. It knows the persons, plots and business of a form by the
// meanings of its questions.
package party

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/form/meaning"
)

// The roles that no form has.
const (
	Applicant meaning.Role = "applicant"
	Filer     meaning.Role = "filer"
)

// Person is somebody whom a dossier names. Name or Identity may be empty.
type Person struct {
	Role           meaning.Role
	Name, Identity string
	// Acts tells that the person asks or benefits, and so must be alive.
	Acts bool
}

// Of lists the persons of a dossier, once for each role.
func Of(s dossier.Submission) []Person {
	answers := answersOf(s)
	all := []Person{{Applicant, s.Applicant.Name, s.Applicant.Identity, true}}
	if in := s.Handing(); in != nil {
		all[0].Acts = !in.Organisation
		all = append(all, Person{Filer, in.Filer.Name, in.Filer.Identity, true})
	}

	for _, role := range meaning.Roles() {
		identity := directory.NormalIdentity(answers.Get(role.ID(meaning.Identity)))
		p := Person{role, answers.Get(role.ID(meaning.Name)), identity, role.Acts()}
		if mayBeDead(role, answers) {
			p.Acts = false
			isUnnamed := role == meaning.Person && p.Name+p.Identity == "" // then it is the applicant
			all[0].Acts = all[0].Acts && !isUnnamed && !p.is(all[0])
		}
		all = append(all, p)
	}
	return slices.DeleteFunc(all, func(p Person) bool { return p.Name == "" && p.Identity == "" })
}

func answersOf(s dossier.Submission) meaning.Answers {
	return meaning.Read(eligibility.ReadAnswers(s.Answers))
}

// mayBeDead tells whether a death is an ordinary cause of the dossier. That is so for the end of an allowance, and for
// a civil status record that a relative asks for.
func mayBeDead(role meaning.Role, answers meaning.Answers) bool {
	if role != meaning.Person {
		return role == meaning.Deceased
	}
	return answers.EndsAllowance() || answers.ForAnother()
}
