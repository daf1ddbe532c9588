package lifecycle

import (
	"context"

	"motcua/crypto/cbor"
	"motcua/node/store"
)

// The functions here are for work that is one read or one write. Those that take a store open their own transaction.

// A Viewer is a store, or the books of one office in it.
type Viewer interface {
	View(func(*store.Tx) error) error
}

// View returns what read finds in a snapshot, also if read fails.
func View[T any](in Viewer, read func(*store.Tx) (T, error)) (v T, err error) {
	err = in.View(func(t *store.Tx) (err error) {
		v, err = read(t)
		return err
	})
	return v, err
}

// Get returns a row of a book, or the zero value if there is none.
func Get[T any](in Viewer, book store.Book[T], name string) (T, error) {
	return View(in, func(t *store.Tx) (T, error) {
		v, _, err := book.Get(t, name)
		return v, err
	})
}

// List is [store.Book.List] in a snapshot.
func List[T any](in Viewer, book store.Book[T], prefix string, n int) ([]T, error) {
	return View(in, func(t *store.Tx) ([]T, error) { return book.List(t, prefix, n) })
}

// Each calls fn for the rows of a book whose names have the prefix, until fn wants no more or fails.
func Each[T any](in Viewer, book store.Book[T], prefix string, fn func(name string, v T) (more bool, _ error)) error {
	return in.View(func(t *store.Tx) error { return book.Each(t, prefix, "", fn) })
}

// Put stores a row of a book in a commit of its own.
func Put[T any](ctx context.Context, in *store.Store, book store.Book[T], name string, v T) error {
	return in.Update(ctx, func(t *store.Tx) error { return book.Put(t, name, v) })
}

// ReadSetting decodes the setting of that name into v, and leaves v alone if there is none.
func ReadSetting(t *store.Tx, name string, v any) error {
	b, ok, err := t.Get(name)
	if !ok {
		return err
	}
	return cbor.Unmarshal(b, v)
}

// PutSetting stores v as the setting of that name.
func PutSetting(t *store.Tx, name string, v any) error {
	b, err := cbor.Marshal(v)
	if err != nil {
		return err
	}
	return t.Set(name, b)
}
