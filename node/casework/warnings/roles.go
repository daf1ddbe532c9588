package warnings

import (
	"cmp"
	"slices"
	"strconv"

	"motcua/node/document/idcard"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/form/meaning"
	"motcua/node/dossier/warning"
	"motcua/node/store/party"
)

// The kinds that say a dossier contradicts itself, with their facts.
const (
	TwoRoles  warning.Kind = "two_roles"  // the identity number that stands for two persons
	roleSex   warning.Kind = "role_sex"   // the role, and its identity number
	parentAge warning.Kind = "parent_age" // the role, its year of birth, and the child's
	notAdult  warning.Kind = "not_adult"  // the role, and its year of birth
)

const adultAge = 18

// ofRoles holds each person of a form against the [meaning.Nature] of their role.
func (c checks) ofRoles(s warning.Subject) (found warning.List, _ error) {
	answers := meaning.Read(eligibility.ReadAnswers(s.Root.Submission.Answers))
	childsYear := cmp.Or(yearOfBirth(answers, meaning.Child), yearOfBirth(answers, meaning.Person))
	persons := party.Of(s.Root.Submission)
	for _, p := range persons {
		clashes := func(other party.Person) bool { return other.Identity == p.Identity && areTwo(p, other) }
		if p.Identity != "" && slices.ContainsFunc(persons, clashes) {
			return warning.List{warning.New(TwoRoles, p.Identity)}, nil // the rest would follow from that
		}

		nature, role := p.Role.Nature(), p.Role.Name().VI
		if sex := idcard.SexOf(p.Identity); nature.Female && sex == idcard.Male || nature.Male && sex == idcard.Female {
			found = append(found, warning.New(roleSex, role, p.Identity))
		}

		year := yearOfBirth(answers, p.Role)
		if year == 0 {
			continue
		}
		if childsYear != 0 && !nature.Parent.Allow(childsYear-year) {
			found = append(found, warning.New(parentAge, role, strconv.Itoa(year), strconv.Itoa(childsYear)))
		}
		if nature.Adult && c.Now().Year()-year < adultAge {
			found = append(found, warning.New(notAdult, role, strconv.Itoa(year)))
		}
	}
	return found, nil
}

// yearOfBirth reads the date, or else the identity number. It is 0 where neither tells.
func yearOfBirth(answers meaning.Answers, role meaning.Role) int {
	born := cmp.Or(answers.Get(role.ID(meaning.Born)), eligibility.BirthYear(answers.Get(role.ID(meaning.Identity))))
	year, _ := strconv.Atoi(born[:min(len(born), len("2006"))])
	return year
}

// areTwo tells whether the second cannot be the same person as the first.
func areTwo(first, second party.Person) bool {
	return first.Role == meaning.Deceased && second.Acts || slices.Contains(first.Role.Nature().Others, second.Role)
}
