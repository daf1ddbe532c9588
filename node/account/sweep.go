package account

import (
	"context"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// sweeps tells whether an account was closed since the tables were last swept.
const sweeps = store.Book[string]("people/sweeps")

// The names of its rows.
const (
	lastClosed = "closed" // the id of the last tombstone
	lastSwept  = "swept"  // the day of the last sweep, and that id at its start
	firstDay   = "first"  // on which a sweep was due
)

// snapshotDays outlasts the snapshot of an update, which a closed account removes.
const snapshotDays = 31

func hasTombstone(t *store.Tx, id directory.AccountID) (bool, error) {
	a, _, err := t.Accounts().ByID(id)
	return a.Erased(), ledger.UnlessGone(err)
}

// sweepClosed deletes the rows of all accounts that have a tombstone here, in one pass. It does so after a closing,
// and once a day: a row may have come later, or an earlier release may have left it. Without a closing the
// first sweep waits, so that the node can still go back to that release.
func (ac *Accounts) sweepClosed(ctx context.Context) error {
	var closed, swept, first string
	err := ac.Store.View(func(t *store.Tx) (err error) {
		if closed, _, err = sweeps.Get(t, lastClosed); err != nil {
			return err
		}
		if first, _, err = sweeps.Get(t, firstDay); err != nil {
			return err
		}
		swept, _, err = sweeps.Get(t, lastSwept)
		return err
	})
	mark := string(ac.Today()) + " " + closed
	if err = ledger.UnlessDamaged(err); err != nil || swept == mark {
		return err
	}
	if closed == "" && first == "" {
		return ac.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
			return sweeps.Put(t, firstDay, string(ac.Today()))
		})
	}
	if closed == "" && ac.Today() < directory.Date(first).AddDays(snapshotDays) {
		return nil
	}
	if err := ac.deleteRowsOf(ctx, hasTombstone); err != nil {
		return err
	}
	// A crash here has the tables swept again.
	return ac.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return sweeps.Put(t, lastSwept, mark) })
}

// deleteRowsOf reads each table that accounts own, and deletes the rows of those that are closed.
func (ac *Accounts) deleteRowsOf(
	ctx context.Context, isClosed func(*store.Tx, directory.AccountID) (bool, error),
) (err error) {
	for _, table := range ac.LifeCycles.All() {
		if table.Owner.Kind != lifecycle.OwnerAccount || table.Owner.Of == nil {
			continue
		}
		isDue := func(t *store.Tx, row store.Stored) (bool, error) {
			for _, id := range table.Owner.Of(row) {
				if closed, err := isClosed(t, directory.AccountID(id)); err != nil || closed {
					return closed, err
				}
			}
			return false, nil
		}
		for _, place := range slices.DeleteFunc(table.Places(), store.Place.IsCore) {
			err = errors.Join(err, lifecycle.DeleteWhere(ctx, ac.Store, place, isDue, (*store.Tx).WantRewrite))
		}
	}
	return err
}
