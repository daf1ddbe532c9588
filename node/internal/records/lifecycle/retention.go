package lifecycle

import (
	"errors"

	"motcua/directory"
	"motcua/node/internal/records/retention"
	"motcua/node/store"
)

// Retention says how long the rows of a table are kept. None outlives its [Owner].
type Retention struct {
	Kind RetentionKind
	// Class and Walks are those of [Scheduled].
	Class retention.Book
	Walks []store.Walk
	// Term says for how long, where no schedule does.
	Term directory.Text
}

// RetentionKind is the kind of a [Retention].
type RetentionKind string

// The kinds.
const (
	KeptWithOwner RetentionKind = "with_owner"
	KeptScheduled RetentionKind = "scheduled"
	KeptExpiring  RetentionKind = "expiring"
	KeptForEver   RetentionKind = "permanent"
)

var (
	// WithOwner keeps a row as long as its dossier or account.
	WithOwner = Retention{Kind: KeptWithOwner}
	// Permanent rows are never deleted.
	Permanent = Retention{Kind: KeptForEver, Term: directory.Text{VI: "vĩnh viễn", EN: "permanently"}}
	// UntilReplaced keeps a row until its service overwrites it or is done with it.
	UntilReplaced = Expiring(directory.Text{VI: "đến khi được thay thế", EN: "until replaced"})
)

// Scheduled rows have a class in the retention schedule. The walks put them on lists for destruction.
func Scheduled(class retention.Book, walks ...store.Walk) Retention {
	return Retention{Kind: KeptScheduled, Class: class, Walks: walks}
}

// Expiring rows are deleted by their own service. The term says when: "90 days".
func Expiring(term directory.Text) Retention { return Retention{Kind: KeptExpiring, Term: term} }

func (r Retention) validate(t Table) error {
	return errors.Join(
		require(r.Kind != "", "Kept has no answer"),
		require(r.Kind != KeptWithOwner || t.Owner.Kind != OwnerOffice, "WithOwner needs a dossier or an account"),
		require(r.Kind != KeptForEver || t.Owner.Kind == OwnerOffice, "Permanent needs the office as Owner"),
		require(r.Kind != KeptScheduled || r.Class != "" && len(r.Walks) > 0, "Scheduled needs a class and a walk"),
		require(r.Kind != KeptExpiring || inBoth(r.Term), "Kept needs both languages"),
	)
}
