package ledger

import (
	"context"
	"errors"
	"strings"

	"motcua/node/store"
)

// Rows are derived from dossiers. When a release makes them otherwise than the one before, the migration has them made
// anew here. A dossier that cannot be listed keeps its row, and stops nothing: the self-audit comes to it later.

const recountedAtOnce = 50 // dossiers in one commit

// RenewFirstRows adds to the rows of release 0.1 what they lack from their dossiers.
func (l *Ledger) RenewFirstRows(ctx context.Context, progress func(rows int)) error {
	return l.Store.RenewMovedRows(ctx, progress, func(t *store.Tx, r store.Row) (store.Row, error) {
		if chain, _, err := ReadChain(t, r.Chain); UnlessNotFound(err) == nil && r.Kind != store.RowChild {
			r.Copy = r.Root != string(l.Code) && !Wrote(chain, string(l.Code))
		}

		next, err := l.listingOf(t, r, recounting)
		if err != nil {
			l.passOver(r, err)
			return r, nil
		}
		next.Handling = r.Handling
		return next.Row, nil
	})
}

const (
	// listedName is the setting that has listedBy once all chains are listed, and until then the cursor behind that.
	listedName = "rows/about"
	listedBy   = "0.7" // change it, and add a step to the migration, when rows are made otherwise
)

// RelistAll lists every chain once, the newest first. It writes only the rows that differ. After a crash it goes on
// behind the stored cursor.
func (l *Ledger) RelistAll(ctx context.Context, progress func(rows int)) error {
	var mark []byte
	err := l.Store.View(func(t *store.Tx) (err error) {
		mark, _, err = t.Get(listedName)
		return err
	})
	cursor, begun := strings.CutPrefix(string(mark), listedBy)
	if err != nil || begun && cursor == "" {
		return err
	}
	if !begun {
		cursor = ""
	}

	for from := store.Cursor(cursor); ; {
		var rows []store.Row
		var next store.Cursor
		err := l.Store.Update(ctx, func(t *store.Tx) (err error) {
			rows, next, err = t.Rows().Newest(from, recountedAtOnce)
			for _, r := range rows {
				if err := l.Recount(t, r.Chain); err != nil {
					l.passOver(r, err)
				}
			}
			return errors.Join(err, t.Set(listedName, []byte(listedBy+next)))
		})
		if progress(len(rows)); err != nil || next == "" {
			return err
		}
		from = next
	}
}

func (l *Ledger) passOver(r store.Row, why error) {
	l.Log.Warn("a dossier keeps its row of the earlier release", "chain", r.Chain.Short(), "err", why)
}
