package handover

import (
	"cmp"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

// row is one version of a row of a book. A deletion has neither name nor value.
type row struct {
	Book    string        `cbor:"1,keyasint"`
	ID      digest.Digest `cbor:"2,keyasint"` // of the name
	Name    []byte        `cbor:"3,keyasint,omitempty"`
	Value   []byte        `cbor:"4,keyasint,omitempty"`
	Version version       `cbor:"5,keyasint"`
	Files   []fileHold    `cbor:"6,keyasint,omitempty"`
}

// fileHold says whether a service holds a file that a row names or has named.
type fileHold struct {
	Blob  digest.Digest `cbor:"1,keyasint"`
	Owner string        `cbor:"2,keyasint"`
	Held  bool          `cbor:"3,keyasint,omitempty"`
}

// version orders the changes of a row. The later keeper's change wins, and of one keeper's changes the later.
type version struct {
	Term custody.Term `cbor:"1,keyasint"`
	At   int64        `cbor:"2,keyasint"` // Unix milliseconds
}

func (v version) after(other version) bool {
	return cmp.Or(slices.Compare(v.Term, other.Term), cmp.Compare(v.At, other.At)) > 0
}

// mark is the version of a row that was last sent or received. A row that differs from its mark was changed here, so
// services write their books as ever. A mark outlives its row, and keeps it from coming back. Therefore it has only
// digests of name and value.
type mark struct {
	Sum      digest.Digest `cbor:"1,keyasint,omitzero"` // zero for a deleted row
	Version  version       `cbor:"2,keyasint"`
	Files    []fileHold    `cbor:"3,keyasint,omitempty"`
	Shipment int64         `cbor:"4,keyasint,omitempty"` // in which this version has left
}

const marks store.Book[mark] = "handover/marks" // by office, book and the row's ID

func rowID(name string) digest.Digest { return digest.Of([]byte(name)) }

func sumOf(value []byte) digest.Digest {
	if len(value) == 0 {
		return digest.Digest{}
	}
	return digest.Of(value)
}

// books are those of one office as this node has them, in one transaction.
type books struct {
	*env.Env
	office  directory.OfficeCode
	t       *store.Tx
	rows    *store.Tx    // in which the books are that office's
	term    custody.Term // of changes that were made here
	changes uint64       // see [custody.Copy]
}

func openBooks(here *env.Env, t *store.Tx, office directory.OfficeCode) (books, error) {
	c, _, err := custody.Copies.Get(t, string(office))
	b := books{Env: here, office: office, t: t, rows: t, term: c.Term, changes: c.Changes}
	if office != here.Code {
		b.rows = store.EvenIfWithdrawn(t, string(office))
	}
	s := custody.Of(here, office)
	if i := slices.Index(s.Offices, here.Code); i >= 0 {
		b.term = s.Term[:i+1]
	}
	return b, err
}

// errPageArrived ends an update that was prepared before another page arrived. It is tried again.
var errPageArrived = fmt.Errorf("a page of the books has arrived meanwhile: %w", store.ErrHeadMoved)

// reopen returns the same books in a later transaction, or errPageArrived.
func (b books) reopen(t *store.Tx) (books, error) {
	later, err := openBooks(b.Env, t, b.office)
	if err == nil && later.changes != b.changes {
		err = errPageArrived
	}
	return later, err
}

// names lists the books that are declared as ReadOnly.
func (b books) names() (all []string) {
	for _, table := range b.LifeCycles.All() {
		if table.Merger.Kind == lifecycle.MergerReadOnly {
			for _, place := range table.Places() {
				all = append(all, place.Name())
			}
		}
	}
	return all
}

// stamp changes whenever a book may have something to send.
func (b books) stamp(book string) uint64 { return store.BookStamp(b.rows, book) + b.changes }

func (b books) marksOf(book string) string { return string(b.office) + " " + book + " " }

func (b books) markName(book string, id digest.Digest) string { return b.marksOf(book) + id.String() }

// markOf returns the mark of a row that has a value here, nil for none. A change gets the next version.
func (b books) markOf(book string, id digest.Digest, value []byte) (mark, error) {
	m, _, err := marks.Get(b.t, b.markName(book, id))
	if err != nil || m.Sum == sumOf(value) {
		return m, err
	}
	next := version{Term: laterTerm(b.term, m.Version.Term), At: max(b.Now().UnixMilli(), m.Version.At+1)}
	return mark{Sum: sumOf(value), Version: next, Files: m.Files}, nil
}

func laterTerm(a, b custody.Term) custody.Term {
	if slices.Compare(a, b) < 0 {
		return b
	}
	return a
}

// putMark records a version of a row. The shipment is 0 for one that has not left.
func (b books) putMark(r row, shipment int64) error {
	return marks.Put(b.t, b.markName(r.Book, r.ID), mark{sumOf(r.Value), r.Version, r.Files, shipment})
}
