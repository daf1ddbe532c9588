package handover

import (
	"context"
	"encoding/binary"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// cursor is where the scan of a book goes on. It reads the rows, and then the marks to find the deleted ones.
type cursor struct {
	Book    string `cbor:"1,keyasint,omitempty"` // "" between two books
	Stamp   uint64 `cbor:"2,keyasint,omitempty"` // when the scan began
	InMarks bool   `cbor:"3,keyasint,omitempty"`
	From    []byte `cbor:"4,keyasint,omitempty"`
}

// scan fills one page with the rows that a shipment lacks.
type scan struct {
	books
	shipment *shipment
	page     page
	moved    bool // a book was read
	// mayLackRows says that the disk has lost rows, which must not be taken for deleted.
	mayLackRows bool
}

// fill leaves the page less than full only if the shipment lacks nothing more.
func (s *scan) fill(ctx context.Context) error {
	if s.shipment.Cursor.Book != "" {
		if err := s.readBook(ctx); err != nil {
			return err
		}
	}
	for _, book := range s.names() {
		if s.page.isFull() {
			break
		}
		stamp := s.stamp(book)
		if sent, ok := s.shipment.Stamps[book]; ok && sent == stamp {
			continue
		}
		s.shipment.Cursor = cursor{Book: book, Stamp: stamp}
		delete(s.shipment.Damaged, book)
		if err := s.readBook(ctx); err != nil {
			return err
		}
	}
	return nil
}

func (s *scan) readBook(ctx context.Context) error {
	s.moved = true
	at := &s.shipment.Cursor
	if !at.InMarks {
		if err := s.readRows(ctx, at); err != nil || s.page.isFull() {
			return err
		}
		at.InMarks = true
		at.From = nil
	}
	if err := s.readMarks(ctx, at); err != nil || s.page.isFull() {
		return err
	}
	s.shipment.Stamps[at.Book] = at.Stamp
	*at = cursor{}
	return nil
}

func (s *scan) readRows(ctx context.Context, at *cursor) error {
	return store.BookPlace(at.Book).Each(s.rows, string(at.From), func(stored store.Stored) (bool, error) {
		at.From = []byte(stored.Name + "\x00")
		value, err := stored.Bytes()
		switch {
		case errors.Is(err, store.ErrDamaged): // it follows once it is repaired
			s.Log.Warn("books are handed over without a damaged row", "office", s.office, "err", err)
			s.shipment.countDamaged(at.Book)
			err = nil
		case err == nil && value != nil:
			err = s.add(row{Book: at.Book, ID: rowID(stored.Name), Name: []byte(stored.Name), Value: value})
		}
		return !s.page.isFull(), errors.Join(err, ctx.Err())
	})
}

// readMarks keeps eight bytes of each row of the book in memory.
func (s *scan) readMarks(ctx context.Context, at *cursor) error {
	var present []uint64
	err := store.BookPlace(at.Book).Each(s.rows, "", func(stored store.Stored) (bool, error) {
		present = append(present, shorten(rowID(stored.Name)))
		return true, ctx.Err()
	})
	if err != nil {
		return err
	}
	sorting.Sort(present)
	prefix := s.marksOf(at.Book)
	return marks.Each(s.t, prefix, string(at.From), func(name string, m mark) (bool, error) {
		at.From = []byte(name + "\x00")
		id, err := digest.Parse(strings.TrimPrefix(name, prefix))
		if err != nil {
			return false, err
		}
		_, found := slices.BinarySearch(present, shorten(id))
		if !found && (m.Sum.IsZero() || !s.mayLackRows) {
			err = s.add(row{Book: at.Book, ID: id})
		}
		return !s.page.isFull(), errors.Join(err, ctx.Err())
	})
}

func shorten(d digest.Digest) uint64 { return binary.BigEndian.Uint64(d[:]) }

// add puts a row on the page, unless the shipment has it as it is.
func (s *scan) add(r row) error {
	m, err := s.markOf(r.Book, r.ID, r.Value)
	if err != nil || m.Shipment == s.shipment.Header.Shipment {
		return err
	}
	r.Version = m.Version
	if r.Files, err = s.holds(r, m.Files); err != nil {
		return err
	}
	for _, f := range r.Files {
		if size, ok := ledger.SealedSize(f.Owner); ok && f.Held {
			s.page.addFile(f.Blob, size)
		}
	}
	s.page.Rows = append(s.page.Rows, r)
	s.page.bytes += len(r.Name) + len(r.Value)
	return nil
}

// holds lists the files of a row and of its earlier versions. Another row may still need one of the latter.
func (s *scan) holds(r row, earlier []fileHold) (all []fileHold, err error) {
	for _, f := range earlier {
		owners, err := s.t.BlobOwners(f.Blob)
		if err != nil {
			return nil, err
		}
		all = append(all, fileHold{f.Blob, f.Owner, slices.Contains(owners, f.Owner)})
	}
	if r.Value == nil {
		return all, nil
	}
	err = store.BookRow(s.rows, r.Book, string(r.Name)).Files(func(blob digest.Digest, owner string) {
		if f := (fileHold{blob, owner, true}); !slices.Contains(all, f) {
			all = append(all, f)
		}
	})
	return all, err
}

// markSent records the rows of the page, in the commit that sends it.
func (s *scan) markSent(t *store.Tx) error {
	b, err := s.reopen(t)
	if err != nil {
		return err
	}
	for _, r := range s.page.Rows {
		if err := b.putMark(r, s.shipment.Header.Shipment); err != nil {
			return err
		}
	}
	return nil
}
