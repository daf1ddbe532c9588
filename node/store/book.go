package store

import "motcua/crypto/record"

// Book is a table that one service keeps for itself: values of one type, ordered by their names.
// Its own name is stored, so it never changes. Begin it with that of the service: "outage/declared".
// The service declares its life cycle: see [motcua/node/internal/records/lifecycle].
type Book[T any] string

func (b Book[T]) key(t *Tx, name string) key {
	return append(bookKey(t.inheritedFrom, string(b)), name...)
}

// Put stores a value in the place of the one before.
func (b Book[T]) Put(t *Tx, name string, v T) error { return t.put(b.key(t, name), v) }

// Get returns a value, false if there is none.
func (b Book[T]) Get(t *Tx, name string) (T, bool, error) { return load[T](t, b.key(t, name)) }

// Delete removes a value, if there is one.
func (b Book[T]) Delete(t *Tx, name string) error { return t.set(b.key(t, name), nil) }

// List returns at most n values whose names begin with a prefix.
func (b Book[T]) List(t *Tx, prefix string, n int) ([]T, error) {
	return collect[T](t, b.key(t, prefix), n)
}

// Each calls fn with the values whose names begin with a prefix, from the name start on, until it returns false.
func (b Book[T]) Each(t *Tx, prefix, start string, fn func(name string, v T) (more bool, err error)) error {
	skip := len(b.key(t, ""))
	return t.scan(b.key(t, prefix), b.key(t, start), func(k key) (bool, error) {
		v, ok, err := load[T](t, k)
		if !ok {
			return true, err
		}
		return fn(string(k[skip:]), v)
	})
}

// PutSigned stores a record of this node in a book and adds it to the node's log, which the directory witnesses.
func PutSigned(t *Tx, b Book[record.Record], name string, r record.Record) error {
	if err := b.Put(t, name, r); err != nil {
		return err
	}
	return t.addToLog(r.ID())
}
