package serial

import (
	"errors"
	"math"
	"time"

	"motcua/directory"
	"motcua/node/ledger"
	"motcua/node/store"
)

// losses is what a book knows of lost data. Keys are append only.
type losses struct {
	At      int64  `cbor:"1,keyasint"` // when the book was last written, Unix milliseconds
	Loss    int64  `cbor:"2,keyasint"` // the last ledger.LastLoss that LeftOut allows for
	LeftOut uint32 `cbor:"3,keyasint"` // by each series of Year, in all
	Year    int    `cbor:"4,keyasint"`
}

func (b Book[T]) lossTable() store.Book[losses] { return store.Book[losses](b + "/losses") }

func yearOf(ms int64) int { return time.UnixMilli(ms).In(directory.Zone).Year() }

func (l losses) leftOutIn(year int) uint32 {
	if l.Year != year {
		return 0
	}
	return l.LeftOut
}

// leftOut is more than an office gives of one kind in some time: 380 for an hour, 1,081 for a day, 2,533 for a week.
// It grows with the time, so a second restore of the same backup begins above the first.
func leftOut(ms int64) uint32 { return 200 + uint32(3*math.Sqrt(float64(max(ms, 0)/1000))) }

// after adds a loss. All since the book was last written may be missing.
func (l losses) after(loss int64) losses {
	newYear := time.Date(yearOf(loss), time.January, 1, 0, 0, 0, 0, directory.Zone).UnixMilli()
	out := l.leftOutIn(yearOf(loss)) + leftOut(loss-max(l.At, newYear))
	return losses{At: loss, Loss: loss, LeftOut: out, Year: yearOf(loss)}
}

func (b Book[T]) losses(t *store.Tx) (losses, error) {
	l, _, errOwn := b.lossTable().Get(t, "")
	loss, err := ledger.LastLoss(t)
	if loss != l.Loss && loss != 0 && t.InheritedFrom() == "" { // a keeper gives no number in an inherited book
		l = l.after(loss)
	}
	return l, errors.Join(errOwn, err)
}

// Begun tells whether [Book.Begin] was called on these data.
func (b Book[T]) Begun(t *store.Tx) (bool, error) {
	_, begun, err := b.lossTable().Get(t, "")
	return begun, err
}

// Begin opens a book in data that never had it: losses before now have cost it no number. Replaces tells that this
// machine stands in the place of a lost one, which may have given any number of this year.
func (b Book[T]) Begin(t *store.Tx, now time.Time, replaces bool) error {
	loss, err := ledger.LastLoss(t)
	l := losses{At: now.UnixMilli()}
	if replaces {
		l = losses{}.after(now.UnixMilli())
	}
	l.Loss = loss
	return errors.Join(err, b.lossTable().Put(t, "", l))
}
