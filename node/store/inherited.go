package store

import (
	"slices"
	"strings"
)

// A successor keeps the books of a closed office apart from its own, under "inherited/OFFICE/BOOK". So their names and
// numbers cannot collide, and the code that reads the office's own books reads them too.
const inheritedPrefix = "inherited/"

// bookKey begins the keys of a book that was inherited from an office, or of the own book for "".
func bookKey(office, book string) key {
	if office != "" {
		book = inheritedPrefix + office + "/" + book
	}
	return tBook.named(book)
}

// splitInherited is the reverse of bookKey.
func splitInherited(stored string) (office, book string) {
	rest, inherited := strings.CutPrefix(stored, inheritedPrefix)
	if !inherited {
		return "", stored
	}
	office, book, _ = strings.Cut(rest, "/")
	return office, book
}

// Withdrawn is true for the offices whose books this one has ceased to keep. It may still have to send them back.
const Withdrawn Book[bool] = "handover/withdrawn"

// withdrawnSuffix turns the code of an office into one that has no books.
const withdrawnSuffix = " withdrawn"

func (t *Tx) isWithdrawn() bool {
	if t.whole == nil {
		return false
	}
	withdrawn, _, _ := Withdrawn.Get(t.whole, t.inheritedFrom)
	return withdrawn
}

// Inherited returns the same transaction, in which every [Book] is the one that was inherited from an office. For ""
// the books are this office's own. All other tables read as ever; write no event through it.
// Books that are [Withdrawn] read as empty, and cannot be written.
func (t *Tx) Inherited(office string) *Tx {
	part := EvenIfWithdrawn(t, office)
	if part.isWithdrawn() {
		part.inheritedFrom += withdrawnSuffix
		part.own = nil
	}
	return part
}

// EvenIfWithdrawn is [Tx.Inherited] for the code that moves and erases books.
func EvenIfWithdrawn(t *Tx, office string) *Tx {
	if t.whole != nil {
		t = t.whole
	}
	if office == "" {
		return t
	}
	part := *t
	part.whole = t
	part.inheritedFrom = office
	return &part
}

// InheritedFrom is the office whose books the transaction reads, "" for this one.
func (t *Tx) InheritedFrom() string { return strings.TrimSuffix(t.inheritedFrom, withdrawnSuffix) }

// WithInherited returns the transaction once for each office whose books are kept here, this office's first.
func (t *Tx) WithInherited() ([]*Tx, error) {
	all, err := t.withAllBooks()
	return slices.DeleteFunc(all, (*Tx).isWithdrawn), err
}

// withAllBooks includes those that are [Withdrawn].
func (t *Tx) withAllBooks() ([]*Tx, error) {
	all := []*Tx{t.Inherited("")}
	err := t.skipScan(append(tBook.key(), inheritedPrefix...), func(k key) key {
		office, _ := splitInherited(placeOfKey(k).name)
		all = append(all, EvenIfWithdrawn(t, office))
		return end(append(tBook.key(), inheritedPrefix+office+"/"...))
	})
	if err != nil {
		return nil, err
	}
	return all, nil
}
