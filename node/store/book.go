package store

import "motcua/crypto/signed"

// Book is a table that one service keeps for itself: values of one type, ordered by their names.
// Its own name is stored, so it never changes. Begin it with that of the service: "outage/declared".
// The service declares its life cycle: see [motcua/node/store/lifecycle].
type Book[T any] string

// Put stores a value in the place of the one before.
//
//go:noinline
func (b Book[T]) Put(t *Tx, name string, v T) error { return t.put(nameKey(t, string(b), name), v) }

// Get returns a value, false if there is none.
//
//go:noinline
func (b Book[T]) Get(t *Tx, name string) (v T, ok bool, err error) {
	ok, err = loadInto(t, nameKey(t, string(b), name), &v)
	return v, ok, err
}

// Delete removes a value, if there is one.
//
//go:noinline
func (b Book[T]) Delete(t *Tx, name string) error { return t.set(nameKey(t, string(b), name), nil) }

// List returns at most n values whose names begin with a prefix.
//
//go:noinline
func (b Book[T]) List(t *Tx, prefix string, n int) ([]T, error) {
	return collect[T](t, nameKey(t, string(b), prefix), nil, n)
}

// Each calls fn with the values whose names begin with a prefix, from the name start on, until it returns false.
//
//go:noinline
func (b Book[T]) Each(t *Tx, prefix, start string, fn func(name string, v T) (more bool, err error)) error {
	return eachNamed(t, string(b), prefix, start, func(name string, value []byte) (bool, error) {
		var v T
		if err := decodeInto(value, &v); err != nil {
			return false, err
		}
		return fn(name, v)
	})
}

// Go compiles a book's methods for each type, and again in each package that can reach it. So they are not inlined,
// and leave the work to the functions below, which are compiled once.

//go:noinline
func nameKey(t *Tx, book, name string) key {
	return append(bookKey(t.inheritedFrom, book), name...)
}

// eachNamed is [Book.Each] for values that are not decoded yet.
func eachNamed(t *Tx, book, prefix, start string, fn func(name string, value []byte) (more bool, err error)) error {
	skip := len(nameKey(t, book, ""))
	return t.scan(nameKey(t, book, prefix), nameKey(t, book, start), func(k key) (bool, error) {
		value, ok, err := t.get(k)
		if err != nil || !ok {
			return true, err
		}
		return fn(string(k[skip:]), value)
	})
}

// PutSigned stores a record of this node in a book and adds it to the node's log, which the directory witnesses.
func PutSigned(t *Tx, b Book[signed.Record], name string, r signed.Record) error {
	if err := b.Put(t, name, r); err != nil {
		return err
	}
	return t.addToLog(r.ID())
}
