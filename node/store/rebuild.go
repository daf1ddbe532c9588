package store

import (
	"bytes"
	"context"
	"errors"
)

// Rebuilding makes the rows of the newest generation from those that answer. These go on answering, whole, until one
// commit puts the others in their place; what changes meanwhile is made again. A crash between two commits leaves the
// rest to the next start.

// Renew brings up to date what a row has from its dossier. It may read, and is called again for a row that changes
// meanwhile.
type Renew func(t *Tx, old Row) (Row, error)

// The measures of a step, so that an update never waits long behind one.
const (
	rebuiltRows = 50
	removedKeys = 1000
)

// Rebuild makes the rows of the newest generation unless they answer already, and removes those before.
func (s *Store) Rebuild(ctx context.Context, renew Renew) error {
	for done := false; !done; {
		var err error
		if done, err = s.RebuildSome(ctx, renew); err != nil {
			return err
		}
	}
	return nil
}

// Rebuilt tells whether the rows of the newest generation answer.
func (rs Rows) Rebuilt() (bool, error) {
	now, err := rs.standing()
	return now.Number == newestRows, err
}

// RebuildSome is a step of Rebuild. It tells whether it was the last.
func (s *Store) RebuildSome(ctx context.Context, renew Renew) (done bool, err error) {
	var now standing
	var made []remade
	err = s.View(func(t *Tx) (err error) {
		if now, err = t.Rows().standing(); err == nil && now.Building != 0 {
			made, err = t.Rows().remake(now, renew)
		}
		return err
	})
	switch {
	case err != nil || s.options.FirstRows:
		return err == nil, err
	case now.Building != 0:
		return false, s.Update(ctx, func(t *Tx) error { return t.Rows().keepRemade(made) })
	case now.Old != 0:
		return false, s.Update(ctx, func(t *Tx) error { return t.Rows().removeOld() })
	case now.Number != newestRows:
		return false, s.Update(ctx, func(t *Tx) error {
			now, err := t.Rows().standing()
			now.Building = newestRows
			return errors.Join(err, t.Rows().putStanding(now))
		})
	}
	return true, nil
}

// remade is a row made anew, with the bytes of that which it was made of.
type remade struct {
	of  []byte
	row Row
}

// remake makes some rows anew: those that have changed since they were, then the next.
func (rs Rows) remake(now standing, renew Renew) (out []remade, err error) {
	chains, err := rs.some(tAgain.key(), nil, rebuiltRows)
	if err != nil {
		return nil, err
	}
	rows := now.Number.table(tRow)
	next, err := rs.some(rows, append(now.Number.row(now.After), 0), rebuiltRows-len(chains))
	for _, k := range append(chains, next...) {
		var r Row
		b, ok, errGet := rs.tx.get(now.Number.row(tail(k)))
		if err = errors.Join(err, errGet); err != nil || !ok {
			return out, err
		}
		if r, err = decode[Row](b); err == nil && r.Grave == nil {
			r, err = renew(rs.tx, r)
		}
		if err != nil {
			return nil, err
		}
		out = append(out, remade{b, r})
	}
	return out, err
}

// keepRemade stores rows that were made anew, but for those whose old ones have changed meanwhile. When there is none
// left to make, the new ones answer from this commit on.
func (rs Rows) keepRemade(made []remade) error {
	now, err := rs.standing()
	if err != nil {
		return err
	}
	for _, m := range made {
		chain := m.row.Chain
		b, _, err := rs.tx.get(now.Number.row(chain))
		if err != nil {
			return err
		}
		mark := mark
		if bytes.Equal(b, m.of) {
			mark, err = nil, rs.enter(now.Building, m.row)
		}
		if err = errors.Join(err, rs.tx.set(tAgain.of(chain), mark)); err != nil {
			return err
		}
		if compareIDs(chain, now.After) > 0 {
			now.After = chain
		}
	}
	again, errAgain := rs.some(tAgain.key(), nil, 1)
	next, errNext := rs.some(now.Number.table(tRow), append(now.Number.row(now.After), 0), 1)
	if len(again)+len(next) == 0 {
		now = standing{Number: now.Building, Old: now.Number}
	}
	return errors.Join(errAgain, errNext, rs.putStanding(now))
}

// removeOld removes a part of the rows that answered before.
func (rs Rows) removeOld() error {
	now, err := rs.standing()
	if err != nil {
		return err
	}
	left := removedKeys
	for _, of := range []table{tRow, tRowBucket, tRowAccount, tRowNewest, tRowTerm, tRowFigure, tRowPlace, tRowCount} {
		if now.Old == firstRows && of > tRowFigure { // what is another's there
			continue
		}
		keys, err := rs.some(now.Old.table(of), nil, left)
		for _, k := range keys {
			err = errors.Join(err, rs.tx.set(k, nil))
		}
		if err != nil {
			return err
		}
		if left -= len(keys); left == 0 {
			return nil
		}
	}
	now.Old = 0
	return rs.putStanding(now)
}
