package numbering

import (
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/node/store"
)

// Audit visits the entries of a series since a day, and returns the runs of numbers between and behind them that have
// no cause. Visit tells whether a number was typed, which explains the gaps below it.
func (b Book[T]) Audit(
	t *store.Tx, s Series, since directory.Date, visit func(Entry[T]) (typed bool),
) (unexplained []Run, _ error) {
	c, _, err := b.counts().Get(t, s.name())
	if err != nil {
		return nil, err
	}
	first, err := b.lastBefore(t, s, c, since)
	if err != nil {
		return nil, err
	}
	next := first + 1
	passTo := func(last uint32) {
		for _, r := range c.runs(next, last) {
			switch {
			case r.Cause == Destroyed: // its entries may have been typed
				unexplained = nil
			case r.Cause == Elsewhere && r.At == 0:
				unexplained = append(unexplained, r)
			}
		}
	}
	err = b.Each(t, s, next, func(e Entry[T]) (bool, error) {
		if e.Number == 0 { // labels come last
			return false, nil
		}
		passTo(e.Number - 1)
		next = e.Number + 1
		if visit(e) {
			unexplained = nil
		}
		return true, nil
	})
	passTo(c.Last)
	return unexplained, err
}

// lastBefore is the highest number that was entered before a day, 0 for none.
func (b Book[T]) lastBefore(t *store.Tx, s Series, c count, day directory.Date) (uint32, error) {
	begin := day.Time().UnixMilli()
	if day <= s.FirstDay() {
		return 0, nil
	}
	for n := c.Last; n > 0; n-- {
		e, found, err := b.Find(t, s, n, "")
		if err != nil || found && e.At < begin {
			return n, err
		}
		if i := slices.IndexFunc(c.Runs, func(r Run) bool { return r.Last == n }); i >= 0 {
			n = c.Runs[i].First
		}
	}
	return 0, nil
}

// Numbers are those of the run, as a book prints them.
func (r Run) Numbers() string {
	if r.First == r.Last {
		return fmt.Sprintf("%02d", r.First)
	}
	return fmt.Sprintf("%02d – %02d", r.First, r.Last)
}

// FirstDay is that of the year of the series.
func (s Series) FirstDay() directory.Date { return directory.Date(fmt.Sprintf("%04d-01-01", s.Year)) }
