package subjects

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
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/internal/base/sorting"
	"motcua/node/internal/casework/match"
	"motcua/node/internal/module"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/ledger"
	"motcua/node/people"
	"motcua/node/store"
)

const (
	terms  = store.Book[digest.Digest]("subjects/terms") // the chain, by hash of the term, age and chain
	cursor = store.Book[uint64]("subjects/cursor")       // the last number of the feed that is indexed
)

const (
	entriesAtOnce = 256  // of the feed, which a search also reads before they are indexed
	rowsAtOnce    = 500  // in one update
	maxTried      = 2000 // rows of the index, in one search
	maxRanked     = 200  // dossiers that are read in search of a name with its marks
)

// Index is the index of one office.
type Index struct {
	Store  *store.Store
	Rights *people.Rights
}

// Module declares the index, and the job that fills it.
func (x Index) Module() module.Module {
	jobs := func() []job.Job {
		return []job.Job{{
			Name: "search/subjects", Do: x.CatchUp, Every: time.Hour, Wake: x.Store.FeedGrown, Gather: 2 * time.Second,
		}}
	}
	return module.Module{Name: "subjects", Jobs: jobs, Tables: []lifecycle.Table{
		lifecycle.DossierCache(lifecycle.Book(terms), lifecycle.Dossier(lifecycle.BySegment(2))),
		lifecycle.Cache(lifecycle.Book(cursor)),
	}}
}

func prefixOf(term string) string { return digest.Of([]byte("motcua subject v1\n"+term)).Short() + "/" }

// read returns the subjects of a row's dossier, and when it was handed in. One that cannot be read has none.
func read(t *store.Tx, row store.Row) (_ []Subject, at int64, err error) {
	_, own, err := ledger.ReadChain(t, row.Chain)
	if ledger.UnlessNotFound(err) != nil {
		return nil, 0, unlessUnreadable(err)
	}
	root := own
	if row.Kind == store.RowChild {
		_, root, err = ledger.ReadChain(t, row.Parent)
	}
	s := root.Submission
	if root.Length == 0 {
		s, err = ledger.HandedIn(t, cmp.Or(row.Parent, row.Chain))
	}
	return subjectsOf(s, own, root.Code), s.At, unlessUnreadable(err)
}

func unlessUnreadable(err error) error {
	if errors.Is(err, dossier.ErrChain) {
		return nil
	}
	return ledger.UnlessDamaged(ledger.UnlessGone(err))
}

// changed lists this office's rows whose dossiers have changed within the next entries of the feed.
func changed(t *store.Tx, after uint64) (rows []store.Row, last uint64, err error) {
	entries, err := t.Feed().After(after, entriesAtOnce)
	seen := map[digest.Digest]bool{}
	for _, e := range entries {
		last = e.Position.Number
		if seen[e.Chain] {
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

// pointer is a row of the index.
type pointer struct {
	name  string
	chain digest.Digest
}

// missing lists what the next entries of the feed add to the index. Last is 0 if there are none.
func missing(t *store.Tx) (all []pointer, last uint64, err error) {
	after, _, err := cursor.Get(t, "")
	if err != nil {
		return nil, 0, err
	}
	rows, last, err := changed(t, after)
	for _, row := range rows {
		subjects, at, errRead := read(t, row)
		err = errors.Join(err, errRead)
		for _, s := range subjects {
			for _, term := range s.terms {
				name := fmt.Sprintf("%s%016x/%s", prefixOf(term), math.MaxInt64-at, row.Chain)
				if _, stored, _ := terms.Get(t, name); !stored { // a damaged row is written again
					all = append(all, pointer{name, row.Chain})
				}
			}
		}
	}
	return all, last, err
}

// CatchUp indexes all that has changed. A crash leaves rows behind the cursor, which the next pass finds stored.
func (x Index) CatchUp(ctx context.Context) error {
	for {
		var all []pointer
		var last uint64
		err := x.Store.View(func(t *store.Tx) (err error) {
			all, last, err = missing(t)
			return err
		})
		if err != nil || last == 0 {
			return err
		}
		for some := range slices.Chunk(all, rowsAtOnce) {
			if err := store.UpdateUnsynced(ctx, x.Store, func(t *store.Tx) error { return add(t, some) }); err != nil {
				return err
			}
		}

		err = store.UpdateUnsynced(ctx, x.Store, func(t *store.Tx) error { return cursor.Put(t, "", last) })
		if err != nil {
			return err
		}
	}
}

// add leaves out the dossiers that were destroyed meanwhile.
func add(t *store.Tx, all []pointer) error {
	for _, p := range all {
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

// Hit is a dossier, and what it was found by.
type Hit struct {
	Row store.Row
	Subject
	Rank match.Rank
}

// Search returns the newest dossiers that somebody may see and that have a subject, those with the typed marks first.
// Whole is false while the index is being made.
func (x Index) Search(actor directory.Account, typed string, most int) (hits []Hit, whole bool, err error) {
	term, name, fitting := termOf(typed), match.Typed(typed), 0
	enough := func() bool { return fitting >= most || len(hits) >= max(most, maxRanked) }
	try := func(t *store.Tx, row store.Row) error {
		listed := slices.ContainsFunc(hits, func(h Hit) bool { return h.Row.Chain == row.Chain })
		if listed || enough() || !row.Own() || !x.Rights.SeesRow(actor, row) {
			return nil
		}
		subjects, _, err := read(t, row)
		var found []Hit
		for _, s := range subjects {
			if slices.Contains(s.terms, term) {
				found = append(found, Hit{row, s, name.Rank(s.Text)})
			}
		}
		if len(found) == 0 {
			return err
		}

		sorting.SortStableFunc(found, byRank)
		hits = append(hits, found[0])
		if found[0].Rank < match.OtherMarks {
			fitting++
		}
		return err
	}
	err = x.Store.View(func(t *store.Tx) (err error) {
		var rows []store.Row
		rows, whole, err = unindexed(t)
		for _, row := range slices.Backward(rows) {
			err = errors.Join(err, try(t, row))
		}
		tried, prefix := 0, prefixOf(term)
		return errors.Join(err, terms.Each(t, prefix, prefix, func(_ string, chain digest.Digest) (bool, error) {
			tried++
			row, err := t.Rows().Get(chain)
			if err == nil {
				err = try(t, row)
			}
			return !enough() && tried < maxTried, unlessUnreadable(err)
		}))
	})

	sorting.SortStableFunc(hits, byRank)
	return hits[:min(len(hits), most)], whole, err
}

func byRank(a, b Hit) int { return cmp.Compare(a.Rank, b.Rank) }

// unindexed lists the rows that have changed since the last pass, if they are few.
func unindexed(t *store.Tx) (rows []store.Row, few bool, err error) {
	after, _, errCursor := cursor.Get(t, "")
	newest, err := t.Feed().Last()
	if err = errors.Join(errCursor, err); err != nil || newest.Number > after+entriesAtOnce {
		return nil, false, err
	}
	rows, _, err = changed(t, after)
	return rows, true, err
}
