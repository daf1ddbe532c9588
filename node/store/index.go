package store

import (
	"context"

	"motcua/crypto/cbor"
	"motcua/node/base/atom"
)

// indexer writes a row of a book, and what follows from it. A nil value deletes the row.
type indexer = func(t *Tx, book, name string, value []byte) error

// SetIndexer leaves each write to a [Book] to a function, which also keeps the book's indexes: see
// [motcua/node/store/lifecycle.Index]. It gets a transaction on the row's books, whose writes are plain.
func SetIndexer(s *Store, write func(t *Tx, book, name string, value []byte) error) {
	atom.Store(&s.indexer, &write)
}

// setIndexed writes a row of a book through the indexer.
func (t *Tx) setIndexed(k key, v []byte) error {
	stored := placeOfKey(k).name
	office, book := splitInherited(stored)

	plain := *EvenIfWithdrawn(t, office)
	plain.indexer = nil
	return (*t.indexer)(&plain, book, string(k[len(tBook.named(stored)):]), v)
}

// EncodeBytes is the reverse of [DecodeBytes].
func EncodeBytes(v any) ([]byte, error) { return cbor.Append([]byte{format}, v) }

// UpdateUnindexed is [Store.Update] without the indexer. It is for repairs, which write rows and entries apart.
func UpdateUnindexed(ctx context.Context, s *Store, fn func(*Tx) error) error {
	return s.Update(ctx, func(t *Tx) error {
		t.indexer = nil
		return fn(t)
	})
}
