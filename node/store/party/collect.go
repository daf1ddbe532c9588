package party

import (
	"slices"

	"motcua/directory/normalize"
	"motcua/node/dossier"
	"motcua/node/dossier/form/meaning"
)

// Entitled lists who may collect a result without a further document: the applicant, the filer, and whoever acts in
// the form. The deceased never does, even where the dossier is in that name.
func Entitled(s dossier.Submission) []dossier.Collector {
	all := s.Entitled()
	for _, p := range Of(s) {
		listed := func(c dossier.Collector) bool { return p.is(Person{Name: c.Name, Identity: c.Identity}) }
		switch {
		case p.Role == meaning.Deceased && p.Identity != "":
			all = slices.DeleteFunc(all, func(c dossier.Collector) bool { return c.Identity == p.Identity })
		case p.Role == Applicant, p.Role == Filer, !p.Acts, p.Name == "":
		case !slices.ContainsFunc(all, listed):
			role := dossier.Authority{Relation: p.Role.Name().VI}
			all = append(all, dossier.Collector{Name: p.Name, Identity: p.Identity, Authority: role})
		}
	}
	return all
}

// is tells whether two are one person: by their numbers, or where one has none, by their names with all marks.
func (p Person) is(other Person) bool {
	if p.Identity != "" && other.Identity != "" {
		return p.Identity == other.Identity
	}
	return normalize.Key(p.Name) == normalize.Key(other.Name)
}
