package pointerset

import (
	"context"
	"maps"
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// storedWithin is how far a stored hearing may be behind the true one. Offices compare every few minutes, and a commit
// for each comparison would keep the disks of an idle node and of its backup target at work.
const storedWithin = time.Hour

// hearing says how well an office's set is known here.
type hearing struct {
	AsOf  int64 `cbor:"1,keyasint,omitempty"` // Unix milliseconds: all that it had then is here
	Older bool  `cbor:"2,keyasint,omitempty"` // only in stored rows, and never read
}

// storedHearing takes a damaged row for none: the next hearing replaces it.
func storedHearing(t *store.Tx, hearings store.Book[hearing], office directory.OfficeCode) (hearing, error) {
	heard, _, err := hearings.Get(t, string(office))
	return heard, ledger.UnlessDamaged(err)
}

// recentHearings are the times of this run's hearings, which may be later than the stored ones.
type recentHearings map[directory.OfficeCode]int64

// recent returns a copy of them. Take it before the transaction: that then has all pointers which they vouch for.
func (x *Exchange) recent() recentHearings {
	x.mu.Lock()
	defer x.mu.Unlock()
	return maps.Clone(x.asOf)
}

// of returns the latest hearing of an office, whether it is stored or not.
func (h recentHearings) of(t *store.Tx, stored store.Book[hearing], office directory.OfficeCode) (hearing, error) {
	heard, err := storedHearing(t, stored, office)
	if heard.AsOf > 0 {
		heard.AsOf = max(heard.AsOf, h[office])
	}
	return heard, err
}

// noteWhole notes as of when the sets of some offices are whole. A crash leaves an earlier time than is true.
func (x *Exchange) noteWhole(ctx context.Context, asOf map[directory.OfficeCode]int64) error {
	now := x.Now().UnixMilli()
	x.mu.Lock()
	if x.asOf == nil {
		x.asOf = recentHearings{}
	}
	for office, at := range asOf {
		if replaces(at, x.asOf[office], now) {
			x.asOf[office] = at
		}
	}
	x.mu.Unlock()

	due := false
	err := x.Store.View(func(t *store.Tx) error {
		for office, at := range asOf {
			was, err := storedHearing(t, x.Index.hearings(), office)
			if err != nil {
				return err
			}
			outdated := was.AsOf > now || at-was.AsOf >= storedWithin.Milliseconds()
			due = due || outdated && replaces(at, was.AsOf, now)
		}
		return nil
	})
	if err != nil || !due {
		return err
	}
	return x.storeHearings(ctx)
}

// replaces tells whether a time takes the place of another: it is later, or the clock was set back.
func replaces(at, was, now int64) bool { return at > was || was > now }

// storeHearings stores the hearings that are only in memory.
func (x *Exchange) storeHearings(ctx context.Context) error {
	asOf := x.recent()
	if len(asOf) == 0 {
		return nil
	}

	now := x.Now().UnixMilli()
	return x.Store.Update(ctx, func(t *store.Tx) error {
		for office, at := range asOf {
			was, err := storedHearing(t, x.Index.hearings(), office)
			if err == nil && replaces(at, was.AsOf, now) {
				err = x.Index.hearings().Put(t, string(office), hearing{AsOf: at})
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}
