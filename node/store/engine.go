package store

import (
	"github.com/dgraph-io/badger/v4"

	"motcua/replication/storage/badgerfiles"
)

// No field or method of Store and Tx names a type of Badger, not even a private one. Go compiles Badger's generic
// caches again in every package that can reach them from an imported type, and over a hundred import this one.

// engine is Badger, with what watches over its files.
type engine struct {
	db      *badger.DB
	opening *opening
	last    *badgerfiles.Mark
	failure *badgerfiles.Failure
	files   badgerfiles.Tables
	merges  *badgerfiles.Merges
}

func engineOf(s *Store) *engine { return s.engine.(*engine) }

// transaction is a *badger.Txn.
type transaction interface {
	ReadTs() uint64
	Discard()
}

func txnOf(t *Tx) *badger.Txn { return t.txn.(*badger.Txn) }
