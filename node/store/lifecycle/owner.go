package lifecycle

import (
	"errors"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/store"
)

// Owner says whose the rows of a table are. A row is deleted with its owner.
type Owner struct {
	Kind OwnerKind
	// Of reads the owner of a row. It is nil for the store's own tables, which the store clears.
	Of Reference
	// Foreign says that there are rows of dossiers which this node does not hold. Nothing here can show who answers
	// for those, so a certificate of destruction reaches them in no other table.
	Foreign bool
	// Deletions is that of [AccountBy].
	Deletions func(*store.Tx, directory.AccountID) ([]Deletion, error)
}

// OwnerKind is the kind of an [Owner].
type OwnerKind string

// The kinds.
const (
	OwnerOffice  OwnerKind = "office"
	OwnerDossier OwnerKind = "dossier"
	OwnerAccount OwnerKind = "account"
)

// Office owns rows that outlive every dossier and account which they name.
var Office = Owner{Kind: OwnerOffice}

// Dossier owns rows that are destroyed with it. The reference gives its code, its submission's code, or the
// hexadecimal id of one of its chains, events, files or messages.
func Dossier(of Reference) Owner { return Owner{Kind: OwnerDossier, Of: of} }

// AnyDossier is [Dossier] for a table that also has rows of other offices' dossiers: see [Owner.Foreign].
func AnyDossier(of Reference) Owner { return Owner{Kind: OwnerDossier, Of: of, Foreign: true} }

// Account owns rows that are deleted when it is closed. The reference gives its id.
func Account(of Reference) Owner { return Owner{Kind: OwnerAccount, Of: of} }

// Deletion deletes one record, in a commit of its own. The record may be gone by then.
type Deletion func(*store.Tx) error

// AccountBy is [Account] for records that hold files or have several rows. List finds those of an account by an index.
func AccountBy(list func(*store.Tx, directory.AccountID) ([]Deletion, error)) Owner {
	return Owner{Kind: OwnerAccount, Deletions: list}
}

// Reference reads the names of a row's owner. They are compared whole, and one that matches is enough.
type Reference func(store.Stored) []string

// ByName is the [Reference] of rows that bear the name of their owner.
func ByName(row store.Stored) []string { return []string{row.Name} }

// BySegment is the [Reference] of rows whose names have the owner's between slashes. The first segment is 0.
func BySegment(n int) Reference {
	return func(row store.Stored) []string {
		segments := strings.Split(row.Name, "/")
		if n >= len(segments) {
			return nil
		}
		return segments[n : n+1]
	}
}

// ByValue is the [Reference] of rows whose values name their owner. A damaged row has none until it is repaired.
func ByValue[T any](read func(T) []string) Reference {
	return func(row store.Stored) []string {
		v, err := store.Decode[T](row)
		if err != nil {
			return nil
		}
		return read(v)
	}
}

func (o Owner) validate(t Table) error {
	ofService := func(p store.Place) bool { return !p.IsCore() }
	needsReference := o.Kind != OwnerOffice && slices.ContainsFunc(t.Places(), ofService)
	return errors.Join(
		require(o.Kind != "", "Owner has no answer"),
		require(o.Of != nil || o.Deletions != nil || !needsReference, "Owner needs a reference"),
	)
}
