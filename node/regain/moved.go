package regain

import (
	"errors"
	"time"

	"motcua/node/store"
)

// MarkMoved notes that the store is a whole copy of one that has stopped for good. So the next start does not take it
// for an old one, and all numbers go on without a gap. Place is the store's.
func MarkMoved(t *store.Tx, place string) error {
	l, err := readLease(t)
	if err == nil && l.Run != 0 { // the old machine was fenced before it could end its lease
		l.Run = 0
		err = leases.Put(t, "", l)
	}
	return errors.Join(err, t.Set(placeName, []byte(place)))
}

// MarkTakenOver notes that the store is a standby's copy, which may lack the last acts of the office. At the next
// start it is found in another place, so the numbers jump too. Two machines may number their files alike, so the
// place is overwritten.
func MarkTakenOver(t *store.Tx, now time.Time) error {
	return errors.Join(noteOldCopy(t, now), MarkRestored(t, now), t.Set(placeName, []byte("taken over")))
}
