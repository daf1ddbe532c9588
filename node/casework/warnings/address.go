package warnings

import "motcua/node/dossier/warning"

// formerCommune warns that the applicant's address names an abolished commune whose successor is not certain. Its fact
// is that part of the address.
const formerCommune warning.Kind = "former_commune"

func (c checks) unsureAddress(s warning.Subject) (warning.List, error) {
	if _, unsure := c.Routes.SharedLists().Address(s.Root.Submission.Applicant.Address); unsure != "" {
		return warning.List{warning.New(formerCommune, unsure)}, nil
	}
	return nil, nil
}
