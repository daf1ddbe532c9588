package party

import (
	"slices"

	"motcua/directory/normalize"
	"motcua/node/dossier"
	"motcua/node/dossier/form/meaning"
)

// Entitled lists who may collect a result without a further document: the applicant, the filer, and whoever acts in
// the form. The deceased never does, even where the dossier is in that name. Of an unchecked online filing only the
// applicant does, since a stranger may have typed his own name as the filer's or a party's.
func Entitled(s dossier.Submission) []dossier.Collector {
	all, onlyTyped := s.Entitled(), isOnlyTyped(s)
	if onlyTyped {
		all = all[:1]
	}

	for _, p := range Of(s) {
		listed := func(c dossier.Collector) bool { return p.is(Person{Name: c.Name, Identity: c.Identity}) }
		switch {
		case p.Role == meaning.Deceased && p.Identity != "":
			all = slices.DeleteFunc(all, func(c dossier.Collector) bool { return c.Identity == p.Identity })
		case onlyTyped, p.Role == Applicant, p.Role == Filer, !p.Acts, p.Name == "":
		case !slices.ContainsFunc(all, listed):
			role := dossier.Authority{Relation: p.Role.Name().VI}
			all = append(all, dossier.Collector{Name: p.Name, Identity: p.Identity, Authority: role})
		}
	}
	return all
}

// isOnlyTyped tells whether a dossier of a person was filed online by somebody whom nobody has checked.
func isOnlyTyped(s dossier.Submission) bool {
	in := s.Handing()
	return s.Intake == nil && s.CheckedBy() == dossier.Nobody && (in == nil || !in.Organisation)
}

// is tells whether two are one person: by their numbers, or where one has none, by their names with all marks.
func (p Person) is(other Person) bool {
	if p.Identity != "" && other.Identity != "" {
		return p.Identity == other.Identity
	}
	return normalize.Key(p.Name) == normalize.Key(other.Name)
}
