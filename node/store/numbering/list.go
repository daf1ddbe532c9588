package numbering

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"motcua/node/store"
)

// Cause is why a book has no entries for some numbers. It is stored.
type Cause string

// The causes.
const (
	Paper     Cause = "paper"     // they are in the paper book
	Lost      Cause = "lost"      // they may have been given in work that was lost
	Unknown   Cause = "unknown"   // after a loss, somebody has said that the last number is not known
	Elsewhere Cause = "elsewhere" // a higher number was typed
	Open      Cause = "open"      // they were held, and are still to be given
	Destroyed Cause = "destroyed" // their entries have reached the end of their retention
)

// Run is a run of numbers without entries. Keys are append only.
type Run struct {
	First uint32 `cbor:"1,keyasint"`
	Last  uint32 `cbor:"2,keyasint"`
	Cause Cause  `cbor:"3,keyasint"`
	By    string `cbor:"4,keyasint,omitempty"` // who said so
	At    int64  `cbor:"5,keyasint,omitempty"` // Unix milliseconds
}

// skipTo passes over the numbers up to last, for the cause of a run.
func (c *count) skipTo(last uint32, r Run) {
	if last > c.Last {
		r.First, r.Last = c.Last+1, last
		c.Runs, c.Last = append(c.Runs, r), last
	}
}

// runAt is the longest run with one cause that begins at a number.
func (c count) runAt(n uint32) Run {
	r := Run{First: n, Last: c.Last, Cause: Elsewhere}
	if n > c.Last {
		return Run{First: n, Last: math.MaxUint32, Cause: Open}
	}
	if i := slices.IndexFunc(c.Runs, func(known Run) bool { return known.Last >= n }); i >= 0 && c.Runs[i].First <= n {
		r, r.First = c.Runs[i], n
	} else if i >= 0 {
		r.Last = c.Runs[i].First - 1
	}
	return r
}

// RunAt says why a number without an entry is not given, or that it is [Open].
func (b Book[T]) RunAt(t *store.Tx, s Series, number uint32) (Run, error) {
	c, _, err := b.standing(t, s)
	return c.runAt(number), err
}

// Runs says why the numbers from first to last are not given. The caller knows that none of them has an entry.
func (b Book[T]) Runs(t *store.Tx, s Series, first, last uint32) ([]Run, error) {
	if first > last {
		return nil, nil
	}
	c, _, err := b.standing(t, s)
	return c.runs(first, last), err
}

func (c count) runs(first, last uint32) (out []Run) {
	for first <= last {
		r := c.runAt(first)
		r.Last = min(r.Last, last)
		out, first = append(out, r), r.Last+1
	}
	return out
}

// Each calls fn with the entries of a series from a number on, until it returns false.
func (b Book[T]) Each(t *store.Tx, s Series, from uint32, fn func(Entry[T]) (more bool, err error)) error {
	start := s.EntryName(max(from, 1), "")
	return b.entries().Each(t, s.name(), start, func(_ string, e Entry[T]) (bool, error) { return fn(e) })
}

// Line is an entry or, where Run has a cause, a run.
type Line[T any] struct {
	Entry[T]
	Run Run
}

// Lines accounts for every number of a series, in order. Entries with a label come last.
func (b Book[T]) Lines(t *store.Tx, s Series) (out []Line[T], err error) {
	c, _, errCount := b.standing(t, s)
	entries, err := b.entries().List(t, s.name(), math.MaxInt)
	next := uint32(1)
	runsTo := func(last uint32) {
		for _, r := range c.runs(next, last) {
			out, next = append(out, Line[T]{Run: r}), r.Last+1
		}
	}
	for _, e := range entries {
		if e.Number == 0 {
			runsTo(c.Last)
		} else {
			runsTo(e.Number - 1)
			next = e.Number + 1
		}
		out = append(out, Line[T]{Entry: e})
	}
	runsTo(c.Last)
	return out, errors.Join(errCount, err)
}

// Kinds lists the kinds that have a series in a year.
func (b Book[T]) Kinds(t *store.Tx, year int) (out []string, err error) {
	prefix := fmt.Sprintf("%04d/", year)
	err = b.counts().Each(t, prefix, prefix, func(name string, _ count) (bool, error) {
		out = append(out, strings.TrimSuffix(name[len(prefix):], "/"))
		return true, nil
	})
	return out, err
}
