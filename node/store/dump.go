package store

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/dgraph-io/badger/v4"

	"motcua/crypto/digest"
	"motcua/replication/storage/badgerfiles"
)

// dumpHead begins every dump: its format, and the version of the store that the rows are of.
const (
	dumpFormat = "motcua rows 1\n"
	dumpHead   = dumpFormat + version
)

// The marks of a row in a dump.
const (
	rowDeleted = 0
	rowValue   = 1
	dumpEnd    = 2 // a dump without it was cut off
)

// Dump writes every row that was written or deleted after a version of the database, as of one snapshot, and returns
// the snapshot's version and the number of rows. Version 0 is before all. Together, dumps from 0 on are the database:
// see [Fill].
func (s *Store) Dump(ctx context.Context, w io.Writer, since uint64) (until uint64, rows int, err error) {
	return s.dump(ctx, w, since, false, nil)
}

func (s *Store) dump(
	ctx context.Context, w io.Writer, since uint64, all bool, earlier io.Reader,
) (until uint64, rows int, err error) {
	s.open.RLock()
	defer s.open.RUnlock()
	if engineOf(s).db.IsClosed() {
		return 0, 0, ErrClosed
	}
	if err := s.awaitCheck(); err != nil {
		return 0, 0, fmt.Errorf("dump store: %w", err)
	}
	defer s.Pin()()

	out := bufio.NewWriter(w)
	out.WriteString(dumpHead)
	deleted, err := s.dumpForgotten(ctx, out, since, earlier)
	if err != nil {
		return 0, 0, fmt.Errorf("dump store: %w", err)
	}

	known := false
	if !all {
		until, rows, known, err = s.dumpRecent(out, since)
	}
	if !known {
		until, rows, err = s.dumpByScan(ctx, out, since, all)
	}
	if err == nil {
		out.Write(binary.AppendUvarint(nil, 0))
		out.WriteByte(dumpEnd)
		err = out.Flush()
	}
	if err != nil {
		return 0, 0, fmt.Errorf("dump store: %w", err)
	}
	if !all {
		rows += deleted
	}
	return until, rows, nil
}

func (s *Store) dumpByScan(ctx context.Context, w *bufio.Writer, since uint64, all bool) (uint64, int, error) {
	from, rows := since, 0
	if all {
		from = 0
	}
	until, err := eachSince(engineOf(s).db, from, func(item *badger.Item) error {
		if !all || !item.IsDeletedOrExpired() {
			rows++
		}
		if item.Version() <= since {
			return ctx.Err()
		}
		return errors.Join(ctx.Err(), dumpRow(w, item))
	})
	return until, rows, err
}

// eachSince calls fn with every row that was written or deleted after a version, as of one snapshot, and returns the
// snapshot's version.
func eachSince(db *badger.DB, since uint64, fn func(*badger.Item) error) (until uint64, err error) {
	err = db.View(func(txn *badger.Txn) error {
		until = txn.ReadTs()
		it := txn.NewIterator(badger.IteratorOptions{AllVersions: true, SinceTs: since})
		defer it.Close()
		var last []byte
		for it.Rewind(); it.Valid(); it.Next() {
			item := it.Item()
			if last != nil && string(item.Key()) == string(last) || table(item.Key()[0]) == tFiller {
				continue // an older version of the row, or no row at all
			}
			last = item.KeyCopy(last)
			if err := fn(item); err != nil {
				return err
			}
		}
		return nil
	})
	return until, err
}

// Unchanged tells that no update has returned since the [Store.Dump] that gave a version.
func (s *Store) Unchanged(version uint64) bool {
	now := s.snapshots.take()
	defer now.release()
	return version > 0 && now.txn.ReadTs() == version
}

// dumpRow writes a row. One that the disk has damaged is left out: an earlier dump may have it whole.
func dumpRow(w *bufio.Writer, item *badger.Item) error {
	v, err := item.ValueCopy(nil)
	if err != nil || badgerfiles.Unreadable(item, v) {
		return err
	}
	writeBytes(w, item.Key())
	if item.IsDeletedOrExpired() {
		return w.WriteByte(rowDeleted)
	}
	w.WriteByte(rowValue)
	return writeBytes(w, v)
}

func writeBytes(w *bufio.Writer, b []byte) error {
	w.Write(binary.AppendUvarint(nil, uint64(len(b))))
	_, err := w.Write(b)
	return err
}

// ErrDump is wrapped by errors about bytes that are no dump, or only the beginning of one.
var ErrDump = errors.New("malformed dump of a store")

// Fill makes a store in a folder from dumps, in their order, of which next returns each until io.EOF. Interrupted, it
// is begun again in an empty folder.
func Fill(ctx context.Context, dir string, o Options, next func() (io.Reader, error)) (err error) {
	s, err := Open(dir, o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	for {
		r, err := next()
		if err == io.EOF {
			return nil
		}
		if err == nil {
			err = s.fill(ctx, r)
		}
		if err != nil {
			return fmt.Errorf("fill store: %w", err)
		}
	}
}

func (s *Store) fill(ctx context.Context, r io.Reader) error {
	l := newLayer()
	commit := func() error {
		err := s.Update(ctx, func(t *Tx) error { t.own.merge(l); return nil })
		l = newLayer()
		return err
	}
	err := ReadDump(r, func(e Entry) error {
		if l.set(e.Key, e.Value); l.halfFull() {
			return commit()
		}
		return nil
	})
	if err != nil {
		return err
	}
	return commit()
}

// ReadDump calls each with the rows of a dump. One without a value was deleted.
func ReadDump(dump io.Reader, each func(Entry) error) error {
	r, head := bufio.NewReader(dump), make([]byte, len(dumpHead))
	if _, err := io.ReadFull(r, head); err != nil {
		return fmt.Errorf("%w: %w", ErrDump, err)
	}
	of, isDump := strings.CutPrefix(string(head), dumpFormat)
	if !isDump || of != version && !slices.Contains(earlierVersions, of) {
		return fmt.Errorf("%w: it begins with %q, this program reads %q: "+
			"install the version that wrote it or a later one", ErrDump, head, dumpHead)
	}
	for {
		k, v, end, err := readRow(r)
		if err != nil || end {
			return err
		}
		if err := each(Entry{string(k), v}); err != nil {
			return err
		}
	}
}

// readRow reads a row; a nil value is a deletion.
func readRow(r *bufio.Reader) (k, v []byte, end bool, err error) {
	if k, err = readBytes(r, maxKey); err != nil {
		return nil, nil, false, err
	}
	mark, err := r.ReadByte()
	switch {
	case err == nil && mark == dumpEnd && len(k) == 0:
		return nil, nil, true, nil
	case err == nil && mark == rowDeleted && len(k) > 0:
		return k, nil, false, nil
	case err != nil || mark != rowValue || len(k) == 0:
		return nil, nil, false, fmt.Errorf("%w: %w", ErrDump, errors.Join(err, io.ErrUnexpectedEOF))
	}
	v, err = readBytes(r, maxValue)
	return k, v, false, err
}

func readBytes(r *bufio.Reader, bound uint64) ([]byte, error) {
	n, err := binary.ReadUvarint(r)
	if err != nil || n > bound {
		return nil, fmt.Errorf("%w: a length of %d bytes: %w", ErrDump, n, errors.Join(err, io.ErrUnexpectedEOF))
	}
	b := make([]byte, n)
	if _, err := io.ReadFull(r, b); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrDump, err)
	}
	return b, nil
}

// Blobs calls f with the names of all sealed files that something needs, once each.
func (s *Store) Blobs(f func(digest.Digest) error) error {
	return s.View(func(t *Tx) error {
		last := digest.Digest{}
		return t.scan(tBlob.key(), nil, func(k key) (bool, error) {
			name := idOf(k)
			if name == last {
				return true, nil
			}
			last = name
			return true, f(name)
		})
	})
}

// Exists tells whether a folder holds a store.
func Exists(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "VERSION"))
	return err == nil
}
