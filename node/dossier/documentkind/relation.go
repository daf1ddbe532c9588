package documentkind

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/dossier"
)

// The ids of the papers of a relation.
const (
	PaperPrefix = "by_"
	FilersCard  = PaperPrefix + "identity" // is the filer's own, and not asked of one whose identity is proved
)

// Relation is a ground for filing for another without a mandate.
type Relation struct {
	ID           string         `json:"id"`
	Label        directory.Text `json:"label"` // answers "for whom?"
	As           directory.Text `json:"as"`    // what the filer is to that person
	Ground       string         `json:"ground"`
	Organisation bool           `json:"organisation,omitempty"`
	Papers       []Proof        `json:"papers"`
	NameFields   []string       `json:"name_fields,omitempty"` // of forms, which ask for that person's name
}

// Proof is a paper that a relation needs in every procedure but some.
type Proof struct {
	directory.Requirement
	Unless []string `json:"unless,omitempty"`
}

var grounds = map[string]dossier.AuthorityKind{
	"authorised": dossier.Authorised, "related": dossier.Related, "representing": dossier.Representing,
}

// Kind is the ground as a dossier records it.
func (r Relation) Kind() dossier.AuthorityKind { return grounds[r.Ground] }

// ForOthers tells whether a procedure may be filed for another.
func (b *Book) ForOthers(p directory.Procedure) bool { return !slices.Contains(b.InPerson, p.Code) }

// RelationsFor lists the relations in which a procedure may be filed.
func (b *Book) RelationsFor(p directory.Procedure) []Relation {
	return slices.DeleteFunc(slices.Clone(b.Relations), func(r Relation) bool {
		open := slices.ContainsFunc(p.Subjects, func(s string) bool { return (s != "citizen") == r.Organisation })
		return !b.ForOthers(p) || len(p.Subjects) > 0 && !open
	})
}

// RelationsMeant lists the relations that an authority typed at a counter may stand for: those that its words begin
// with, or else all of its ground.
func (b *Book) RelationsMeant(p directory.Procedure, a dossier.Authority, organisation bool) []Relation {
	var all, named []Relation
	begins := func(as string) bool {
		return strings.HasPrefix(normalize.Alike(a.Relation)+" ", normalize.Alike(as)+" ")
	}
	for _, r := range b.RelationsFor(p) {
		if r.Kind() != a.Kind || r.Organisation != organisation {
			continue
		}
		if all = append(all, r); slices.ContainsFunc(strings.Split(r.As.VI, ","), begins) {
			named = append(named, r)
		}
	}
	if len(named) > 0 {
		return named
	}
	return all
}

// Waived lists the procedure's own papers of authority.
func (b *Book) Waived(p directory.Procedure) (ids []string) {
	for _, r := range p.Requirements {
		if r.Optional && slices.Contains(b.Authority, normalize.Alike(r.Name.VI)) {
			ids = append(ids, r.ID)
		}
	}
	return ids
}

// Filer is what a dossier records of a relation. Proved tells that the filer's identity is.
func (b *Book) Filer(r Relation, p directory.Procedure, proved bool) dossier.Filer {
	f := dossier.Filer{
		Authority: dossier.Authority{Kind: r.Kind(), Relation: r.As.VI}, Relation: r.ID, As: r.As, Waived: b.Waived(p),
	}
	for _, paper := range r.Papers {
		if !slices.Contains(paper.Unless, p.Code) && !(proved && paper.ID == FilersCard) {
			f.Papers = append(f.Papers, paper.Requirement)
		}
	}
	return f
}
