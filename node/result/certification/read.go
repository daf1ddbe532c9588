package certification

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/numbering"
)

// MaxListed bounds a pile, and what a search finds.
const MaxListed = 200

// Entry reads one entry. That counts as a look at its dossier.
func (b *Books) Entry(ctx context.Context, actor directory.Account, r certentry.Ref) (e certentry.Entry, err error) {
	if err = b.view(actor, func(t *store.Tx) error { e, err = find(t, r); return err }); err != nil {
		return certentry.Entry{}, err
	}
	return e, b.Looks.Record(ctx, e.Chain, actor, b.Looks.AtDesk(ledger.LookWork))
}

func (b *Books) view(actor directory.Account, read func(*store.Tx) error) error {
	if !b.MayRead(actor) {
		return ErrDenied
	}
	return b.read(read)
}

// Months are the tallies of a series, January first.
type Months [12]certentry.Tally

// Sum is the tally of the year.
func (m Months) Sum() (sum certentry.Tally) {
	for _, t := range m {
		sum = sum.Plus(t)
	}
	return sum
}

func monthKey(e certentry.Entry) string { return tallyKey(e.Ref.Series, int(e.Time().Month())) }

func tallyKey(s certentry.Series, month int) string { return fmt.Sprintf("%s/%02d", s, month) }

func monthsOf(t *store.Tx, s certentry.Series) (out Months, err error) {
	for i := range out {
		if out[i], err = tallyOf(t, tallyKey(s, i+1)); err != nil {
			return out, err
		}
	}
	return out, nil
}

// Months counts a series. It names nobody, so it asks for no right.
func (b *Books) Months(s certentry.Series) (out Months, err error) {
	err = b.read(func(t *store.Tx) error { out, err = monthsOf(t, s); return err })
	return out, err
}

// Line is an entry of a book or, where Run has a cause, a run of numbers that the book has passed over.
type Line struct {
	certentry.Entry
	Run numbering.Run
}

// Month lists a month of a series, from 1 to 12, as it is printed: in the order of the numbers. A run stands before
// the entry that follows it; one at the end of the series stands in the month in which it was noted.
func (b *Books) Month(actor directory.Account, s certentry.Series, month int) (out []Line, err error) {
	err = b.view(actor, func(t *store.Tx) error {
		all, err := monthsOf(t, s)
		if err != nil {
			return err
		}
		own, next := all[month-1], uint32(1)
		for _, earlier := range all[:month-1] {
			next = max(next, earlier.Last+1)
		}
		err = numbers.Each(t, seriesOf(s), min(own.First, next), func(e numbering.Entry[certentry.Entry]) (bool, error) {
			if e.Number > own.Last {
				return false, nil
			}
			runs, err := numbers.Runs(t, seriesOf(s), next, e.Number-1)
			out, next = withRuns(out, runs), max(next, e.Number+1)
			if int(e.Of.Time().Month()) == month { // at midnight, and on paper, the numbers of two months can mix
				whole, errWhole := complete(t, e.Of)
				err = errors.Join(err, errWhole)
				out = append(out, Line{Entry: whole})
			}
			return true, err
		})
		if err != nil || next <= all.Sum().Last {
			return err
		}
		last, _, errLast := numbers.Last(t, seriesOf(s))
		runs, err := numbers.Runs(t, seriesOf(s), next, last)
		out = withRuns(out, slices.DeleteFunc(runs, func(r numbering.Run) bool { return monthOfRun(s, r) != month }))
		return errors.Join(errLast, err)
	})
	return out, err
}

func withRuns(lines []Line, runs []numbering.Run) []Line {
	for _, r := range runs {
		lines = append(lines, Line{Run: r})
	}
	return lines
}

func monthOfRun(s certentry.Series, r numbering.Run) int {
	if noted := (certentry.Entry{At: r.At}).Time(); noted.Year() == s.Year {
		return int(noted.Month())
	}
	return 12
}

// Each calls fn with the entries of a series from a number on, until it returns false.
func (b *Books) Each(
	actor directory.Account, s certentry.Series, from uint32, fn func(certentry.Entry) (more bool, err error),
) error {
	return b.view(actor, func(t *store.Tx) error {
		return numbers.Each(t, seriesOf(s), from, func(e numbering.Entry[certentry.Entry]) (bool, error) {
			whole, err := complete(t, e.Of)
			if err != nil {
				return false, err
			}
			return fn(whole)
		})
	})
}

// entryBelow returns the entry with the highest number below a given one, or with the highest of all if that is 0.
func entryBelow(t *store.Tx, s certentry.Series, below uint32) (e certentry.Entry, found bool, _ error) {
	months, err := monthsOf(t, s)
	if err != nil {
		return e, false, err
	}

	all := months.Sum()
	for number := min(cmp.Or(below, all.Last+1), all.Last+1) - 1; number >= max(all.First, 1); number-- {
		if e, err := find(t, certentry.Ref{Series: s, Number: number}); !errors.Is(err, ErrNoEntry) {
			return e, err == nil, err
		}
	}
	return e, false, nil
}

// Query is what a search asks for. Words are a number of a book, an identity number, or words of names and title.
type Query struct {
	Words string
	Year  int            // an identity number is looked for in all years
	Book  certentry.Book // "" for all
	// NamesOnly leaves titles, codes and property out of a search by words.
	NamesOnly bool
}

// Search returns at most [MaxListed] entries, the latest first, and whether there are more.
func (b *Books) Search(actor directory.Account, q Query) (found []certentry.Entry, more bool, err error) {
	err = b.view(actor, func(t *store.Tx) error {
		for _, book := range certentry.Books() {
			if q.Book != "" && q.Book != book {
				continue
			}
			some, err := searchIn(t, certentry.Series{Year: q.Year, Book: book}, q)
			if err != nil {
				return err
			}
			found = append(found, some...)
		}
		return nil
	})
	sorting.SortStableFunc(found, func(a, b certentry.Entry) int {
		return cmp.Or(byTime(b, a), cmp.Compare(b.Ref.Number, a.Ref.Number))
	})
	return found[:min(len(found), MaxListed)], len(found) > MaxListed, err
}

func searchIn(t *store.Tx, s certentry.Series, q Query) (out []certentry.Entry, err error) {
	err = byPerson.Each(t, q.Words+"/", q.Words+"/", func(_ string, r certentry.Ref) (bool, error) {
		if r.Book != s.Book {
			return true, nil
		}
		e, err := find(t, r)
		if errors.Is(err, ErrNoEntry) { // its row is lost, and the index is not repaired yet
			return true, nil
		}
		out = lastOf(out, e)
		return true, err
	})
	if err != nil || len(out) > 0 {
		return out, err
	}
	if n := certentry.NumberIn(q.Words); n > 0 {
		e, err := find(t, certentry.Ref{Series: s, Number: n})
		if errors.Is(err, ErrNoEntry) {
			return nil, nil
		}
		return []certentry.Entry{e}, err
	}
	return searchWords(t, s, q)
}

// lastOf adds an entry, and keeps one more than a search shows.
func lastOf(all []certentry.Entry, e certentry.Entry) []certentry.Entry {
	return append(all[max(len(all)-MaxListed, 0):], e)
}
