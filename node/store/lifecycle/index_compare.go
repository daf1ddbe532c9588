package lifecycle

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"hash/maphash"
	"slices"

	"motcua/node/base/sorting"
	"motcua/node/store"
)

// address is where an entry is. The office is "" for this one's own books.
type address struct{ office, book, name string }

// Mismatch is an entry that is not what its rows give. A nil value is a missing entry.
type Mismatch struct {
	address
	stored, want []byte
}

// String names the index, and not the entry, whose name may be a person's.
func (m Mismatch) String() string { return m.book }

// storedAt takes a damaged entry for a missing one.
func storedAt(t *store.Tx, at address) Mismatch {
	stored, _ := store.BookRow(t, at.book, at.name).Bytes()
	return Mismatch{address: at, stored: stored}
}

// maxMismatches bounds what one comparison holds in memory.
const maxMismatches = 50_000

// comparison makes an index again, beside the stored one. It keeps the sums, and eight bytes of each other entry.
type comparison struct {
	t       *store.Tx
	seed    maphash.Seed
	right   []uint64 // the hashed addresses of the entries that a row gives as they are stored
	sums    map[address][]byte
	suspect map[address]Mismatch
}

// Compare makes the entries of all rows again, own and inherited, and returns the first that differ from the stored
// ones. It also counts the rows.
func (x *Index) Compare(ctx context.Context, in *store.Store) (found []Mismatch, rows int, err error) {
	err = in.View(func(t *store.Tx) error {
		books, err := t.WithInherited()
		if err != nil {
			return err
		}

		for _, t := range books {
			c := comparison{t: t, seed: maphash.MakeSeed(), sums: map[address][]byte{}, suspect: map[address]Mismatch{}}
			n, err := c.run(ctx, x)
			if err != nil {
				return fmt.Errorf("compare the indexes of %s: %w", x.Of, err)
			}

			rows += n
			for at, m := range c.suspect {
				if !c.isRight(at) { // another row may claim the same name
					found = append(found, m)
				}
			}
		}
		return nil
	})
	return found, rows, err
}

func (c *comparison) run(ctx context.Context, x *Index) (rows int, err error) {
	damaged := false
	err = x.Of.Each(c.t, "", func(row store.Stored) (bool, error) {
		rows++
		entries, err := x.entriesOf(c.t, row.Name)
		if errors.Is(err, store.ErrDamaged) {
			damaged = true
			return true, nil
		}
		for _, e := range entries {
			err = errors.Join(err, c.add(e))
		}
		return true, errors.Join(err, ctx.Err())
	})
	if !damaged { // nobody knows which entries and shares are a damaged row's
		for at, sum := range c.sums {
			c.expect(at, sum)
		}
	}

	sorting.Sort(c.right)
	if err != nil || damaged {
		return rows, err
	}

	for _, place := range x.Places {
		err = errors.Join(err, place.Each(c.t, "", func(entry store.Stored) (bool, error) {
			at := address{c.t.InheritedFrom(), place.Name(), entry.Name}
			if _, known := c.suspect[at]; !known && !c.isRight(at) {
				c.suspects(storedAt(c.t, at))
			}
			return true, ctx.Err()
		}))
	}
	return rows, err
}

func (c *comparison) add(e Entry) error {
	at := address{c.t.InheritedFrom(), e.book, e.name}
	value, err := e.applyTo(c.sums[at], true)
	if e.share != nil {
		c.sums[at] = value
	} else {
		c.expect(at, value)
	}
	return err
}

func (c *comparison) expect(at address, want []byte) {
	m := storedAt(c.t, at)
	m.want = want
	if bytes.Equal(m.stored, want) {
		c.right = append(c.right, maphash.Comparable(c.seed, at))
	} else {
		c.suspects(m)
	}
}

func (c *comparison) suspects(m Mismatch) {
	if len(c.suspect) < maxMismatches {
		c.suspect[m.address] = m
	}
}

func (c *comparison) isRight(at address) bool {
	_, found := slices.BinarySearch(c.right, maphash.Comparable(c.seed, at))
	return found
}

// maxRepairs bounds the passes of a repair.
const maxRepairs = 100

// Repair writes what [Index.Compare] finds, until that is nothing. The office works meanwhile: a later pass corrects
// an entry whose row has changed since it was compared.
func (x *Index) Repair(ctx context.Context, in *store.Store) (written int, _ error) {
	write := func(found []Mismatch) error {
		written += len(found)
		for some := range slices.Chunk(found, repairedAtOnce) {
			if err := store.UpdateUnindexed(ctx, in, func(t *store.Tx) error { return repair(t, some) }); err != nil {
				return fmt.Errorf("repair the indexes of %s: %w", x.Of, err)
			}
		}
		return nil
	}

	for range maxRepairs {
		found, _, err := x.Compare(ctx, in)
		if err != nil || len(found) == 0 {
			return written, err
		}

		err = write(found)
		if err == nil && len(found) >= maxMismatches {
			err = x.fill(ctx, in, write)
		}
		if err != nil {
			return written, err
		}
	}
	return written, fmt.Errorf("the indexes of %s keep changing", x.Of)
}

// fill has all missing entries written in one pass, however many they are. It leaves the sums to a comparison.
func (x *Index) fill(ctx context.Context, in *store.Store, write func([]Mismatch) error) error {
	var missing []Mismatch
	note := func(t *store.Tx, row store.Stored) error {
		entries, _ := x.entriesOf(t, row.Name) // the next comparison reports a failure
		for _, e := range entries {
			if m := storedAt(t, address{t.InheritedFrom(), e.book, e.name}); m.stored == nil && e.share == nil {
				m.want, _ = e.applyTo(nil, true)
				missing = append(missing, m)
			}
		}
		return nil
	}
	return InBatches(ctx, in, x.Of, note, func() error {
		err := write(missing)
		missing = nil
		return err
	})
}

// repairedAtOnce bounds the entries of one update, for actions wait behind it.
const repairedAtOnce = 100

func repair(t *store.Tx, all []Mismatch) (err error) {
	for _, m := range all {
		books := store.EvenIfWithdrawn(t, m.office)
		if bytes.Equal(storedAt(books, m.address).stored, m.stored) {
			err = errors.Join(err, store.BookRow(books, m.book, m.name).SetBytes(m.want))
		}
	}
	return err
}
