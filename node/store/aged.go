package store

import "motcua/crypto/digest"

// Aged is a record of a book or log, as far as its retention depends on it.
type Aged struct {
	At        int64           // of its last change, Unix milliseconds; 0 for a row that is no record of its own
	About     []digest.Digest // the dossiers that it belongs to
	Unsettled bool            // something is still to be done with it
	// Delete removes it with its indexes. Call it in the update that has met it, once the walk is over.
	Delete func() error
}

// Walk calls fn with the records of a book or log from a place on, until it returns false. "" is the first place.
type Walk func(t *Tx, from string, fn func(place string, a Aged) (more bool)) error

// Walk makes the walk of a book.
//
//go:noinline
func (b Book[T]) Walk(age func(t *Tx, name string, v T) (Aged, error)) Walk {
	return func(t *Tx, from string, fn func(string, Aged) bool) error {
		return b.Each(t, "", from, func(name string, v T) (bool, error) {
			a, err := age(t, name, v)
			return err == nil && fn(name, a), err
		})
	}
}

// WalkLooks is the [Walk] of the looks at dossiers. It reads only their keys.
func WalkLooks(t *Tx, from string, fn func(string, Aged) bool) error {
	return t.scan(tLook.key(), append(tLook.key(), from...), func(k key) (bool, error) {
		place := string(k[1:])
		return fn(place, Aged{
			At: lateIn(k[1+digest.Size:]), About: []digest.Digest{idOf(k)},
			Delete: func() error { return t.set(append(tLook.key(), place...), nil) },
		}), nil
	})
}

// WalkNotices is the [Walk] of the notices to applicants.
func WalkNotices(t *Tx, from string, fn func(string, Aged) bool) error {
	return t.scan(tNotice.key(), append(tNotice.key(), from...), func(k key) (bool, error) {
		n, ok, err := load[Notice](t, k)
		if !ok {
			return true, err
		}
		remove := func() error { return t.set(noticeKey(n), nil) }
		return fn(string(k[1:]), Aged{max(n.At, n.When), []digest.Digest{n.Chain}, n.State == NoticeWaits, remove}), nil
	})
}
