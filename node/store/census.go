package store

import (
	"encoding/binary"
	"strings"

	"github.com/dgraph-io/badger/v4"

	"motcua/crypto/digest"
)

// SetHousekeeping tells [Store.Census] which places hold only what a node writes by itself, and would write again.
// All others count as acknowledged work. So a table that is forgotten bars a way back, and loses nothing.
func (s *Store) SetHousekeeping(is func(Place) bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.housekeeping = is
}

// Census has a digest for each table, book and setting that holds acknowledged work. It changes with every row that
// is written or deleted there, and is the same in a copy of the folder. It reads all keys, and no value.
func (s *Store) Census() (map[string]digest.Digest, error) {
	s.open.RLock()
	defer s.open.RUnlock()
	census := map[string]digest.Digest{}
	return census, engineOf(s).db.View(func(txn *badger.Txn) error {
		it := txn.NewIterator(badger.IteratorOptions{})
		defer it.Close()
		var row []byte
		var place Place
		var counts bool
		for it.Rewind(); it.Valid(); it.Next() {
			k := it.Item().Key()
			if p := placeOfKey(k); p != place {
				place = p
				counts = !s.isHousekeeping(p)
			}
			if counts {
				part, _, _ := strings.Cut(place.name, "/")
				before := census[part]
				row = binary.BigEndian.AppendUint64(append(row[:0], before[:]...), it.Item().Version())
				row = append(row, k...)
				census[part] = digest.Of(row)
			}
		}
		return nil
	})
}

func (s *Store) isHousekeeping(p Place) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return p == CorePlace("upkeep") || s.housekeeping != nil && s.housekeeping(p)
}
