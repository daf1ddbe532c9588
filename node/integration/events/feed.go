package events

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/node/account/apikey"
	"motcua/node/dossier/overview"
	"motcua/node/integration/events/cloudevent"
	"motcua/node/result/proof"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/replication/job"
)

// Feed makes the events of one office.
type Feed struct {
	*env.Env
	Ledger   *ledger.Ledger
	Looks    *ledger.Looks
	Keys     *apikey.Keys
	Province proof.Province

	stopped chan struct{} // closed when the jobs have stopped
	once    sync.Once
}

// New makes the feed of an office.
func New(here *env.Env, l *ledger.Ledger, looks *ledger.Looks, keys *apikey.Keys, p proof.Province) Feed {
	return Feed{Env: here, Ledger: l, Looks: looks, Keys: keys, Province: p, stopped: make(chan struct{})}
}

func (f *Feed) stop() { f.once.Do(func() { close(f.stopped) }) }

// The bounds of reading.
const (
	MaxPage    = 100                   // events
	maxScanned = 256                   // entries that one Read goes through
	gatherTime = 25 * time.Millisecond // events that come within it share a signature
	idleEvery  = 15 * time.Second      // between two signs of life of Follow
)

// Cursor writes a position: its number, a hyphen and its run.
func Cursor(p store.Position) string {
	if p.Run == 0 {
		return strconv.FormatUint(p.Number, 10)
	}
	return fmt.Sprintf("%d-%016x", p.Number, p.Run)
}

func parseCursor(s string) (p store.Position, ok bool) {
	number, run, hasRun := strings.Cut(s, "-")
	var err error
	if p.Number, err = strconv.ParseUint(number, 10, 64); err != nil || !hasRun {
		return p, err == nil
	}
	p.Run, err = strconv.ParseUint(run, 16, 64)
	return p, err == nil && len(run) == 16
}

// Reader goes through the feed for one key. One goroutine uses it.
type Reader struct {
	feed *Feed
	key  string
	at   store.Position // of the last entry that was gone through
	last uint64         // number of the last event that was given out
}

// Open begins after a cursor, a number or "now". An empty text is before the first event.
func (f *Feed) Open(key, after string) (*Reader, error) {
	const op = "read events"
	after = strings.TrimSpace(after)
	at, ok := parseCursor(after)
	if !ok && after != "" && after != "now" {
		return nil, directory.Errorf(op, directory.Invalid, "after: give a number, the cursor of an event, or now")
	}
	err := f.Store.View(func(t *store.Tx) error {
		newest, err := t.Feed().Last()
		switch {
		case err != nil:
		case after == "now":
			at = newest
		case at.Run == 0 && at.Number > newest.Number:
			err = directory.Errorf(op, directory.Invalid,
				"after: the last number at this node is %d; go on after the cursor of your last event", newest.Number)
		default:
			at, err = t.Feed().Resume(at)
		}
		return err
	})
	return &Reader{feed: f, key: key, at: at, last: at.Number}, err
}

// Cursor is where the next Read begins.
func (r *Reader) Cursor() string { return Cursor(r.at) }

// Read returns at most n further events. More tells that the end was not reached, even if it returns none.
// After an error the reader stands where it stood.
func (r *Reader) Read(ctx context.Context, n int) (events []cloudevent.Event, more bool, err error) {
	f, next := r.feed, *r
	key, err := f.Keys.Current(r.key)
	if err != nil {
		return nil, false, err
	}
	p := page{Feed: f, key: key, read: map[digest.Digest]*history{}, shown: map[digest.Digest]int64{}}
	err = f.Store.View(func(t *store.Tx) (err error) { events, more, err = next.fill(t, &p, n); return err })
	if err != nil {
		return nil, false, err
	}
	who := f.Keys.Reader(key)
	look := overview.Look{Account: string(who.ID), Name: who.Name, Role: string(who.Kind), Purpose: ledger.LookEvents}
	if err := f.Looks.RecordCopies(ctx, look, p.shown); err != nil {
		return nil, false, err
	}
	if err := cloudevent.Sign(f.Key(), events); err != nil {
		return nil, false, err
	}
	*r = next
	return events, more, nil
}

func (r *Reader) fill(t *store.Tx, p *page, n int) (events []cloudevent.Event, more bool, err error) {
	entries, err := t.Feed().After(r.at.Number, maxScanned)
	for _, entry := range entries {
		if len(events) == n {
			return events, true, nil
		}
		e, visible, err := p.event(t, entry)
		if err != nil {
			return nil, false, fmt.Errorf("read event %d: %w", entry.Position.Number, err)
		}
		if r.at = entry.Position; visible {
			e.Previous, r.last = cloudevent.Sequence(r.last), r.at.Number
			events = append(events, e)
		}
	}
	return events, len(entries) == maxScanned, err
}

// Follow passes events to send as they come, until send fails, or ctx, the key or the node ends.
// While nothing happens it calls send without events every 15 seconds.
func (r *Reader) Follow(ctx context.Context, send func([]cloudevent.Event) error) error {
	for ctx.Err() == nil {
		grown := r.feed.Store.FeedGrown()
		events, more, err := r.Read(ctx, MaxPage)
		if err == nil {
			err = send(events)
		}
		if err != nil {
			return err
		}
		if more {
			continue
		}
		select {
		case <-grown:
			env.Wait(ctx, gatherTime)
		case <-time.After(idleEvery):
		case <-ctx.Done():
		case <-r.feed.stopped:
			return context.Canceled
		}
	}
	return ctx.Err()
}

// Signers is what a receiver checks events by.
func (f *Feed) Signers() (s cloudevent.Signers, err error) {
	if f.Province == nil {
		return s, directory.Errorf("signers", directory.NotFound, "this node knows no province")
	}
	s.Key = f.Key().Public().Bytes()
	if s.Charter, err = cbor.Marshal(f.Province.Genesis().Charter()); err == nil {
		s.Edition, err = f.Province.Update(edition.Held{})
	}
	return s, err
}

// Jobs number the events that the store holds without a number, as it does after an upgrade or damage. When they stop,
// every [Reader.Follow] ends.
func (f *Feed) Jobs() []job.Job {
	return []job.Job{{
		Name: "integration/events", Do: f.Store.NumberStored, Wake: f.Store.FeedGrown, Gather: time.Second,
		Retry: job.Backoff{First: time.Minute}, Patient: true, Stop: f.stop,
	}}
}
