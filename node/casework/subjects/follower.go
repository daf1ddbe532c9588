package subjects

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Release 0.6 knows these books too, so it destroys the entries of every [Follower] with their dossier.
const (
	terms  = store.Book[digest.Digest]("subjects/terms") // the chain, by hash of the term, age and chain
	cursor = store.Book[uint64]("subjects/cursor")       // the last number of the feed that is indexed, by follower
)

const (
	entriesAtOnce = 256 // of the feed, which a search also reads before they are indexed
	rowsAtOnce    = 500 // in one update

	// MaxLag is how many entries of the feed a request may have to follow.
	MaxLag = 2000
	// maxUnindexed is how many chains a request indexes, where no job has begun to.
	maxUnindexed = 1000
)

// A Follower adds one kind of terms to the index, as dossiers change. It removes none: a reader checks each dossier
// that it finds, so an undo or a correction counts at once. It is safe for concurrent use.
type Follower struct {
	Store *store.Store
	// Name stands for all that Terms depends on, beside the dossier. Under another name all dossiers are read again,
	// and so they are after a repair of the store. That of the search is "".
	Name string
	// Terms returns those of one of this office's dossiers. Later ages are found first. It runs outside any
	// transaction.
	Terms func(store.Row) (terms []string, age int64, err error)
}

// progress is how far a follower has come.
type progress struct {
	name            string // of its cursor
	begun           bool
	indexed, newest uint64 // numbers of the feed
}

func (f Follower) progress(t *store.Tx) (p progress, err error) {
	repairs, errRepairs := t.Repairs()
	if f.Name != "" {
		p.name = fmt.Sprint(f.Name, "/", repairs)
	}

	newest, errFeed := t.Feed().Last()
	p.newest = newest.Number
	p.indexed, p.begun, err = cursor.Get(t, p.name)
	return p, errors.Join(errRepairs, errFeed, ledger.UnlessDamaged(err))
}

// writer commits an update.
type writer func(context.Context, func(*store.Tx) error) error

func (f Follower) write(ctx context.Context, update func(*store.Tx) error) error {
	return store.UpdateUnsynced(ctx, f.Store, update)
}

// writeEvenIfFull keeps the pages working on a full disk.
func (f Follower) writeEvenIfFull(ctx context.Context, update func(*store.Tx) error) error {
	err := f.write(ctx, update)
	if errors.Is(err, store.ErrFull) {
		return f.Store.UpdateEvenIfFull(ctx, update)
	}
	return err
}

// CatchUp indexes all that has changed, however long that takes. It is for a job.
func (f Follower) CatchUp(ctx context.Context) error { return f.catchUp(ctx, f.write) }

// Ready is [Follower.CatchUp] for a request. If much is left, it does nothing and returns false.
func (f Follower) Ready(ctx context.Context) (ready bool, err error) {
	err = f.Store.View(func(t *store.Tx) error {
		p, err := f.progress(t)
		if err != nil || p.begun {
			ready = p.newest <= p.indexed+MaxLag
			return err
		}

		chains, err := t.Feed().Chains(digest.Digest{}, maxUnindexed+1) // the feed may not have them yet
		ready = len(chains) <= maxUnindexed
		return err
	})
	if err == nil && ready {
		err = f.catchUp(ctx, f.writeEvenIfFull)
	}
	return ready && err == nil, err
}

// catchUp writes the cursor last. A crash leaves entries behind it, which the next pass finds stored.
func (f Follower) catchUp(ctx context.Context, write writer) error {
	for {
		if err := f.Store.NumberStored(ctx); err != nil {
			return err
		}

		var p progress
		var rows []store.Row
		var last uint64
		err := f.Store.View(func(t *store.Tx) (err error) {
			if p, err = f.progress(t); err == nil {
				rows, last, err = Changed(t, p.indexed, entriesAtOnce)
			}
			return err
		})
		if err != nil || last == 0 {
			return err
		}

		if err := f.add(ctx, write, rows); err != nil {
			return err
		}
		err = write(ctx, func(t *store.Tx) error {
			if stored, _, _ := cursor.Get(t, p.name); stored >= last { // another caller was faster
				return nil
			}
			return cursor.Put(t, p.name, last)
		})
		if err != nil || last >= p.newest {
			return err
		}
	}
}

// Add indexes dossiers whose terms may have changed without an entry of the feed.
func (f Follower) Add(ctx context.Context, rows ...store.Row) error { return f.add(ctx, f.write, rows) }

// pointer is a row of the index.
type pointer struct {
	name  string
	chain digest.Digest
}

// add passes over a dossier that cannot be read.
func (f Follower) add(ctx context.Context, write writer, rows []store.Row) error {
	var all []pointer
	for _, row := range rows {
		found, age, err := f.Terms(row)
		if unlessUnreadable(err) != nil {
			return fmt.Errorf("index chain %s: %w", row.Chain.Short(), err)
		}
		for _, term := range found {
			all = append(all, pointer{fmt.Sprintf("%s%016x/%s", prefixOf(term), math.MaxInt64-age, row.Chain), row.Chain})
		}
	}

	for some := range slices.Chunk(all, rowsAtOnce) {
		if err := write(ctx, func(t *store.Tx) error { return put(t, some) }); err != nil {
			return err
		}
	}
	return nil
}

// put leaves out the dossiers that were destroyed meanwhile. It writes a damaged row again.
func put(t *store.Tx, all []pointer) error {
	for _, p := range all {
		if _, stored, _ := terms.Get(t, p.name); stored {
			continue
		}

		_, err := t.Rows().Get(p.chain)
		if err == nil {
			err = terms.Put(t, p.name, p.chain)
		}
		if ledger.UnlessGone(err) != nil {
			return err
		}
	}
	return nil
}

// Find returns the chains that have had a term. It reads the names of the rows alone, which damage does not reach.
func Find(t *store.Tx, term string) (chains []digest.Digest, err error) {
	prefix := prefixOf(term)
	err = lifecycle.Book(terms).Each(t, prefix, func(row store.Stored) (bool, error) {
		if !strings.HasPrefix(row.Name, prefix) {
			return false, nil
		}

		chain, err := digest.Parse(row.Name[strings.LastIndex(row.Name, "/")+1:])
		chains = append(chains, chain)
		return true, err
	})
	return chains, err
}

// Changed lists this office's rows whose dossiers had their last change within the next n entries of the feed. Last is
// 0 if there is no entry.
func Changed(t *store.Tx, after uint64, n int) (rows []store.Row, last uint64, err error) {
	entries, err := t.Feed().After(after, n)
	seen := map[digest.Digest]bool{}
	for _, e := range entries {
		last = e.Position.Number
		if seen[e.Chain] || hasLaterEvent(t, e) {
			continue
		}
		seen[e.Chain] = true

		row, errRow := t.Rows().Get(e.Chain)
		var own []store.Row
		if errRow == nil && row.Own() {
			own = []store.Row{row}
		} else if errRow == nil && row.Code != "" {
			own, errRow = ledger.RequestsUnder(t, row)
		}
		rows = append(rows, own...)
		err = errors.Join(err, unlessUnreadable(errRow))
	}
	return rows, last, err
}

func hasLaterEvent(t *store.Tx, e store.FeedEntry) bool {
	head, err := t.Head(e.Chain)
	return err == nil && head.Length > 0 && e.Seq < head.Length-1
}

func prefixOf(term string) string { return digest.Of([]byte("motcua subject v1\n"+term)).Short() + "/" }

func unlessUnreadable(err error) error {
	if errors.Is(err, dossier.ErrChain) {
		return nil
	}
	return ledger.UnlessGone(err)
}
