package ledger

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/replication/job"
)

// Rows are derived from dossiers. When a version makes them otherwise than the one before, package store has them made
// anew here, in the background.

const (
	renewAgain = time.Hour
	renewFirst = 20 // steps at the start: a small office has no more

	recountedAtOnce = 50 // dossiers in one commit, so that no action waits long behind it
)

// Jobs make all rows as this version does, once. Until then the rows of before answer. What fails is tried again after
// a while: an edition may bring what is missing.
func (l *Ledger) Jobs() []job.Job {
	renew := func(ctx context.Context) error {
		if err := l.Store.Rebuild(ctx, l.renewed); err != nil {
			return err
		}
		return cmp.Or(l.relistAll(ctx), job.ErrDone)
	}
	return []job.Job{{Name: "store/lists", Do: renew, Retry: job.Backoff{First: renewAgain}}}
}

// RenewAtOnce makes the rows of a small office, and counts what is unsigned, before anybody reads or signs.
func (l *Ledger) RenewAtOnce() {
	if err := l.recountUnsigned(context.Background()); err != nil {
		l.Log.Warn("unsigned results may count as settled for a while", "err", err)
	}

	for range renewFirst {
		if done, err := l.Store.RebuildSome(context.Background(), l.renewed); done || err != nil {
			if err != nil {
				l.Log.Warn("lists not renewed yet; those of before answer", "err", err)
			}
			return
		}
	}
}

// renewed is a row with what it lacks from its dossier. Whoever changes how figures are counted raises the store's
// number of rows.
func (l *Ledger) renewed(t *store.Tx, r store.Row) (store.Row, error) {
	if _, err := l.Days(); err != nil { // without a calendar nothing can be counted yet
		return r, err
	}
	if chain, _, err := ReadChain(t, r.Chain); UnlessNotFound(err) == nil && r.Kind != store.RowChild {
		r.Copy = r.Root != string(l.Code) && !Wrote(chain, string(l.Code))
	}

	next, err := l.listingOf(t, r, recounting)
	if err != nil {
		return r, UnlessDamaged(err) // a damaged chain keeps the row that it has
	}
	next.Handling = r.Handling
	return next.Row, nil
}

// recountUnsigned lists again what waits for a signature: an earlier release may have left it as settled.
func (l *Ledger) recountUnsigned(ctx context.Context) error {
	unsigned, err := UnsignedRows(l)
	if err != nil || l.Books == nil {
		return err
	}

	err = l.Store.View(func(t *store.Tx) error {
		waiting, err := l.Books.Unsigned(t)
		for _, chain := range waiting {
			unsigned = append(unsigned, store.Row{Chain: chain})
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("list what is unsigned: %w", err)
	}
	return l.recountAll(ctx, unsigned)
}

const (
	// listedName is the setting that has listedBy once this version has listed all chains, and until then the cursor
	// behind that. Release 0.6 writes a day there, so all are listed again after a rollback.
	listedName = "rows/about"
	listedBy   = "0.7" // change it when rows are made otherwise
)

// relistAll lists every chain once after an upgrade, the newest first. It writes only the rows that differ.
func (l *Ledger) relistAll(ctx context.Context) (err error) {
	for done := false; err == nil && !done; {
		err = l.Store.Update(ctx, func(t *store.Tx) (err error) { done, err = l.relistSome(t); return err })
	}
	return err
}

// relistSome goes on behind the stored cursor, so a crash repeats nothing.
func (l *Ledger) relistSome(t *store.Tx) (done bool, _ error) {
	mark, _, err := t.Get(listedName)
	from, begun := strings.CutPrefix(string(mark), listedBy)
	if err != nil || begun && from == "" {
		return true, err
	}
	if !begun {
		from = ""
	}

	rows, next, err := t.Rows().Newest(store.Cursor(from), recountedAtOnce)
	return next == "", errors.Join(err, l.recountRows(t, rows), t.Set(listedName, []byte(listedBy+next)))
}

// recountRows passes over a chain that cannot be read.
func (l *Ledger) recountRows(t *store.Tx, rows []store.Row) error {
	_, errCalendar := l.Days()
	for _, r := range rows {
		err := cmp.Or(errCalendar, l.Clock.Ready())
		if err == nil {
			err = l.Recount(t, r.Chain)
		}
		if err != nil && !errors.Is(err, dossier.ErrChain) {
			return err
		}
	}
	return nil
}

func (l *Ledger) recountAll(ctx context.Context, rows []store.Row) error {
	for some := range slices.Chunk(rows, recountedAtOnce) {
		if err := l.Store.Update(ctx, func(t *store.Tx) error { return l.recountRows(t, some) }); err != nil {
			return err
		}
	}
	return nil
}

// figuresName is the setting that has the figuresState.
const figuresName = "figures"

// figuresState is how far figures are made. Every release since 0.1 reads it, and refuses another key.
type figuresState struct {
	// After is a cursor of release 0.1, or a day of release 0.6.
	After directory.Date `cbor:"1,keyasint,omitempty"`
	Done  bool           `cbor:"2,keyasint,omitempty"` // all rows of release 0.1 have figures
}

// FiguresReady tells whether all dossiers are counted.
func FiguresReady(t *store.Tx) (bool, error) {
	if rebuilt, err := t.Rows().Rebuilt(); rebuilt || err != nil {
		return rebuilt, err
	}

	var f figuresState
	stored, found, err := t.Get(figuresName)
	if found {
		err = cbor.UnmarshalKept(stored, &f)
	}
	return f.Done, err
}
