package numbering

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"motcua/node/base/sorting"
	"motcua/node/store"
)

// Walk makes the walk by which the entries of a book end. Age says what an entry is about; its Delete, which may be
// nil, removes what the caller keeps beside the entry. The number of a deleted entry is never given again.
func (b Book[T]) Walk(age func(*store.Tx, T) (store.Aged, error)) store.Walk {
	return b.entries().Walk(func(t *store.Tx, name string, e Entry[T]) (store.Aged, error) {
		a, err := age(t, e.Of)
		beside := a.Delete
		a.At, a.Delete = e.At, func() (err error) {
			if beside != nil {
				err = beside()
			}
			return errors.Join(err, b.entries().Delete(t, name), b.markDestroyed(t, seriesIn(name), e.Number))
		}
		return a, err
	})
}

// seriesIn reads the series from the name of an entry.
func seriesIn(name string) Series {
	year, rest, _ := strings.Cut(name, "/")
	kind, _, _ := strings.Cut(rest, "/")
	n, _ := strconv.Atoi(year) // Series.name has written it
	return Series{n, kind}
}

func (b Book[T]) markDestroyed(t *store.Tx, s Series, number uint32) error {
	c, _, err := b.counts().Get(t, s.name())
	if err != nil || number == 0 {
		return err
	}
	c.Last, c.Given = max(c.Last, number), max(c.Given, number)
	c.Runs = withDestroyed(c.Runs, number)
	return b.counts().Put(t, s.name(), c)
}

// withDestroyed cuts a number out of the run that has it, and joins it to the destroyed numbers beside it.
func withDestroyed(runs []Run, n uint32) (out []Run) {
	own := Run{First: n, Last: n, Cause: Destroyed}
	for _, r := range runs {
		switch {
		case r.Cause == Destroyed && r.First <= own.Last+1 && own.First <= r.Last+1:
			own.First, own.Last = min(own.First, r.First), max(own.Last, r.Last)
		case r.Last < n || n < r.First:
			out = append(out, r)
		default:
			before, after := r, r
			before.Last, after.First = n-1, n+1
			out = append(out, slices.DeleteFunc([]Run{before, after}, func(r Run) bool { return r.First > r.Last })...)
		}
	}
	out = append(out, own)
	sorting.SortFunc(out, func(a, b Run) int { return int(a.First) - int(b.First) })
	return out
}
