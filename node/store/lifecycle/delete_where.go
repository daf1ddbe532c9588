package lifecycle

import (
	"context"

	"motcua/node/store"
)

// Rewrites has what package erasure knows of the rewrites of the database.
const Rewrites store.Book[int64] = "erasure/rewritten"

// ExpiredSince names the row of [Rewrites] that exists while the files hold expired data. It has the time at which the
// eraser first saw it, in Unix milliseconds, and 0 before.
const ExpiredSince = "expired"

// NoteExpiry notes that the update deletes personal data in the ordinary course. Their bytes stay in the files for up
// to a month. What must leave them within a day takes [store.Tx.WantRewrite].
func NoteExpiry(t *store.Tx) error {
	own := t.Inherited("")
	if _, noted, err := Rewrites.Get(own, ExpiredSince); noted || err != nil {
		return err
	}
	return Rewrites.Put(own, ExpiredSince, 0)
}

// DeleteWhere deletes the rows of a service's table that are due, own and inherited. It asks again in the commit that
// deletes, and then calls deleted: [NoteExpiry] or [store.Tx.WantRewrite]. Where no row is due, it writes nothing.
func DeleteWhere(
	ctx context.Context, in *store.Store, place store.Place, isDue func(*store.Tx, store.Stored) (bool, error),
	deleted func(*store.Tx) error,
) error {
	var office string
	var names []string
	note := func(t *store.Tx, row store.Stored) error {
		due, err := isDue(t, row)
		if due {
			office = t.InheritedFrom()
			names = append(names, row.Name)
		}
		return err
	}
	deleteNoted := func(t *store.Tx) error {
		books := t.Inherited(office)
		for _, name := range names {
			err := place.Each(books, name, func(row store.Stored) (bool, error) {
				if due, err := isDue(books, row); err != nil || !due {
					return false, err
				}
				return false, row.Delete()
			})
			if err != nil {
				return err
			}
		}
		return deleted(t)
	}
	return InBatches(ctx, in, place, note, func() error {
		if names == nil {
			return nil
		}
		err := in.UpdateEvenIfFull(ctx, deleteNoted)
		names = nil
		return err
	})
}
