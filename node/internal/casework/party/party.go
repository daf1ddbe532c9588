// Package party says whom a dossier is about, and in which role. It knows the persons of a form by the ids of their
// groups of questions.
package party

import (
	"slices"

	"motcua/directory/fold"
	"motcua/node/dossier"
	"motcua/node/internal/offers/eligibility"
)

// Role is what somebody is in a dossier: one of the constants, or the id of a group of its form.
type Role string

// The roles that no form has.
const (
	Applicant Role = "applicant"
	Filer     Role = "filer"
)

// Person is somebody whom a dossier names. Name or Identity may be empty.
type Person struct {
	Role           Role
	Name, Identity string
	// Acts tells that the person asks or benefits, and so must be alive.
	Acts bool
}

// The groups of questions about a person.
var (
	acting = []Role{
		"requester", "person", "owner", "user", "wife", "husband", "bride", "groom", "guardian", "representative",
	}
	mentioned = []Role{"child", "mother", "father", "partner", "deceased"}
)

// Of lists the persons of a dossier, once for each role.
func Of(s dossier.Submission) []Person {
	answers := eligibility.ReadAnswers(s.Answers)
	all := []Person{{Applicant, s.Applicant.Name, s.Applicant.Identity, true}}
	if in := s.Handing(); in != nil {
		all[0].Acts = !in.Organisation
		all = append(all, Person{Filer, in.Filer.Name, in.Filer.Identity, true})
	}
	for _, role := range slices.Concat(acting, mentioned) {
		named := eligibility.PersonIn(answers, string(role))
		p := Person{role, named.Name, named.Identity, slices.Contains(acting, role)}
		if mayBeDead(role, answers) {
			p.Acts = false
			all[0].Acts = all[0].Acts && !p.standsFor(all[0])
		}
		all = append(all, p)
	}
	return slices.DeleteFunc(all, func(p Person) bool { return p.Name == "" && p.Identity == "" })
}

// mayBeDead tells whether a death is an ordinary cause of the dossier. That is so for the end of an allowance, and for
// a civil status record that a relative asks for.
func mayBeDead(role Role, answers eligibility.Answers) bool {
	if role != "person" {
		return role == "deceased"
	}
	relation := answers.At("requester.relation")
	return answers.At("request_kind") == "end" || relation != "" && relation != "self"
}

// standsFor tells whether the dossier is in the name of a person of its form.
func (p Person) standsFor(applicant Person) bool {
	switch {
	case p.Identity != "":
		return p.Identity == applicant.Identity
	case p.Name != "":
		return fold.Name(p.Name) == fold.Name(applicant.Name)
	}
	return p.Role == "person"
}
