package ledger

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/job"
	"motcua/crypto/wire"
	"motcua/directory"
	"motcua/node/report"
	"motcua/node/store"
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
		return cmp.Or(errors.Join(l.recountUnsigned(ctx), l.recountTargets(ctx), l.nameEarlierRows(ctx)), job.ErrDone)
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
	r, err := withPersons(t, r)
	if err != nil {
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

// recountUnsigned lists again what waits for a signature, or did: an earlier release may have left it as settled, or
// have signed it after a rollback.
func (l *Ledger) recountUnsigned(ctx context.Context) error {
	unsigned, err := UnsignedRows(l)
	if err != nil || l.Books == nil {
		return err
	}

	var chains []digest.Digest
	err = l.Store.View(func(t *store.Tx) error {
		listed, _, errListed := t.Rows().ByBucket(string(bucketUnsigned), "", math.MaxInt32-2)
		waiting, err := l.Books.Unsigned(t)
		for _, row := range append(unsigned, listed...) {
			waiting = append(waiting, row.Chain)
		}
		chains = waiting
		return errors.Join(errListed, err)
	})
	if err != nil {
		return fmt.Errorf("list what is unsigned: %w", err)
	}
	return l.recountAll(ctx, chains)
}

// recountTargets gives the figures of release 0.5 the marks that the province's targets rest on, and its rows the
// phase after a recall. It goes over the rows that have changed since it last ran, so it also finds a rollback's.
func (l *Ledger) recountTargets(ctx context.Context) error {
	var last figuresState
	if err := l.Store.View(last.read); err != nil {
		return err
	}
	var since int64
	if last.After.Validate() == nil {
		since = last.After.Time().UnixMilli()
	}

	today, found := l.Today(), false
	for from := store.Cursor(""); ; {
		var rows []store.Row
		err := l.Store.View(func(t *store.Tx) (err error) {
			rows, from, err = t.Rows().Newest(from, recountedAtOnce)
			return err
		})
		rows = slices.DeleteFunc(rows, func(r store.Row) bool { return r.Updated < since })

		var chains []digest.Digest
		for _, row := range rows {
			if mayLackMark(row.Figure) || row.Bucket == string(BucketReturn) { // its results may be recalled
				chains = append(chains, row.Chain)
				found = true
			}
		}
		if err = errors.Join(err, l.recountAll(ctx, chains)); err != nil {
			return err
		}
		if from == "" || len(rows) == 0 {
			break
		}
	}
	if !found || last.After == today {
		return nil
	}

	state, _ := wire.Marshal(figuresState{After: today, Done: true}) // plain values, which never fail
	return l.Store.Update(ctx, func(t *store.Tx) error { return t.Set(figuresName, state) })
}

func mayLackMark(figure []byte) bool {
	item, err := report.Unpack(figure)
	online := item.Marks&(report.OnPaper|report.NoVisit) == 0
	paperless := item.Marks&(report.Interlinked|report.ByLetter) == report.Interlinked
	return err == nil && !item.Asked && (online || paperless)
}

func (l *Ledger) recountAll(ctx context.Context, roots []digest.Digest) error {
	for some := range slices.Chunk(roots, recountedAtOnce) {
		_, errCalendar := l.Days()
		if err := cmp.Or(errCalendar, l.Clock.Ready()); err != nil {
			return err
		}

		err := l.Store.Update(ctx, func(t *store.Tx) (err error) {
			for _, root := range some {
				err = errors.Join(err, l.Recount(t, root))
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// figuresName is the setting that has the figuresState.
const figuresName = "figures"

// figuresState is how far figures are made. Every release since 0.1 reads it, and refuses another key.
type figuresState struct {
	// After is the day on which recountTargets last ran. Release 0.1 has kept a cursor here.
	After directory.Date `cbor:"1,keyasint,omitempty"`
	Done  bool           `cbor:"2,keyasint,omitempty"` // all rows of release 0.1 have figures
}

func (f *figuresState) read(t *store.Tx) error {
	stored, found, err := t.Get(figuresName)
	if err != nil || !found {
		return err
	}
	return wire.UnmarshalKept(stored, f)
}

// FiguresReady tells whether all dossiers are counted.
func FiguresReady(t *store.Tx) (bool, error) {
	if rebuilt, err := t.Rows().Rebuilt(); rebuilt || err != nil {
		return rebuilt, err
	}
	var f figuresState
	err := f.read(t)
	return f.Done, err
}
