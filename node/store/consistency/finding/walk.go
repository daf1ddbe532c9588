package finding

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/custody"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/retention"
)

// isKept tells whether this office keeps the books that a transaction reads, and has them whole. Other books are not
// audited here: a closed office does not learn what their keeper changes.
func isKept(here *env.Env, t *store.Tx) (bool, error) {
	office := cmp.Or(directory.OfficeCode(t.InheritedFrom()), here.Code)
	if custody.Of(here, office).Keeper() != here.Code {
		return false, nil
	}
	return custody.IsWhole(here, t, office)
}

// InBooks calls check with the books of each office that are kept here, in one transaction.
func InBooks(here *env.Env, check func(*store.Tx) error) error {
	return here.Store.View(func(t *store.Tx) error {
		all, err := t.WithInherited()
		for _, books := range all {
			kept, errBooks := isKept(here, books)
			if kept {
				errBooks = check(books)
			}
			err = errors.Join(err, errBooks)
		}
		return err
	})
}

// Days is the period of a scope. For a whole audit it reaches back to the first year of some books, whose names begin
// with a year: their dossiers may be at another successor.
func Days(here *env.Env, scope consistency.Scope, books ...store.Place) (directory.Period, error) {
	p := scope.Period
	if !scope.Whole {
		return p, nil
	}
	reach := func(first store.Stored) (bool, error) {
		if day := directory.Date(fmt.Sprintf("%.4s-01-01", first.Name)); day.Validate() == nil {
			p.From = min(p.From, day)
		}
		return false, nil
	}
	err := InBooks(here, func(t *store.Tx) (err error) {
		for _, book := range books {
			err = errors.Join(err, book.Each(t, "", reach))
		}
		return err
	})
	return p, err
}

// ByMonth is [InBooks] for the part of a period in each month. It goes on after an error, and returns the first.
func ByMonth(
	ctx context.Context, here *env.Env, p directory.Period, check func(*store.Tx, directory.Period) error,
) (first error) {
	for day := p.From; day <= p.To && ctx.Err() == nil; {
		days := directory.Period{From: day, To: min(MonthOf(day).To, p.To)}
		err := InBooks(here, func(t *store.Tx) error { return check(t, days) })
		first = cmp.Or(first, err)
		day = days.To.AddDays(1)
	}
	return cmp.Or(first, ctx.Err())
}

// MonthOf is the month that a day is in.
func MonthOf(day directory.Date) directory.Period {
	first := day.AddDays(1 - day.Time().Day())
	return directory.Period{From: first, To: directory.DateOf(first.Time().AddDate(0, 1, -1))}
}

// ByDossier calls check with the row of each chain in a scope, also of a destroyed one, in a transaction of its own.
// It passes over a dossier that cannot be read: the check of the chains reports that.
func ByDossier(here *env.Env, scope consistency.Scope, check func(*store.Tx, store.Row) error) error {
	return scope.Chains(func(chain digest.Digest) error {
		return ledger.UnlessGone(here.Store.View(func(t *store.Tx) error {
			row, err := t.Rows().Get(chain)
			if err != nil && row.Grave == nil {
				return err
			}
			return check(t, row)
		}))
	})
}

// MayBeDestroyed tells whether any schedule has let the office destroy a book's records of a day. A list waits for 30
// days, so a schedule that held for less has destroyed nothing.
func MayBeDestroyed(here *env.Env, book retention.Book, day directory.Date) bool {
	year := day.Time().Year()
	for on := here.Today(); on > retention.LastDay(year); on = on.AddDays(-30) {
		if retention.On(here.Catalogue, on).Year(book, year).Over(on) {
			return true
		}
	}
	return false
}

// ChangedUntil counts the dossiers that were accepted until a day, and may have changed after they were counted. Such
// a change, for example a reopening, can move a dossier into a past period or out of it.
func ChangedUntil(t *store.Tx, day directory.Date, counted int64) (n int, _ error) {
	const rowsAtOnce = 200
	for from := store.Cursor(""); ; {
		rows, next, err := t.Rows().Newest(from, rowsAtOnce)
		for _, row := range rows {
			if !ChangedSince(row, counted) {
				return n, err
			}
			if row.Kind == store.RowRoot && len(row.Figure) > 0 && Day(row.Accepted) <= day {
				n++
			}
		}
		if err != nil || next == "" {
			return n, err
		}
		from = next
	}
}

// ChangedSince tells whether a dossier may have changed after it was counted, at a time in Unix milliseconds. An event
// is dated a moment before its commit.
func ChangedSince(row store.Row, counted int64) bool {
	return row.Updated >= counted-time.Minute.Milliseconds()
}

// MayLackDossiers tells whether dossiers can have left the office's statistics since a day: it has lost data, or has
// closed and handed them over.
func MayLackDossiers(here *env.Env, t *store.Tx, since directory.Date) (bool, error) {
	office, _ := here.Directory.Office(here.Code)
	reopened := slices.ContainsFunc(office.Acts, func(a directory.OfficeAct) bool {
		return a.Kind == directory.ActReopen && Day(a.Made*1000) >= since
	})
	loss, err := ledger.LastLoss(t)
	return here.HasClosed() || reopened || Day(loss) >= since, err
}

// SortedSet sorts chains in place, and drops those that repeat.
func SortedSet(chains []digest.Digest) []digest.Digest {
	sorting.SortFunc(chains, func(a, b digest.Digest) int { return slices.Compare(a[:], b[:]) })
	return slices.Compact(chains)
}
