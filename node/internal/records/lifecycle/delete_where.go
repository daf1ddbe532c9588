package lifecycle

import (
	"context"

	"motcua/node/store"
)

// DeleteWhere deletes the rows of a service's table that are due, own and inherited, and has their bytes removed from
// the files. It asks again in the commit that deletes. Where no row is due, it writes nothing.
func DeleteWhere(
	ctx context.Context, in *store.Store, place store.Place, isDue func(*store.Tx, store.Stored) (bool, error),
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
		return t.WantRewrite()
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
