package store

import "strings"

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

// Inherited returns the same transaction, in which every [Book] is the one that was inherited from an office. For ""
// the books are this office's own. All other tables read as ever; write no event through it.
func (t *Tx) Inherited(office string) *Tx {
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
func (t *Tx) InheritedFrom() string { return t.inheritedFrom }

// WithInherited returns the transaction once for each office whose books are here, this office's first.
func (t *Tx) WithInherited() ([]*Tx, error) {
	all := []*Tx{t.Inherited("")}
	prefix := append(tBook.key(), inheritedPrefix...)
	for from := prefix; from != nil; {
		start := from
		from = nil
		err := t.scan(prefix, start, func(k key) (bool, error) {
			office, _ := splitInherited(placeOfKey(k).name)
			all = append(all, t.Inherited(office))
			from = end(append(tBook.key(), inheritedPrefix+office+"/"...))
			return false, nil
		})
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}
