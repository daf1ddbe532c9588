package store

import (
	"bytes"
	"encoding/binary"
	"hash/fnv"
	"strings"

	"github.com/dgraph-io/badger/v4"

	"motcua/crypto/digest"
)

// Books are copied between offices as their stored bytes, by code that does not know their types.

// BookRow addresses a row of a [Book]. The row need not exist.
func BookRow(t *Tx, book, name string) Stored { return Stored{name, t, nameKey(t, book, name)} }

// SetBytes stores what [Stored.Bytes] has returned. Nil deletes the row.
func (s Stored) SetBytes(value []byte) error { return s.tx.set(s.key, value) }

// DecodeBytes is [Decode] for what [Stored.Bytes] has returned.
func DecodeBytes[T any](value []byte) (T, error) { return decode[T](value) }

// Erase deletes the row and releases its files.
func (s Stored) Erase() error { return eraseWithFiles(s.tx, s.key) }

// Files calls fn with each encrypted file that the row names and a service holds.
func (s Stored) Files(fn func(blob digest.Digest, owner string)) error {
	return s.filesHeldBy(roomOwner, fn)
}

// filesHeldBy is [Stored.Files] for the owners that begin with a prefix.
func (s Stored) filesHeldBy(prefix string, fn func(blob digest.Digest, owner string)) error {
	for rest := valueOf(s.tx, s.key); ; {
		_, rest, _ = bytes.Cut(rest, digestHead)
		if len(rest) < digest.Size {
			return nil
		}
		blob := digest.Digest(rest)
		owners, err := s.tx.BlobOwners(blob)
		if err != nil {
			return err
		}
		for _, owner := range owners {
			if strings.HasPrefix(owner, prefix) {
				fn(blob, owner)
			}
		}
	}
}

// BookStamp changes with every committed write or deletion in a [Book]. It is 0 for an empty one. It reads all the
// book's keys, and no value.
func BookStamp(t *Tx, book string) (stamp uint64) {
	it := txnOf(t).NewIterator(badger.IteratorOptions{Prefix: bookKey(t.inheritedFrom, book)})
	defer it.Close()
	sum := fnv.New64a()
	var row []byte
	for it.Rewind(); it.Valid(); it.Next() {
		row = append(row[:0], it.Item().Key()...)
		row = binary.BigEndian.AppendUint64(row, it.Item().Version())
		sum.Write(row)
		stamp = sum.Sum64()
	}
	return stamp
}
