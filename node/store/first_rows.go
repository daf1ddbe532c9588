package store

import (
	"context"
	"errors"

	"motcua/crypto/digest"
)

// Release 0.1 kept rows and their indexes beside all other tables. Releases 0.2 to 0.7 moved them while they served,
// and may have stopped at any point.

const (
	movedAtOnce   = 50
	removedAtOnce = 1000
)

// standing is how far such a release had come.
type standing struct {
	Number   uint8         `cbor:"1,keyasint"` // the generation that answered
	Building uint8         `cbor:"2,keyasint,omitempty"`
	After    digest.Digest `cbor:"3,keyasint,omitzero"`
	Old      uint8         `cbor:"4,keyasint,omitempty"`
}

// MoveFirstRows moves the rows of release 0.1 to today's keys, and removes their indexes. It tells progress of each
// batch. After a crash it goes on with the rows that are left.
func (s *Store) MoveFirstRows(ctx context.Context, progress func(rows int)) error {
	err := s.drain(ctx, tRow, movedAtOnce, progress, func(t *Tx, k key) error {
		was, _, err := load[standing](t, tStanding.key())
		if err != nil || was.Number == generation { // the row is a leftover
			return err
		}

		r, _, err := load[Row](t, k)
		if err != nil {
			return err
		}
		return errors.Join(t.Rows().enter(r), t.set(tAgain.of(r.Chain), mark))
	})

	for _, index := range []table{tRowBucket, tRowAccount, tRowNewest, tRowTerm, tRowFigure} {
		if err == nil {
			err = s.drain(ctx, index, removedAtOnce, func(int) {}, func(*Tx, key) error { return nil })
		}
	}
	return err
}

// RenewMovedRows has renew add to each moved row what release 0.1 did not keep.
func (s *Store) RenewMovedRows(ctx context.Context, progress func(rows int), renew func(*Tx, Row) (Row, error)) error {
	return s.drain(ctx, tAgain, movedAtOnce, progress, func(t *Tx, k key) error {
		r, stored, err := load[Row](t, rowKey(tail(k)))
		if err != nil || !stored || r.Grave != nil {
			return err
		}
		if r, err = renew(t, r); err != nil {
			return err
		}
		return t.Rows().enter(r)
	})
}

// drain empties a table, some keys a commit, and calls use with each key before it goes.
func (s *Store) drain(ctx context.Context, of table, atOnce int, progress func(int), use func(*Tx, key) error) error {
	for {
		var keys []key
		err := s.View(func(t *Tx) (err error) {
			keys, err = t.Rows().some(of.key(), nil, atOnce)
			return err
		})
		if err != nil || len(keys) == 0 {
			return err
		}

		err = s.Update(ctx, func(t *Tx) error {
			for _, k := range keys {
				if err := errors.Join(use(t, k), t.set(k, nil)); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
		progress(len(keys))
	}
}
