package warnings

import (
	"slices"

	"motcua/node/dossier/form/meaning"
	"motcua/node/dossier/warning"
	"motcua/node/store/party"
)

// TwoRoles warns that one identity number, its fact, stands for two persons of a dossier who cannot be the same.
const TwoRoles warning.Kind = "two_roles"

// twoRoles finds a card that was scanned for the wrong person too.
func twoRoles(s warning.Subject) (warning.List, error) {
	persons := party.Of(s.Root.Submission)
	for _, p := range persons {
		clashes := func(other party.Person) bool { return other.Identity == p.Identity && areTwo(p, other) }
		if p.Identity != "" && slices.ContainsFunc(persons, clashes) {
			return warning.List{warning.New(TwoRoles, p.Identity)}, nil
		}
	}
	return nil, nil
}

// areTwo tells whether the second cannot be the same person as the first.
func areTwo(first, second party.Person) bool {
	switch first.Role {
	case meaning.Deceased:
		return second.Acts
	case meaning.Wife:
		return second.Role == meaning.Husband
	}
	return false
}
