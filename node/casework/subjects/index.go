package subjects

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/match"
	"motcua/node/store/module"
	"motcua/replication/job"
)

const (
	maxTried  = 2000 // rows of the index, in one search
	maxRanked = 200  // dossiers that are read in search of a name with its marks
)

// Index is the index of one office.
type Index struct {
	Store  *store.Store
	Rights *account.Rights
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

// CatchUp indexes all that has changed.
func (x Index) CatchUp(ctx context.Context) error {
	return Follower{Store: x.Store, Terms: x.termsOf}.CatchUp(ctx)
}

func (x Index) termsOf(row store.Row) (all []string, at int64, err error) {
	err = x.Store.View(func(t *store.Tx) (err error) {
		var subjects []Subject
		subjects, at, err = read(t, row)
		for _, s := range subjects {
			all = append(all, s.terms...)
		}
		return err
	})
	return all, at, err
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
	rows, _, err = Changed(t, after, entriesAtOnce)
	return rows, true, err
}
