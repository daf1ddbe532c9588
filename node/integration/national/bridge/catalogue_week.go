package bridge

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"motcua/node/base/sorting"
	"motcua/node/integration/national"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// Bounds of the weekly fetch of the nation's records.
const (
	week        = 7 * day
	weeklyCalls = 10_000
	turnCalls   = 10
	codeTries   = 3
	maxRecord   = 256 << 10 // bytes
	minListed   = 0.9       // of the list before: a shorter one may be cut off, and ends nothing
)

// portalRecord is what the nation has last said of a procedure.
type portalRecord struct {
	JSON []byte `cbor:"1,keyasint,omitempty"`
	At   int64  `cbor:"2,keyasint"` // Unix milliseconds
	Gone bool   `cbor:"3,keyasint,omitempty"`
}

// portalRound is how far a week's fetch has come. After a restart it goes on from there.
type portalRound struct {
	Began  int64  `cbor:"1,keyasint"` // Unix milliseconds
	Listed int    `cbor:"2,keyasint"`
	Last   string `cbor:"3,keyasint,omitempty"` // the last code that is done
	Tries  int    `cbor:"4,keyasint,omitempty"` // of the next code
	Calls  int    `cbor:"5,keyasint,omitempty"`
	Done   bool   `cbor:"6,keyasint,omitempty"`
	At     int64  `cbor:"7,keyasint"` // of the last turn
}

const (
	portalRecords store.Book[portalRecord] = "bridge/procedures" // by code
	portalRounds  store.Book[portalRound]  = "bridge/procedures-round"
)

// EachRecord visits the records that a bridge has fetched, in JSON, with the time of each. A procedure that has left
// the nation's list has a record that says so.
func EachRecord(s *store.Store, visit func(code string, record []byte, at time.Time) error) error {
	return lifecycle.Each(s, portalRecords, "", func(code string, r portalRecord) (bool, error) {
		if r.Gone {
			r.JSON, _ = json.Marshal(map[string]string{"code": code, "state": "INACTIVE"}) // two texts
		}
		if r.JSON == nil {
			return true, nil
		}
		return true, visit(code, r.JSON, time.UnixMilli(r.At))
	})
}

// RecordsAsOf is when a bridge has last fetched records, zero if never.
func RecordsAsOf(t *store.Tx) (time.Time, error) {
	round, known, err := portalRounds.Get(t, "")
	if !known {
		return time.Time{}, err
	}
	return time.UnixMilli(round.At), err
}

// fetchRecords does a few calls of the week's round. It rests while the nation fails.
func (s *shelf) fetchRecords(ctx context.Context, n *Nation) error {
	round, err := lifecycle.Get(s.Store, portalRounds, "")
	isDue := s.Now().Sub(time.UnixMilli(round.Began)).Abs() >= week
	if err != nil || round.Done && !isDue || healthOf(s.Bridge).failing() {
		return err
	}

	listed := s.listedCodes()
	if len(listed) == 0 {
		return nil
	}
	if isDue {
		if err := s.noteGone(ctx, listed, round.Listed); err != nil {
			return fmt.Errorf("note ended procedures: %w", err)
		}
		round = portalRound{Began: s.Now().UnixMilli(), Listed: len(listed)}
	}

	fetched := s.fetchSome(ctx, n, sorting.Keys(listed), &round)
	round.At = s.Now().UnixMilli()
	return s.Store.Update(ctx, func(t *store.Tx) error {
		for code, r := range fetched {
			if err := portalRecords.Put(t, code, r); err != nil {
				return fmt.Errorf("store the record of %s: %w", code, err)
			}
		}
		return portalRounds.Put(t, "", round)
	})
}

func (s *shelf) listedCodes() map[string]bool {
	const maxCode = 64
	s.mu.Lock()
	defer s.mu.Unlock()

	codes := map[string]bool{}
	for i := range s.list {
		if code := s.list[i].Code; code != "" && len(code) <= maxCode {
			codes[code] = true
		}
	}
	return codes
}

// fetchSome advances a round. A code that the nation does not answer for has no record until the next week.
func (s *shelf) fetchSome(ctx context.Context, n *Nation, codes []string, round *portalRound) map[string]portalRecord {
	fetched := map[string]portalRecord{}
	for _, code := range codes {
		if code <= round.Last || round.Calls >= weeklyCalls {
			continue
		}
		if len(fetched) == turnCalls {
			return fetched
		}

		p, err := n.Catalogue.Procedure(ctx, code)
		if errors.Is(err, national.ErrNoCatalogue) {
			break
		}
		round.Calls++
		round.Tries++
		if err != nil && !national.IsRefusal(err) && round.Tries < codeTries {
			return fetched
		}

		r := portalRecord{At: s.Now().UnixMilli()}
		if err == nil {
			p.Code = code
			r.JSON, _ = json.Marshal(p.Record()) // it was read from JSON
		}
		if len(r.JSON) > maxRecord {
			r.JSON = nil
		}
		if r.JSON == nil {
			s.Log.Warn("the nation gives no usable record of a procedure", "code", code, "err", err)
		}
		fetched[code] = r
		round.Last = code
		round.Tries = 0
	}

	round.Done = true
	return fetched
}

// noteGone marks the procedures that an earlier list had and this one lacks. It forgets them after a year.
func (s *shelf) noteGone(ctx context.Context, listed map[string]bool, listedBefore int) error {
	const year = 365 * day
	if len(listed) < int(minListed*float64(listedBefore)) {
		return nil
	}

	isOld := map[string]bool{}
	err := lifecycle.Each(s.Store, portalRecords, "", func(code string, r portalRecord) (bool, error) {
		if !listed[code] && (!r.Gone || s.Now().Sub(time.UnixMilli(r.At)) > year) {
			isOld[code] = r.Gone
		}
		return true, nil
	})
	if err != nil {
		return err
	}

	for code, forget := range isOld {
		err := s.Store.Update(ctx, func(t *store.Tx) error {
			if forget {
				return portalRecords.Delete(t, code)
			}
			return portalRecords.Put(t, code, portalRecord{At: s.Now().UnixMilli(), Gone: true})
		})
		if err != nil {
			return err
		}
	}
	return nil
}
