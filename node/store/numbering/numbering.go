// Package numbering issues serial numbers: an office has one series for each kind and year.
//
// # What it promises
//
//   - A number is written in the caller's transaction, with the act that it numbers. A crash leaves neither a gap nor
//     a duplicate.
//   - No number is entered twice in a series. An entry is removed only at the end of its retention: see [Book.Walk].
//   - A series goes on from the last number of a paper book.
//   - After data were lost, a series skips more numbers than it can have issued since: see [Gap]. Somebody who knows
//     the last number can set it instead. Each skipped number can be entered once from its document: see
//     [Book.CheckLost].
//   - While the data may be old, a series skips likewise, unless an officer has answered the [Question].
//
// The package checks no rights and reads no clock. A caller that needs the number before its commit holds a lock from
// [Book.Next] to [Book.Take].
package numbering

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/store"
)

// Book is a book whose entries are about a T. Its name is stored, and begins the names of its tables.
type Book[T any] string

// Series is the numbers of one kind in one year.
type Series struct {
	Year int
	Kind string // without a slash
}

// SeriesOn is the series of a kind on a day.
func SeriesOn(day directory.Date, kind string) Series { return Series{day.Time().Year(), kind} }

func (s Series) name() string { return fmt.Sprintf("%04d/%s/", s.Year, s.Kind) }

// MaxNumber bounds what people may type as a number.
const MaxNumber = 999_999

// Entry is one number of a series. Keys are append only.
type Entry[T any] struct {
	Number uint32 `cbor:"1,keyasint"`
	// Label stands in the place of a Number that is no plain count, such as "12a". Number is then 0.
	Label string `cbor:"2,keyasint,omitempty"`
	At    int64  `cbor:"3,keyasint"` // Unix milliseconds
	Of    T      `cbor:"4,keyasint"`
}

// EntryName names the entry of a number or, for 0, of a label.
func (s Series) EntryName(number uint32, label string) string {
	if number == 0 {
		return s.name() + "~" + label
	}
	return fmt.Sprintf("%s%010d", s.name(), number)
}

// count is how far a series has come. Keys are append only.
type count struct {
	Last    uint32 `cbor:"1,keyasint"` // no number up to it is given any more
	Given   uint32 `cbor:"2,keyasint"` // the highest that was taken, not typed
	Allowed uint32 `cbor:"3,keyasint"` // the part of losses.LeftOut that Last allows for
	Runs    []Run  `cbor:"4,keyasint"` // those with a known cause, ascending
}

// Places returns where a book has its entries, the last number of each series, and what it knows of lost data.
func (b Book[T]) Places() (entries, counts, losses store.Place) {
	entries = store.BookPlace(string(b.entries()))
	counts = store.BookPlace(string(b.counts()))
	losses = store.BookPlace(string(b.lossTable()))
	return entries, counts, losses
}

func (b Book[T]) entries() store.Book[Entry[T]] { return store.Book[Entry[T]](b + "/entries") }
func (b Book[T]) counts() store.Book[count]     { return store.Book[count](b + "/counts") }

// Errors of a book.
var (
	// ErrTaken refuses a number that is entered already, or that a loss has made unsafe since it was read.
	ErrTaken = errors.New("the number is not free")
	// ErrBehind refuses a last number below one that the book has given.
	ErrBehind  = errors.New("a higher number was given already")
	ErrNoEntry = errors.New("no such number is entered")
)

// standing reads the count of a series, with the numbers that a loss has left out.
func (b Book[T]) standing(t *store.Tx, s Series) (count, losses, error) {
	c, _, errCount := b.counts().Get(t, s.name())
	l, err := b.losses(t)
	if out := l.leftOutIn(s.Year); out > c.Allowed {
		c.skipTo(c.Last+out-c.Allowed, Run{Cause: Lost})
		c.Allowed = out
	}

	doubt, errDoubt := store.DoubtOf(t)
	c.skipTo(c.Last+doubt.Skip(string(b)+s.name(), s.Year), Run{Cause: Lost})
	return c, l, errors.Join(errCount, errDoubt, err)
}

func (b Book[T]) write(t *store.Tx, s Series, c count, l losses, at int64) error {
	l.At = max(l.At, at)
	_, err := store.PassDoubt(t, string(b)+s.name(), s.Year)
	return errors.Join(err, b.counts().Put(t, s.name(), c), b.putLosses(t, l))
}

// Find returns the entry of a number or, for 0, of a label.
func (b Book[T]) Find(t *store.Tx, s Series, number uint32, label string) (Entry[T], bool, error) {
	return b.entries().Get(t, s.EntryName(number, label))
}

// Next is the lowest free number. It passes over those that held names, which may be nil. Such a number is given
// later, once it is not held any more.
func (b Book[T]) Next(t *store.Tx, s Series, held func(uint32) (bool, error)) (uint32, error) {
	c, _, err := b.standing(t, s)
	if err != nil {
		return 0, err
	}
	return b.freeAfter(t, s, c.Last, held)
}

func (b Book[T]) freeAfter(t *store.Tx, s Series, last uint32, held func(uint32) (bool, error)) (uint32, error) {
	for n := last + 1; ; n++ {
		_, used, err := b.Find(t, s, n, "")
		if err == nil && !used && held != nil {
			used, err = held(n)
		}
		if err != nil || !used {
			return n, err
		}
	}
}

// Take enters a number that [Book.Next] has returned. It fails with [ErrTaken].
func (b Book[T]) Take(t *store.Tx, s Series, e Entry[T]) error {
	c, l, err := b.standing(t, s)
	if err == nil && e.Number <= c.Last {
		err = ErrTaken
	}
	if err == nil {
		err = b.add(t, s, e)
	}
	if err != nil {
		return err
	}
	free, err := b.freeAfter(t, s, c.Last, nil)
	c.Last, c.Given = free-1, max(c.Given, e.Number)
	return errors.Join(err, b.write(t, s, c, l, e.At))
}

// Enter enters a number that somebody has chosen. The series goes on behind it: those before it were given elsewhere.
// It fails with [ErrTaken].
func (b Book[T]) Enter(t *store.Tx, s Series, e Entry[T]) error {
	c, l, err := b.standing(t, s)
	if err == nil && c.runAt(e.Number).Cause == Destroyed {
		err = ErrTaken
	}
	if err == nil {
		err = b.add(t, s, e)
	}
	if err != nil {
		return err
	}
	c.Last = max(c.Last, e.Number)
	return b.write(t, s, c, l, e.At)
}

func (b Book[T]) add(t *store.Tx, s Series, e Entry[T]) error {
	if _, used, err := b.Find(t, s, e.Number, e.Label); err != nil || used {
		return cmp.Or(err, ErrTaken)
	}
	return b.entries().Put(t, s.EntryName(e.Number, e.Label), e)
}

// Replace changes what the entry of a number is about. It fails with [ErrNoEntry].
func (b Book[T]) Replace(t *store.Tx, s Series, number uint32, of T) error {
	e, found, err := b.Find(t, s, number, "")
	if err != nil || !found {
		return cmp.Or(err, ErrNoEntry)
	}
	e.Of = of
	return b.entries().Put(t, s.EntryName(e.Number, e.Label), e)
}

// Last is the highest number that a series has entered or passed over. Safe is higher while a loss is not settled:
// the next entry follows Safe, unless [Book.Settle] names the last number first.
func (b Book[T]) Last(t *store.Tx, s Series) (last, safe uint32, err error) {
	stored, _, errStored := b.counts().Get(t, s.name())
	c, _, err := b.standing(t, s)
	return max(stored.Last, stored.Given), max(c.Last, stored.Given), errors.Join(errStored, err)
}

// IsStale tells whether a last number would undo what its writer has not seen. Safe is that of [Book.Last], and shown
// is what it was when the writer looked; nil if that is not known.
func IsStale(last, safe uint32, shown *uint32) bool {
	return shown != nil && *shown != safe && last != safe
}

// GoOnFrom sets the last number that was given outside the book. It may lie below numbers that were typed or left
// out, and fails with [ErrBehind] below one that was taken.
func (b Book[T]) GoOnFrom(t *store.Tx, s Series, last uint32, cause Cause, by string, now time.Time) error {
	c, l, err := b.standing(t, s)
	if err != nil {
		return err
	}
	return b.goOnFrom(t, s, c, l, last, Run{Cause: cause, By: by, At: now.UnixMilli()})
}

// Settle is [Book.GoOnFrom] by somebody who also answers for a loss. All numbers that are passed over get the cause.
func (b Book[T]) Settle(t *store.Tx, s Series, last uint32, cause Cause, by string, now time.Time) error {
	stored, _, errStored := b.counts().Get(t, s.name())
	c, l, err := b.standing(t, s)
	if err = errors.Join(errStored, err); err != nil {
		return err
	}
	stored.Allowed = c.Allowed
	return b.goOnFrom(t, s, stored, l, last, Run{Cause: cause, By: by, At: now.UnixMilli()})
}

func (b Book[T]) goOnFrom(t *store.Tx, s Series, c count, l losses, last uint32, passed Run) error {
	if last < c.Given {
		return ErrBehind
	}
	c.Runs = slices.DeleteFunc(c.Runs, func(r Run) bool { return r.First > last })
	if n := len(c.Runs) - 1; n >= 0 {
		c.Runs[n].Last = min(c.Runs[n].Last, last)
	}
	c.Last = min(c.Last, last)
	c.skipTo(last, passed)
	return b.write(t, s, c, l, passed.At)
}
