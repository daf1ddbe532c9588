package party

import (
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/form/meaning"
)

// KeepsPersons tells whether corrected answers still name those of whom the result will tell. Each is compared with
// the first answers that name somebody in that role.
func KeepsPersons(root dossier.State, corrected []byte) bool {
	versions := append(dossier.AnswersBefore(root.Corrections), root.Submission.Answers)
	for _, role := range meaning.Roles() {
		if !role.Concerned() || !role.Acts() {
			continue
		}

		now := inRole(role, corrected, root.Submission.Applicant)
		for _, answers := range versions {
			first := inRole(role, answers, root.Submission.Applicant)
			if first.Name == "" {
				continue
			}
			if now.Name != "" && !dossier.IsSamePerson(first, now) {
				return false
			}
			break
		}
	}
	return true
}

// inRole is whom some answers name in a role. A requester who asks for herself is the person concerned.
func inRole(role meaning.Role, raw []byte, applicant dossier.Applicant) dossier.Applicant {
	answers := answersOf(dossier.Submission{Answers: raw})
	name := answers.Get(role.ID(meaning.Name))
	if name == "" && role == meaning.Person && answers.Get(meaning.Relation) == meaning.Self {
		return applicant
	}
	return dossier.Applicant{Name: name, Identity: directory.NormalIdentity(answers.Get(role.ID(meaning.Identity)))}
}
