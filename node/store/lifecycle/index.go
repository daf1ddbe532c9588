package lifecycle

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"motcua/node/store"
)

// An Index holds only what follows from the rows of one book. A write of a row removes the old row's entries and adds
// the new one's, in the same commit. Nothing else writes them, and they are never merged.
type Index struct {
	Of     store.Place
	Places []store.Place // the books of the entries

	entries func(t *store.Tx, name string, row []byte) ([]Entry, error)
	// companions and rowOf are those of [Index.Reading].
	companions []store.Place
	rowOf      func(name string) string
}

// IndexOf declares the entries of a book's rows. The transaction has the row's books, own or inherited. Entries must
// not write, nor depend on the time or the directory, and it reads only the books of [Index.Reading].
func IndexOf[T any](
	book store.Book[T], entries func(t *store.Tx, name string, row T) ([]Entry, error), places ...store.Place,
) Index {
	decoded := func(t *store.Tx, name string, row []byte) ([]Entry, error) {
		v, err := store.DecodeBytes[T](row)
		if err != nil {
			return nil, err
		}
		return entries(t, name, v)
	}
	return Index{Of: Book(book), Places: places, entries: decoded}
}

// Reading names the books on which the entries depend too. RowOf names the indexed row that their row is about.
func (x Index) Reading(rowOf func(name string) string, books ...store.Place) Index {
	x.rowOf = rowOf
	x.companions = books
	return x
}

// Entry is one row of an index, or a row's share in one.
type Entry struct {
	book, name string
	value      any
	share      func(sum []byte, add bool) ([]byte, error)
}

// EntryIn is an entry of one row. If two rows claim a name, the one that was written last has it.
func EntryIn[V any](book store.Book[V], name string, value V) Entry {
	return Entry{book: string(book), name: name, value: value}
}

// ShareIn is a row's share in an entry that many rows make together, in any order. Apply adds the share to their sum,
// or takes it out, and tells whether any is left.
func ShareIn[V any](book store.Book[V], name string, apply func(sum *V, add bool) (left bool)) Entry {
	return Entry{book: string(book), name: name, share: func(stored []byte, add bool) ([]byte, error) {
		sum, _ := store.DecodeBytes[V](stored) // a missing sum is zero
		if !apply(&sum, add) {
			return nil, nil
		}
		return store.EncodeBytes(sum)
	}}
}

// applyTo returns what is stored once the entry is added or taken out. It takes out no other row's value.
func (e Entry) applyTo(stored []byte, add bool) ([]byte, error) {
	if e.share != nil {
		return e.share(stored, add)
	}

	value, err := store.EncodeBytes(e.value)
	switch {
	case add:
		return value, err
	case bytes.Equal(value, stored):
		return nil, err
	}
	return stored, err
}

// entriesOf returns the entries of a row as it is stored, none for a missing one.
func (x *Index) entriesOf(t *store.Tx, name string) ([]Entry, error) {
	row, err := store.BookRow(t, x.Of.Name(), name).Bytes()
	if err != nil || row == nil {
		return nil, err
	}
	return x.entries(t, name, row)
}

// errIndexWritten refuses a second writer of an index. Deleting is allowed, for books are dropped whole.
var errIndexWritten = errors.New("an index is written only with its table")

// Write is the indexer of the office's store: see [store.SetIndexer].
func (r *Registry) Write(t *store.Tx, book, name string, value []byte) error {
	place := store.BookPlace(book)
	write := func() error { return store.BookRow(t, book, name).SetBytes(value) }

	for _, x := range r.Indexes() {
		switch {
		case x.Of == place:
			write = x.around(t, name, write)
		case slices.Contains(x.companions, place):
			write = x.around(t, x.rowOf(name), write)
		case value != nil && slices.Contains(x.Places, place):
			return fmt.Errorf("%s: %w", place, errIndexWritten)
		}
	}
	return write()
}

// around makes a write that may change the entries of a row keep them.
func (x *Index) around(t *store.Tx, name string, write func() error) func() error {
	return func() error {
		old, _ := x.entriesOf(t, name) // those of a damaged row stay until the index is repaired
		if err := write(); err != nil {
			return err
		}

		next, err := x.entriesOf(t, name)
		if err != nil {
			return fmt.Errorf("index %s: %w", x.Of, err)
		}
		return replaceEntries(t, old, next)
	}
}

// replaceEntries writes only the entries that change.
func replaceEntries(t *store.Tx, old, next []Entry) error {
	changes := map[address]Mismatch{}
	for i, e := range slices.Concat(old, next) {
		at := address{t.InheritedFrom(), e.book, e.name}
		m, seen := changes[at]
		if !seen {
			m = storedAt(t, at)
			m.want = m.stored
		}

		var err error
		if m.want, err = e.applyTo(m.want, i >= len(old)); err != nil {
			return fmt.Errorf("index %s: %w", e.book, err)
		}
		changes[at] = m
	}

	for _, m := range changes {
		if bytes.Equal(m.stored, m.want) {
			continue
		}
		if err := store.BookRow(t, m.book, m.name).SetBytes(m.want); err != nil {
			return err
		}
	}
	return nil
}

// IsIndex tells whether a place is that of one of the table's indexes.
func (t Table) IsIndex(p store.Place) bool {
	return slices.ContainsFunc(t.Indexes, func(x Index) bool { return slices.Contains(x.Places, p) })
}
