package lifecycle

import (
	"errors"

	"motcua/directory"
)

// Persons says whom the rows of a table name.
type Persons struct {
	Kind   PersonsKind
	Data   directory.Text // what they tell of a member of the public
	Search Search
}

// PersonsKind is the kind of a [Persons].
type PersonsKind string

// The kinds.
const (
	PersonsNone    PersonsKind = "nobody"
	PersonsStaff   PersonsKind = "staff"
	PersonsDossier PersonsKind = "dossier"
	PersonsPublic  PersonsKind = "public"
)

var (
	// Nobody is named.
	Nobody = Persons{Kind: PersonsNone}
	// Staff are named, in their work only.
	Staff = Persons{Kind: PersonsStaff}
	// OfDossier are the persons of the dossier that owns the row. Who finds the dossier has found them.
	OfDossier = Persons{Kind: PersonsDossier}
)

// Public declares rows that name members of the public, also where no dossier leads to them.
func Public(data directory.Text, search Search) Persons {
	return Persons{Kind: PersonsPublic, Data: data, Search: search}
}

func (p Persons) validate(t Table) error {
	return errors.Join(
		require(p.Kind != "", "Persons has no answer"),
		require(p.Kind != PersonsDossier || t.Owner.Kind == OwnerDossier, "OfDossier needs a dossier as Owner"),
		require(p.Kind != PersonsPublic || inBoth(p.Data), "Persons needs both languages"),
		require(p.Kind != PersonsPublic || p.Search.isAnswer(t), "Public needs a search, or the reason why it has none"),
	)
}
