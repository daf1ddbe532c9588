package badgerfiles

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"

	"github.com/dgraph-io/badger/v4"
)

const markFile = "acknowledged"

// Mark keeps the version of the last acknowledged commit beside the database. A log whose end the disk has damaged
// looks like one that a power cut has torn; only the mark tells the two apart. It is written after the commit and
// never synced: after a power cut it may be behind the database, but it is never ahead of a whole one.
type Mark struct{ file *os.File }

// OpenMarked opens a database with its mark. If the database ends before the mark, it adds a [Finding] and writes the
// row filler at a later version, so that no version is given twice. Close both.
func OpenMarked(dir string, o badger.Options, filler *badger.Entry) (*badger.DB, *Mark, error) {
	f, err := os.OpenFile(filepath.Join(dir, markFile), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, nil, err
	}
	m := &Mark{f}
	db, err := badger.Open(o)
	if err != nil { // a process was killed before it gave a log its size, which the first attempt has done
		db, err = badger.Open(o)
	}
	if want := m.version(); err == nil && db.MaxVersion() < want {
		detail := fmt.Sprintf("the last commits are missing (%d)", want-db.MaxVersion())
		err = errors.Join(addFinding(dir, Finding{File: "db", Rows: true, Detail: detail}), db.Close())
		if err == nil {
			db, err = openAfter(want, o, filler)
		}
	}
	if err != nil {
		return nil, nil, errors.Join(err, f.Close())
	}
	return db, m, nil
}

func openAfter(version uint64, o badger.Options, filler *badger.Entry) (*badger.DB, error) {
	db, err := badger.OpenManaged(o)
	if err != nil {
		return nil, err
	}
	// The mark may be some commits behind what was acknowledged.
	const margin = 1 << 16
	txn := db.NewTransactionAt(version, true)
	if err := errors.Join(txn.SetEntry(filler), txn.CommitAt(version+margin, nil), db.Close()); err != nil {
		return nil, err
	}
	return badger.Open(o)
}

// version is 0 for a mark that is empty or damaged.
func (m *Mark) version() uint64 {
	var b [12]byte
	if _, err := m.file.ReadAt(b[:], 0); err != nil || crc32.ChecksumIEEE(b[:8]) != binary.BigEndian.Uint32(b[8:]) {
		return 0
	}
	return binary.BigEndian.Uint64(b[:])
}

// Advance moves the mark to the last commit. That commit must have written a value: Badger forgets the version of a
// deletion when it merges tables.
func (m *Mark) Advance(db *badger.DB) {
	txn := db.NewTransaction(false)
	defer txn.Discard()
	b := binary.BigEndian.AppendUint64(nil, txn.ReadTs())
	_, _ = m.file.WriteAt(binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(b)), 0) // the mark may be behind
}

// Close closes the mark's file.
func (m *Mark) Close() error { return m.file.Close() }
