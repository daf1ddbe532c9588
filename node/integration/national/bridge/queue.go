package bridge

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"motcua/directory/input"
	"motcua/node/integration/national"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/replication/job"
)

// queue sees each dossier through until the nation shows it as the office has it.
type queue struct {
	*Bridge
	*queueState
}

func queueOf(b *Bridge) *queue { return &queue{b, &b.queue} }

type queueState struct {
	wake job.Signal
}

// Waiting is a dossier in the queue. Times are Unix milliseconds.
type Waiting struct {
	Code   string `cbor:"1,keyasint,omitzero" json:"code"`
	Office string `cbor:"2,keyasint,omitzero" json:"office"`
	Since  int64  `cbor:"3,keyasint,omitzero" json:"since"`
	// Unsent says that the dossier has changed since the nation last agreed. Else it only waits to be compared.
	Unsent  bool           `cbor:"4,keyasint,omitzero" json:"unsent"`
	Found   Found          `cbor:"5,keyasint,omitzero" json:"found"`           // by the last comparison
	Fault   string         `cbor:"6,keyasint,omitzero" json:"fault,omitempty"` // of the last attempt
	Next    int64          `cbor:"7,keyasint,omitzero" json:"next"`
	Tries   int            `cbor:"8,keyasint,omitzero" json:"tries"`
	Turn    uint64         `cbor:"9,keyasint,omitzero" json:"-"`        // counts how often it was queued
	Doubts  int            `cbor:"10,keyasint,omitzero" json:"-"`       // doubtWaits still to come
	State   national.State `cbor:"11,keyasint,omitzero" json:"state"`   // at the office
	Refused bool           `cbor:"12,keyasint,omitzero" json:"refused"` // the Fault is the nation's no
	// Inbound marks a filing from the Portal that its office has not reported yet. It is not in the queue.
	Inbound bool `cbor:"13,keyasint,omitzero" json:"inbound,omitempty"`
}

func (w Waiting) differs() bool { return w.Unsent || w.Found.any() || w.Fault != "" && w.Tries >= 3 }

const (
	waiting store.Book[Waiting] = "bridge/queue"   // by the nation's code
	inbound store.Book[Waiting] = "bridge/inbound" // the same
	mended  store.Book[Waiting] = "bridge/mended"  // the newest first
	rounds  store.Book[round]   = "bridge/rounds"  // by office, "" for all

	queuePage = 256
)

// doubtWaits are the pauses before the comparisons that follow a call without an answer, the first one last.
var doubtWaits = []time.Duration{10 * time.Minute, 20 * time.Second}

// add has a dossier worked on at once.
func (q *queue) add(t *store.Tx, r record, changed bool) error {
	w, _, err := waiting.Get(t, r.Dossier.Code)
	if !w.differs() {
		w.Since = q.Now().UnixMilli()
	}
	w.Code, w.Office, w.Unsent, w.Next = r.Dossier.Code, r.Office, w.Unsent || changed, 0
	w.State, w.Turn = r.Dossier.State, w.Turn+1
	return cmp.Or(err, waiting.Put(t, w.Code, w))
}

// work goes through the queue once. No dossier is in two hands.
func (q *queue) work(ctx context.Context, n *Nation) error {
	if healthOf(q.Bridge).failing() {
		return nil
	}
	err, c := q.advanceRounds(ctx, n), newCrew(national.AtOnce)
	for from := ""; err == nil && ctx.Err() == nil && !healthOf(q.Bridge).failing(); {
		var due []string
		if due, err = q.due(from); len(due) == 0 {
			break
		}
		for _, code := range due {
			c.run(func() error { return q.attempt(ctx, n, code) })
		}
		from = due[len(due)-1] + "\x01"
	}
	return errors.Join(err, c.wait())
}

func (q *queue) due(from string) (codes []string, err error) {
	now := q.Now().UnixMilli()
	err = q.Store.View(func(t *store.Tx) error {
		return waiting.Each(t, "", from, func(code string, w Waiting) (bool, error) {
			if w.Next <= now || w.Next > now+day.Milliseconds() { // the clock was set back
				codes = append(codes, code)
			}
			return len(codes) < queuePage, nil
		})
	})
	return codes, err
}

func (q *queue) attempt(ctx context.Context, n *Nation, code string) error {
	// This is read before the record, so that a change in between counts as a further turn.
	w, err := lifecycle.Get(q.Store, waiting, code)
	r, errRecord := lifecycle.Get(q.Store, records, code)
	if err = cmp.Or(err, errRecord); err != nil || healthOf(q.Bridge).failing() {
		return err
	}
	s := sending{Bridge: q.Bridge, nation: n, record: r, found: w.Found}
	s.err = s.run(ctx, w)
	// A crash here leaves the dossier in the queue. The next attempt finds what has arrived.
	return q.Store.Update(ctx, func(t *store.Tx) error { return q.settle(t, w, &s) })
}

// settle stores what an attempt has come to.
func (q *queue) settle(t *store.Tx, before Waiting, s *sending) error {
	w, _, err := waiting.Get(t, before.Code)
	now, pause := q.Now(), time.Duration(0)
	if s.unanswered {
		w.Doubts = len(doubtWaits)
	}
	if s.err == nil && !before.Unsent && s.first.any() {
		entry := Waiting{Code: w.Code, Office: w.Office, Since: now.UnixMilli(), Found: s.first}
		err = cmp.Or(err, mended.Put(t, fmt.Sprint(math.MaxInt64-entry.Since, w.Code), entry))
	}
	switch w.Found, w.Fault, w.Refused = s.found, "", national.IsRefusal(s.err); {
	case err != nil:
		return err
	case w.Turn != before.Turn:
	case s.err != nil:
		w.Fault, pause = input.Short(s.err.Error()), retryAfter(s.err, w.Tries)
		w.Tries++
	case w.Doubts > 0:
		w.Doubts--
		w.Unsent, w.Tries, pause = false, 0, doubtWaits[w.Doubts]
	default:
		return waiting.Delete(t, w.Code)
	}
	w.Next = now.Add(pause).UnixMilli()
	return waiting.Put(t, w.Code, w)
}

// retryAfter is the wait after a failure that follows so many others.
func retryAfter(err error, tries int) time.Duration {
	retry := job.Backoff{First: time.Second, Max: 30 * time.Second}
	if national.IsRefusal(err) {
		retry.Max = time.Hour
	}
	return retry.After(tries + 1)
}

// round compares many dossiers, a page at a time, so that news never waits behind all of them.
type round struct {
	Office string `cbor:"1,keyasint,omitzero"` // "" for all
	Begun  int64  `cbor:"2,keyasint,omitzero"` // Unix milliseconds
	From   string `cbor:"3,keyasint,omitzero"` // the next code
	Whole  bool   `cbor:"4,keyasint,omitzero"` // also those that ended more than a month ago
	Over   bool   `cbor:"5,keyasint,omitzero"`
}

// beginRound begins a round anew, in the place of one that is under way.
func (q *queue) beginRound(ctx context.Context, office string, whole bool) error {
	defer q.wake.Send()
	return q.Store.Update(ctx, func(t *store.Tx) error {
		old, _, err := rounds.Get(t, office)
		r := round{Office: office, Begun: q.Now().UnixMilli(), Whole: whole || old.Whole && !old.Over}
		return cmp.Or(err, rounds.Put(t, office, r))
	})
}

func (q *queue) advanceRounds(ctx context.Context, n *Nation) error {
	last, err := lifecycle.Get(q.Store, rounds, "")
	if err == nil && !n.byFront() && (last.Over || last.Begun == 0) && q.Now().Sub(time.UnixMilli(last.Begun)) > day {
		err = q.beginRound(ctx, "", false)
	}
	all, errList := lifecycle.List(q.Store, rounds, "", math.MaxInt)
	err = cmp.Or(err, errList)
	for _, r := range all {
		if err == nil && !r.Over {
			err = q.Store.Update(ctx, func(t *store.Tx) error { return q.advance(t, r.Office) })
			q.wake.Send()
		}
	}
	return err
}

func (q *queue) advance(t *store.Tx, office string) error {
	r, _, err := rounds.Get(t, office)
	var page []record
	err = cmp.Or(err, records.Each(t, "", r.From, func(code string, x record) (bool, error) {
		page, r.From = append(page, x), code+"\x01"
		return len(page) < queuePage, nil
	}))
	for _, x := range page {
		recent := !x.Dossier.State.Ended() || q.Now().Sub(time.UnixMilli(x.Changed)) < 31*day
		if (office == "" || office == x.Office) && (r.Whole || recent) {
			err = cmp.Or(err, q.add(t, x, false))
		}
	}
	r.Over = len(page) < queuePage
	return cmp.Or(err, rounds.Put(t, office, r))
}
