package lifecycle

import (
	"errors"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/retention"
)

// Retention says how long the rows of a table are kept. None outlives its [Owner].
type Retention struct {
	Kind RetentionKind
	// Class and Walks are those of [Scheduled].
	Class retention.Book
	Walks []store.Walk
	// Term says for how long, where no schedule does.
	Term directory.Text
	// Hold is that of [Retention.Holding].
	Hold Hold
}

// Hold keeps dossiers from destruction while a table has unfinished business with them.
type Hold struct {
	Reason HoldReason
	// Read is called once for a transaction, and what it returns is called for each dossier in it. So read the few
	// open rows in Read, or look one key up for a dossier.
	Read func(*store.Tx) (Held, error)
}

// Held tells whether the dossier of a row is held.
type Held func(store.Row) (bool, error)

// HoldReason says why a table holds a dossier. It is stored, and its words are records.reason.REASON.
type HoldReason string

// The reasons.
const (
	CashOpen HoldReason = "cash_open" // its cash is not closed
	Unpaid   HoldReason = "unpaid"    // a fee is owed, too much was paid, or an open credit names it
)

// Holding adds a [Hold] to a retention.
func (r Retention) Holding(why HoldReason, read func(*store.Tx) (Held, error)) Retention {
	r.Hold = Hold{why, read}
	return r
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
		require((r.Hold.Reason == "") == (r.Hold.Read == nil), "Holding needs a reason and a function"),
		require(r.Kind != KeptWithOwner || t.Owner.Kind != OwnerOffice, "WithOwner needs a dossier or an account"),
		require(r.Kind != KeptForEver || t.Owner.Kind == OwnerOffice, "Permanent needs the office as Owner"),
		require(r.Kind != KeptScheduled || r.Class != "" && len(r.Walks) > 0, "Scheduled needs a class and a walk"),
		require(r.Kind != KeptExpiring || inBoth(r.Term), "Kept needs both languages"),
	)
}
