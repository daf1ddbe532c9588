package store

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"math"
	"math/rand/v2"
	"slices"
	"sync"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// Feed numbers the submissions and events of the store from 1 on, own and copied, in the update that stores them.
// Those of one dossier are numbered in the order in which they happened.
//
// A store that is put back from a backup or an old disk gives numbers a second time. So each number belongs to a run,
// which lasts from Open to Close, and the store knows how far each run has come: see [Feed.Resume].
type Feed struct{ tx *Tx }

// Feed returns the table of the feed.
func (t *Tx) Feed() Feed { return Feed{t} }

// Position is a number of the feed with the run that gave it. The zero Position is before the first entry.
type Position struct {
	Number uint64 `cbor:"1,keyasint"`
	Run    uint64 `cbor:"2,keyasint"` // 0: unknown
}

// FeedEntry names an event, or the submission that has the id Chain.
type FeedEntry struct {
	Position   Position      `cbor:"1,keyasint"`
	Chain      digest.Digest `cbor:"2,keyasint"`
	Seq        uint64        `cbor:"3,keyasint,omitempty"`
	Submission bool          `cbor:"4,keyasint,omitempty"`
}

// destroyedSeq is the Seq of the entry that tells of a dossier's destruction.
const destroyedSeq = math.MaxUint64

// Destroyed tells that the entry names no event, but the destruction of the dossier that has the id Chain.
func (e FeedEntry) Destroyed() bool { return e.Seq == destroyedSeq }

// AddDestroyed numbers the destruction of a dossier. [Store.Erase] leaves that entry.
func (f Feed) AddDestroyed(root digest.Digest) {
	f.tx.unnumbered.events = append(f.tx.unnumbered.events, dossier.Event{Chain: root, Seq: destroyedSeq})
}

// changedSeq is the Seq of the entry of [Feed.AddChanged].
const changedSeq = destroyedSeq - 1

// Changed tells that the entry is one of [Feed.AddChanged].
func (e FeedEntry) Changed() bool { return e.Seq == changedSeq }

// AddChanged numbers a change of a dossier that is no event, for the readers that follow whole dossiers.
func (f Feed) AddChanged(root digest.Digest) {
	f.tx.unnumbered.events = append(f.tx.unnumbered.events, dossier.Event{Chain: root, Seq: changedSeq})
}

// feedState is how far the feed has come.
type feedState struct {
	Last Position `cbor:"1,keyasint"`
	// Complete is false while dossiers with an id above Through wait for NumberStored. Their events wait with them.
	Complete bool          `cbor:"2,keyasint,omitempty"`
	Through  digest.Digest `cbor:"3,keyasint,omitzero"`
	// Void is the last number that was given before rows were lost. All was numbered again behind it.
	Void uint64 `cbor:"4,keyasint,omitempty"`
}

// feedRun is the feed's part of an open store.
type feedRun struct {
	id    uint64
	mu    sync.Mutex
	grown chan struct{}
}

func newFeedRun() *feedRun { return &feedRun{id: rand.Uint64() | 1, grown: make(chan struct{})} }

// FeedGrown returns a channel that is closed once further entries are committed. Take it before reading the feed.
func (s *Store) FeedGrown() <-chan struct{} {
	s.feed.mu.Lock()
	defer s.feed.mu.Unlock()
	return s.feed.grown
}

func wakeFeed(s *Store) {
	s.feed.mu.Lock()
	defer s.feed.mu.Unlock()
	close(s.feed.grown)
	s.feed.grown = make(chan struct{})
}

func (f Feed) state() (feedState, error) {
	s, stored, err := load[feedState](f.tx, tFeedState.key())
	if stored || err != nil {
		return s, err
	}
	before := &Tx{txn: f.tx.txn, before: f.tx.before, below: f.tx.below} // without what this update wrote
	old, err := before.Feed().Chains(digest.Digest{}, 1)
	return feedState{Complete: len(old) == 0}, err
}

// Last is the position of the newest entry.
func (f Feed) Last() (Position, error) {
	s, err := f.state()
	return s.Last, err
}

// Resume returns where a reader goes on who has read up to p. That is p, unless the store has lost the entry. Then it
// is an earlier position, up to which reader and store surely agree.
func (f Feed) Resume(p Position) (Position, error) {
	if p.Run == 0 {
		return p, nil
	}
	last, known, err := load[uint64](f.tx, tFeedRun.key().number(p.Run))
	if !known {
		return Position{}, err
	}
	return Position{min(p.Number, last), p.Run}, nil
}

// After returns at most n entries with a number above after.
func (f Feed) After(after uint64, n int) (out []FeedEntry, err error) {
	s, err := f.state()
	if err != nil || after >= s.Last.Number {
		return nil, err
	}
	return collect[FeedEntry](f.tx, tFeed.key(), tFeed.key().number(max(after, s.Void)+1), max(n, 1))
}

// Chains returns the next n ids of chains and submissions above an id, sorted.
func (f Feed) Chains(after digest.Digest, n int) (out []digest.Digest, err error) {
	for _, tb := range []table{tHead, tSubmission} {
		keys, err := f.tx.Rows().some(tb.key(), append(tb.of(after), 0), n)
		if err != nil {
			return nil, err
		}
		for _, k := range keys {
			out = append(out, idOf(k))
		}
	}
	sorting.SortFunc(out, compareIDs)
	out = slices.Compact(out)
	return out[:min(n, len(out))], nil
}

func compareIDs(a, b digest.Digest) int { return bytes.Compare(a[:], b[:]) }

// RootOf is the id of the dossier that a chain belongs to. A chain whose first event is damaged stands for itself.
func (f Feed) RootOf(chain digest.Digest) digest.Digest {
	if e := f.event(chain, 0); e.Kind == action.Received {
		if b, err := dossier.BodyOf[dossier.Received](e); err == nil {
			return b.Root
		}
	}
	return chain
}

// event reads an event. One that cannot be read has no kind; it gets its number all the same.
func (f Feed) event(chain digest.Digest, seq uint64) dossier.Event {
	r, _, _ := load[signed.Record](f.tx, tEvent.of(chain).number(seq))
	e, _ := dossier.ReadEvent(r)
	e.Event.Chain, e.Event.Seq = chain, seq
	return e.Event
}

// unnumbered is what an update has stored for the feed.
type unnumbered struct {
	submissions []digest.Digest
	events      []dossier.Event
}

// entries puts submissions first. An update stores chains in any order, so the events of a child go behind its
// request, or else before the event that takes note of them.
func (u unnumbered) entries() (out []FeedEntry) {
	for _, id := range u.submissions {
		out = append(out, FeedEntry{Chain: id, Submission: true})
	}
	named, children := make([]digest.Digest, len(u.events)), map[digest.Digest][]dossier.Event{}
	for i, e := range u.events {
		named[i] = dossier.ChildNamed(e)
	}
	for _, e := range u.events {
		if slices.Contains(named, e.Chain) {
			children[e.Chain] = append(children[e.Chain], e)
		}
	}
	for i, e := range u.events {
		waiting, n := children[named[i]], len(children[named[i]])
		if n > 0 && slices.Contains(named[i+1:], named[i]) { // what follows the report waits for the later note
			n = 1 + slices.IndexFunc(waiting, func(e dossier.Event) bool { return e.Kind == action.Reported })
		}
		switch children[named[i]] = waiting[n:]; {
		case slices.Contains(named, e.Chain):
		case e.Kind.Asks():
			out = appendEntries(appendEntries(out, e), waiting[:n]...)
		default:
			out = appendEntries(appendEntries(out, waiting[:n]...), e)
		}
	}
	return out
}

func appendEntries(to []FeedEntry, events ...dossier.Event) []FeedEntry {
	for _, e := range events {
		to = append(to, FeedEntry{Chain: e.Chain, Seq: e.Seq})
	}
	return to
}

// number enters what the update has stored. The committer calls it at the end of each update.
func (f Feed) number(run uint64) error {
	entries := f.tx.unnumbered.entries()
	if len(entries) == 0 {
		return nil
	}
	s, err := f.state()
	if err != nil {
		return err
	}
	for _, e := range entries {
		if !s.Complete && !e.Destroyed() && compareIDs(f.RootOf(e.Chain), s.Through) > 0 {
			continue
		}
		s.Last = Position{s.Last.Number + 1, run}
		e.Position = s.Last
		err = errors.Join(err, f.tx.put(tFeed.key().number(s.Last.Number), e))
	}
	f.tx.then(wakeFeed)
	return errors.Join(err, f.tx.put(tFeedRun.key().number(run), s.Last.Number), f.tx.put(tFeedState.key(), s))
}

// The bounds of one update of NumberStored: acts wait for it.
const (
	numberedChains = 32
	numberedEvents = 256
)

// NumberStored numbers what was stored without a number, dossier by dossier, and returns when nothing is left. Such is
// all that release 0.1 stored. Each update notes how far it came, so that it goes on there after a crash.
func (s *Store) NumberStored(ctx context.Context) error {
	for {
		var state feedState
		err := s.View(func(t *Tx) (err error) { state, err = t.Feed().state(); return err })
		if err != nil || state.Complete {
			return err
		}
		if err := s.Update(ctx, func(t *Tx) error { return t.Feed().numberSome() }); err != nil {
			return err
		}
	}
}

func (f Feed) numberSome() error {
	s, err := f.state()
	if err != nil || s.Complete {
		return err
	}
	ids, err := f.Chains(s.Through, numberedChains)
	s.Complete = len(ids) == 0
	for _, id := range ids {
		if len(f.tx.unnumbered.events) >= numberedEvents {
			break
		}
		if s.Through = id; f.RootOf(id) == id {
			err = errors.Join(err, f.gather(id))
		}
	}
	return errors.Join(err, f.tx.put(tFeedState.key(), s))
}

// gather has a stored chain numbered, with its submission and its children.
func (f Feed) gather(chain digest.Digest) error {
	u := &f.tx.unnumbered
	if _, stored, err := f.tx.get(tSubmission.of(chain)); stored || errors.Is(err, ErrDamaged) {
		u.submissions = append(u.submissions, chain)
	}
	return f.tx.scan(tEvent.of(chain), nil, func(k key) (bool, error) {
		e := f.event(chain, seqOf(k))
		if u.events = append(u.events, e); !e.Kind.Asks() {
			return true, nil
		}
		return true, f.gather(dossier.ChildNamed(e))
	})
}

// startOver has everything numbered again after rows were lost: entries of the feed may be among them.
func (f Feed) startOver() error {
	s, err := f.state()
	if err != nil {
		return err
	}
	runs, err := collect[uint64](f.tx, tFeedRun.key(), nil, math.MaxInt)
	if err != nil {
		return err
	}
	s.Last.Number = slices.Max(append(runs, s.Last.Number))
	err = f.tx.scan(tFeed.key(), tFeed.key().number(s.Last.Number+1), func(k key) (bool, error) {
		s.Last.Number = binary.BigEndian.Uint64(k[1:]) // the state was behind its entries
		return true, nil
	})
	f.tx.then(wakeFeed)
	return errors.Join(err, f.tx.put(tFeedState.key(), feedState{Last: s.Last, Void: s.Last.Number}))
}

// Webhook is where the events for a program's key are sent, and how far they have been taken there.
type Webhook struct {
	Key string `cbor:"1,keyasint"`           // id of the key
	URL string `cbor:"2,keyasint,omitempty"` // "": it was removed
	// Revision counts how often it was set. A delivery for an earlier revision moves nothing.
	Revision uint64   `cbor:"3,keyasint"`
	Batch    int      `cbor:"4,keyasint,omitempty"` // most events in a request; 0: one, and not as a list
	Loopback bool     `cbor:"5,keyasint,omitempty"` // it may be on the node's own machine
	Taken    Position `cbor:"6,keyasint"`
}

// PutWebhook stores the webhook of a key.
func (f Feed) PutWebhook(w Webhook) error { return f.tx.put(tWebhook.named(w.Key), w) }

// Webhook returns the webhook of a key, the zero Webhook if it never had one.
func (f Feed) Webhook(key string) (Webhook, error) {
	w, _, err := load[Webhook](f.tx, tWebhook.named(key))
	return w, err
}

// Webhooks returns those that are set.
func (f Feed) Webhooks() ([]Webhook, error) {
	all, err := collect[Webhook](f.tx, tWebhook.key(), nil, math.MaxInt)
	return slices.DeleteFunc(all, func(w Webhook) bool { return w.URL == "" }), err
}
