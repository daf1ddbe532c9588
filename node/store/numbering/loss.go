package numbering

import (
	"errors"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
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

// after adds a gap for all that may have been given since the book was last written.
func (l losses) after(t *store.Tx, at int64) (losses, error) {
	gap, err := GapAfterLoss(t, yearOf(at), l.At, at)
	return losses{At: at, Loss: l.Loss, LeftOut: l.leftOutIn(yearOf(at)) + gap, Year: yearOf(at)}, err
}

func (b Book[T]) losses(t *store.Tx) (losses, error) {
	l, _, errOwn := b.lossTable().Get(t, "")
	loss, err := ledger.LastLoss(t)
	if loss != l.Loss && loss != 0 && t.InheritedFrom() == "" { // a keeper gives no number in an inherited book
		l.Loss = loss
		l, err = l.after(t, loss)
	}
	return l, errors.Join(errOwn, err)
}

func (b Book[T]) putLosses(t *store.Tx, l losses) error {
	stored, _, err := b.lossTable().Get(t, "")
	if err == nil && stored.Loss != l.Loss {
		err = ledger.NoteGap(t, string(b))
	}
	return errors.Join(err, b.lossTable().Put(t, "", l))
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
	if replaces && err == nil {
		l, err = losses{}.after(t, now.UnixMilli())
	}
	l.Loss = loss
	return errors.Join(err, b.lossTable().Put(t, "", l))
}

// entryTime is for how long after a loss the forms ask for the numbers of lost documents.
const entryTime = 90 * 24 * time.Hour

// IsRecent tells whether lost documents are still being entered after a [ledger.LastLoss].
func IsRecent(loss int64, now time.Time) bool {
	return loss != 0 && now.Sub(time.UnixMilli(loss)) < entryTime
}

// LostLately is [IsRecent] for the last loss of a store. It only decides what a form asks, so it reports no error.
func LostLately(s *store.Store, now time.Time) (lately bool) {
	_ = s.View(func(t *store.Tx) error {
		loss, err := ledger.LastLoss(t)
		lately = IsRecent(loss, now)
		return err
	})
	return lately
}

// LostAt dates a lost document as late as its day allows. That day must lie between the last record that has survived
// and the loss. Times are Unix milliseconds.
func LostAt(day directory.Date, survivor, loss int64) (at int64, possible bool) {
	end := day.AddDays(1).Time().UnixMilli() - 1
	return min(end, loss), survivor <= end && day.Time().UnixMilli() <= loss
}

// IsLoss tells whether the numbers may have been given in lost work.
func (c Cause) IsLoss() bool { return c == Lost || c == Unknown }

// CheckLost returns the time at which to [Book.Enter] a number from its document, or the key of a refusal's words.
func (b Book[T]) CheckLost(t *store.Tx, s Series, number uint32, day directory.Date) (at int64, no string, _ error) {
	c, l, errCount := b.standing(t, s)
	_, entered, err := b.Find(t, s, number, "")
	i := slices.IndexFunc(c.Runs, func(r Run) bool { return r.Cause.IsLoss() && r.First <= number && number <= r.Last })
	if err = errors.Join(errCount, err); err != nil || entered || i < 0 {
		return 0, "lost.bad_number", err
	}

	before, _, err := b.Find(t, s, c.Runs[i].First-1, "")
	at, possible := LostAt(day, before.At, l.Loss)
	if !possible {
		return 0, "lost.bad_day", err
	}
	return at, "", err
}

// Unentered returns the parts of a run whose numbers have no entries.
func (b Book[T]) Unentered(t *store.Tx, s Series, r Run) (out []Run, _ error) {
	err := b.Each(t, s, r.First, func(e Entry[T]) (bool, error) {
		if e.Number == 0 || e.Number > r.Last {
			return false, nil
		}
		if part := r; e.Number > part.First {
			part.Last = e.Number - 1
			out = append(out, part)
		}
		r.First = e.Number + 1
		return true, nil
	})
	if r.First <= r.Last {
		out = append(out, r)
	}
	return out, err
}
