package tables

import (
	"bufio"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"hash"
	"io"

	"github.com/dgraph-io/badger/v4"

	"motcua/directory"
	"motcua/directory/state"
)

// SnapshotMagic begins a snapshot; its number is the version of the format. After it come the place in the log (8
// bytes), then pairs of key and value, each behind its length (4 bytes), then a zero length and the SHA-256 of all
// before it.
const SnapshotMagic = "motcua directory tables 1\n"

// Bounds of a pair.
const (
	maxKey   = 1 << 10
	maxValue = 1 << 20
)

// hashed writes to both, and keeps the first error.
type hashed struct {
	w   *bufio.Writer
	h   hash.Hash
	err error
}

func (w *hashed) put(b []byte) {
	if w.err == nil {
		w.h.Write(b)
		_, w.err = w.w.Write(b)
	}
}

func (w *hashed) sized(b []byte) {
	w.put(binary.BigEndian.AppendUint32(nil, uint32(len(b))))
	w.put(b)
}

// WriteSnapshot writes all rows of tables that stand at an index, and counts them.
func WriteSnapshot(to io.Writer, r state.Reader, index uint64) (rows uint64, err error) {
	w := &hashed{w: bufio.NewWriterSize(to, 1<<20), h: sha256.New()}
	w.put([]byte(SnapshotMagic))
	w.put(binary.BigEndian.AppendUint64(nil, index))
	err = r.Scan("", func(key string, value []byte) error {
		rows++
		w.sized([]byte(tablePrefix + key))
		w.sized(value)
		return w.err
	})
	if err != nil {
		return 0, err
	}
	w.put(make([]byte, 4))
	w.put(w.h.Sum(nil))
	return rows, cmp.Or(w.err, w.w.Flush())
}

// SnapshotIndex reads the beginning of a snapshot and returns the index of its last entry.
func SnapshotIndex(r io.Reader) (uint64, error) {
	_, index, err := openSnapshot(r)
	return index, err
}

// ScanSnapshot calls f with each row of a snapshot. The rows can be trusted only if it returns nil.
func ScanSnapshot(r io.Reader, f func(key string, value []byte)) error {
	s, _, err := openSnapshot(r)
	if err != nil {
		return err
	}
	return s.each(func(key, value []byte) error {
		f(string(key[len(tablePrefix):]), value)
		return nil
	})
}

// openSnapshot reads the beginning of a snapshot, and where its tables stand in the log.
func openSnapshot(r io.Reader) (*snapshotReader, uint64, error) {
	s := &snapshotReader{r: bufio.NewReaderSize(r, 1<<20), h: sha256.New()}
	if magic := s.take(len(SnapshotMagic)); s.err == nil && string(magic) != SnapshotMagic {
		return nil, 0, directory.Errorf("read snapshot", directory.Newer, "its format is not %q: upgrade this server",
			SnapshotMagic[:len(SnapshotMagic)-1])
	}
	stands := binary.BigEndian.Uint64(s.take(8))
	if s.err != nil {
		return nil, 0, fmt.Errorf("read snapshot: %w", s.err)
	}
	return s, stands, nil
}

// Restore replaces all tables by those of a snapshot and returns where they stand.
func (db *DB) Restore(r io.Reader, after Steps) (uint64, error) {
	s, stands, err := openSnapshot(r)
	if err != nil {
		return 0, err
	}
	if err := clearTables(db); err != nil {
		return 0, fmt.Errorf("restore snapshot: %w", err)
	}
	after.Done("cleared")
	// A crash from here on leaves tables that stand at 0, before every snapshot: the next start restores again.
	if err := fill(db, s.each, stands, after); err != nil {
		return 0, fmt.Errorf("restore snapshot: %w", err)
	}
	after.Done("restored")
	return stands, nil
}

// clearTables takes the place in the log back to 0 before anything is dropped.
func clearTables(db *DB) error {
	if err := db.update(func(txn *badger.Txn) error { return setStanding(txn, 0, 0) }); err != nil {
		return err
	}
	db.merges.Close()
	defer db.merges.Start(db.DB)
	return db.DropAll()
}

type snapshotReader struct {
	r   *bufio.Reader
	h   hash.Hash
	err error
}

func (s *snapshotReader) take(n int) []byte {
	b := make([]byte, n)
	if s.err == nil {
		if _, s.err = io.ReadFull(s.r, b); s.err == nil {
			s.h.Write(b)
		}
	}
	return b
}

func (s *snapshotReader) sized(bound uint32) []byte {
	n := binary.BigEndian.Uint32(s.take(4))
	if s.err == nil && n > bound {
		s.err = fmt.Errorf("a part of %d bytes, at most %d: it is damaged", n, bound)
	}
	if s.err != nil {
		return nil
	}
	return s.take(int(n))
}

// each calls f with the pairs, and checks at the end that all of them came, unaltered.
func (s *snapshotReader) each(f func(key, value []byte) error) error {
	for {
		key := s.sized(maxKey)
		if s.err != nil {
			return s.err
		}
		if len(key) == 0 {
			break
		}
		value := s.sized(maxValue)
		if s.err == nil && !isTableKey(key) {
			s.err = errors.New("it holds a key that is none of the tables'")
		}
		if s.err != nil {
			return s.err
		}
		if err := f(key, value); err != nil {
			return err
		}
	}
	sum := s.h.Sum(nil)
	if got := s.take(len(sum)); s.err == nil && string(got) != string(sum) {
		s.err = errors.New("its checksum does not match: it is damaged")
	}
	return s.err
}
