package recovery

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/node/store/env"
	"motcua/node/store/peer"
	"motcua/replication"
)

// round is who has still to be asked, and what is known to be missing.
type round struct {
	first chan struct{} // closed once acts go on; nil for an office that asks nobody
	once  sync.Once
	more  chan struct{} // everybody is to be asked

	mu     sync.Mutex
	backup context.Context             // ends when actions wait for a later backup no longer; nil for none
	taken  func()                      // ends it
	held   int                         // what the first round waits for
	begun  *int64                      // since when the memory may have had a hole at the start, Unix milliseconds
	lost   bool                        // something was lost, and everybody is asked
	lostAt time.Time                   // when that was last found
	waited time.Time                   // when old receipts last began to wait for the backup
	left   map[replication.Name]int64  // since when they may know more than this office, Unix milliseconds
	near   []replication.Name          // whom this office deals with
	told   map[replication.Name]bool   // who has told everything since the start
	askers map[replication.Name]*asker // of those left
	behind map[digest.Digest]keptBy    // chains that others keep more of, until they are taken back
}

// keptBy is a chain as another office keeps it.
type keptBy struct {
	peer.Kept
	office replication.Name
	until  time.Time // from when on it is not waited for, as the office is out of reach; zero while it is telling
}

// asker is the asking of one office.
type asker struct {
	wake   chan struct{} // it has sent a parcel: it is in reach
	heard  chan struct{} // closed once the turn has shown what it keeps, or has failed
	first  bool          // the first round waits for it
	near   bool
	rests  bool      // after a turn that failed
	called time.Time // when a parcel last ended its rest
}

// newRound makes the round of an office, which may ask others after its start.
func newRound(asks bool) round {
	if !asks {
		return round{}
	}
	return round{first: make(chan struct{}), more: make(chan struct{}, 1), held: 1}
}

func (r *round) open() { r.once.Do(func() { close(r.first) }) }

// release is called when something that the first round waits for is done.
func (r *round) release() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.releaseLocked()
}

func (r *round) releaseLocked() {
	if r.held--; r.held == 0 {
		r.open()
	}
}

// since keeps the first of the times it is given: what is done after the start must not hide a hole.
func (r *round) since(at int64) int64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.begun == nil {
		r.begun = &at
	}
	return *r.begun
}

func (r *round) remaining() map[replication.Name]int64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	return maps.Clone(r.left)
}

func (r *round) set(left map[replication.Name]int64, near []replication.Name, all bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.left, r.near, r.lost = maps.Clone(left), near, r.lost || all
}

func (r *round) hasTold(name replication.Name) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.told[name]
}

// strikeOff notes that an office has told what it keeps since a time.
func (r *round) strikeOff(name replication.Name, since int64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.left[name] < since {
		return
	}
	delete(r.left, name)
	if r.told == nil {
		r.told = map[replication.Name]bool{}
	}
	r.told[name] = true
}

// begin returns an asker for each office on the list that has none.
func (r *round) begin() map[replication.Name]*asker {
	r.mu.Lock()
	defer r.mu.Unlock()
	fresh := map[replication.Name]*asker{}
	for name := range r.left {
		if r.askers[name] == nil {
			fresh[name] = &asker{
				wake: make(chan struct{}, 1), heard: make(chan struct{}), first: true,
				near: slices.Contains(r.near, name),
			}
			r.held++
		}
	}
	if r.askers == nil {
		r.askers = map[replication.Name]*asker{}
	}
	maps.Copy(r.askers, fresh)
	return fresh
}

// heardOut lets go on who waits for what an office keeps.
func (r *round) heardOut(from replication.Name) {
	r.mu.Lock()
	defer r.mu.Unlock()
	a := r.askers[from]
	if a == nil {
		return
	}
	select {
	case <-a.heard:
	default:
		close(a.heard)
	}
	if a.first {
		a.first = false
		r.releaseLocked()
	}
}

// rest ends a turn; false if the office has told everything.
func (r *round) rest(from replication.Name) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if _, left := r.left[from]; !left {
		delete(r.askers, from)
		return false
	}
	a := r.askers[from]
	a.heard, a.rests = make(chan struct{}), true
	return true
}

// rise begins the next turn.
func (r *round) rise(a *asker) {
	r.mu.Lock()
	defer r.mu.Unlock()
	a.rests = false
	select {
	case <-a.wake: // called just when its rest was over
	default:
	}
}

// call has an office asked at once, for it has sent something, and returns what is closed once it has told what it
// keeps. It is nil for one that has told all, or was called in vain a moment ago: it is not waited for again for each
// of many parcels.
func (r *round) call(from replication.Name, now time.Time) <-chan struct{} {
	r.mu.Lock()
	defer r.mu.Unlock()
	a := r.askers[from]
	if a == nil {
		return nil
	}
	if !a.rests {
		return a.heard
	}
	if now.Sub(a.called) < env.Silence {
		return nil
	}
	a.called, a.rests = now, false
	a.wake <- struct{}{}
	return a.heard
}

// isBehind notes chains that another office keeps more of.
func (r *round) isBehind(office replication.Name, chains []peer.Kept) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.behind == nil {
		r.behind = map[digest.Digest]keptBy{}
	}
	for _, k := range chains {
		if r.behind[k.Chain].Length <= k.Length {
			r.behind[k.Chain] = keptBy{Kept: k, office: office}
		}
	}
}

// cutOff is called when an office ceases to answer before all is taken back that it keeps more of. That is known for a
// while longer, in which it may be there again; nothing waits for ever for an office that is gone.
func (r *round) cutOff(office replication.Name, now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for chain, k := range r.behind {
		if k.office == office {
			k.until = now.Add(regainLonger)
			r.behind[chain] = k
		}
	}
}

// lapse forgets what is waited for no longer. The lock is held.
func (r *round) lapse(now time.Time) {
	maps.DeleteFunc(r.behind, func(_ digest.Digest, k keptBy) bool { return !k.until.IsZero() && now.After(k.until) })
}

func (r *round) isBack(office replication.Name, chain digest.Digest) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.behind[chain].office == office {
		delete(r.behind, chain)
	}
}

func (r *round) keptElsewhere(chain digest.Digest) (keptBy, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lapse(time.Now())
	k, ok := r.behind[chain]
	return k, ok
}

// isComplete is false while chains are known to be missing: what is unwelcome now may be what was asked for.
func (r *round) isComplete() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lapse(time.Now())
	return len(r.behind) == 0
}

func (r *round) hasLost() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.lost
}

func (r *round) lostWithin(d time.Duration) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return time.Since(r.lostAt) < d
}

// askAll has everybody asked, once. The store has the note of it already.
func (r *round) askAll() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.lost || r.first == nil {
		return
	}
	r.wakeLocked()
}

// askAgain has everybody asked, also those who have told everything since the start: a running machine may have been
// put back since then. The store has the note of it already.
func (r *round) askAgain() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.first != nil {
		clear(r.told)
		r.wakeLocked()
	}
}

func (r *round) wakeLocked() {
	r.lost = true
	r.lostAt = time.Now()
	select {
	case r.more <- struct{}{}:
		r.held++
	default: // a round is about to begin
	}
}
