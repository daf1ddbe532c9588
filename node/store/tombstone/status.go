package tombstone

import (
	"errors"
	"slices"

	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Status tells whether the deposits have come back since the last loss of data.
type Status string

// The states.
const (
	Complete Status = "complete" // also where nothing was lost
	Waiting  Status = "waiting"  // for the directory
	// Unreadable says that some were encrypted with a key that this node lacks. The office enters those facts again.
	Unreadable Status = "unreadable"
	// Settled says that the admin has confirmed this, by settling the damage.
	Settled Status = "settled"
)

// CaughtUp tells whether the node may rely on knowing all that forbids something.
func (s Status) CaughtUp() bool { return s == Complete || s == Settled }

// progress is the outcome of the last comparison. Keys are append only.
type progress struct {
	Loss       int64 `cbor:"1,keyasint,omitempty"` // ledger.LastLoss before the last one that ended
	Behind     bool  `cbor:"2,keyasint,omitempty"` // one has met a forgotten deposit, and has not ended
	Unreadable bool  `cbor:"3,keyasint,omitempty"`
}

const progresses store.Book[progress] = "deposits/progress" // one row, without a name

// damageKey names the damage of unreadable deposits.
const damageKey = "deposits"

// StatusIn returns the status in a transaction.
func StatusIn(t *store.Tx) (Status, error) {
	p, _, errProgress := progresses.Get(t.Inherited(""), "")
	loss, errLoss := ledger.LastLoss(t)
	err := errors.Join(errProgress, errLoss)
	if err != nil || p.Behind || p.Loss != loss {
		return Waiting, ledger.UnlessDamaged(err)
	}
	if !p.Unreadable {
		return Complete, nil
	}
	all, err := t.Damages()
	if err != nil {
		return Unreadable, err
	}
	// Where the list of damages had no room for the note, the rest of the loss stands for it.
	if i := slices.IndexFunc(all, func(d damage.Damage) bool { return d.Key == damageKey }); i >= 0 {
		all = all[i : i+1]
	}
	for _, d := range all {
		if d.Kind == damage.OldCopy && d.State() == damage.Open {
			return Unreadable, nil
		}
	}
	return Settled, nil
}

// Progress gives the status to package ledger, which cannot import this one.
type Progress struct{}

// Awaited tells whether the node may lack some of its deposits.
func (Progress) Awaited(t *store.Tx) (bool, error) {
	status, err := StatusIn(t)
	return status != Complete, err
}

// StatusOf returns the status of a store.
func StatusOf(s *store.Store) (Status, error) {
	return lifecycle.View(s, StatusIn)
}

func changeProgress(t *store.Tx, change func(*progress)) error {
	old, _, err := progresses.Get(t, "")
	if ledger.UnlessDamaged(err) != nil {
		return err
	}
	p := old
	change(&p)
	if err == nil && p == old {
		return nil
	}
	return progresses.Put(t, "", p)
}

// noteUnreadable tells desk, status and doctor. It opens the damage again if an earlier one was settled.
func (k *Keeper) noteUnreadable(t *store.Tx) error {
	return errors.Join(
		changeProgress(t, func(p *progress) { p.Unreadable = true }),
		t.MendDamage(damage.OldCopy, damageKey, k.Now()),
		t.NoteDamage(damage.Damage{
			Kind: damage.OldCopy, Key: damageKey, Since: k.Now(),
			Detail: "this node lacks the key of the holds and recalls that the directory keeps for the office",
		}),
	)
}
