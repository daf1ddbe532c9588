package cluster

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// confirmer finds out whether this server still leads, once for all readers that wait for it.
//
// hashicorp/raft has no ReadIndex, so its steps are taken here (Ongaro's thesis, section 6.4). Its VerifyLeader is not
// one of them: it counts answers to requests that were sent before it was called. A leader that was paused finds such
// answers when it wakes, while another has long been elected.
type confirmer struct {
	*member

	mu      sync.Mutex
	next    *round // takes readers: it has not begun
	running bool

	quick []raft.ServerID // who answered the last question; of who makes a round
	term  atomic.Uint64   // in which this server, as leader, has committed an entry
	under sync.Map        // raft.ServerID: *atomic.Int32, heartbeats under way
}

// round is one question to a majority.
type round struct {
	done  chan struct{}
	index uint64
	err   error
}

// maxHeartbeats is how many may be under way to one server: a dead one holds up the others but for these.
const maxHeartbeats = 4

// index returns the place in the log that a linearizable read must see. The error is errNotLeader when this server
// does not lead, or cannot tell.
func (f *confirmer) index(ctx context.Context) (uint64, error) {
	f.mu.Lock()
	r := f.next
	if r == nil {
		r = &round{done: make(chan struct{})}
		f.next = r
	}
	if !f.running {
		f.running = true
		go f.run()
	}
	f.mu.Unlock()
	select {
	case <-r.done:
		return r.index, r.err
	case <-ctx.Done():
		return 0, errNotLeader
	}
}

// run makes rounds while there are readers. Those that come during a round wait for the next: what it asks may have
// been answered before they came.
func (f *confirmer) run() {
	for {
		f.mu.Lock()
		r := f.next
		f.next, f.running = nil, r != nil
		f.mu.Unlock()
		if r == nil {
			return
		}
		r.index, r.err = f.confirm()
		close(r.done)
	}
}

func (f *confirmer) confirm() (uint64, error) {
	ctx, cancel := context.WithTimeout(f.ctx, rpcTimeout)
	defer cancel()
	term, ok := f.ledTerm()
	if !ok {
		return 0, errNotLeader
	}
	if f.term.Load() != term {
		// A new leader knows how far its predecessors committed only once it has committed an entry of its own term.
		settled := make(chan error, 1) // Raft's futures know no contexts
		go func() { settled <- f.raft.Barrier(rpcTimeout).Error() }()
		select {
		case err := <-settled:
			if err != nil {
				return 0, errNotLeader
			}
		case <-ctx.Done():
			return 0, errNotLeader
		}
	}
	commit := f.raft.CommitIndex()
	if !f.heard(ctx, term) || f.raft.CurrentTerm() != term {
		return 0, errNotLeader
	}
	f.term.Store(term)
	return f.lastCommand(commit)
}

// heard sends heartbeats and tells whether a majority of the voters answers that it knows no later term. It asks as
// many as are needed for that, first those who answered last time, and the others when one of these fails or takes
// long.
func (f *confirmer) heard(ctx context.Context, term uint64) bool {
	others, missing := f.voters()
	answers, asked, open := make(chan ballot, len(others)), 0, 0
	ask := func(n int) {
		for ; asked < min(n, len(others)); asked++ {
			open++
			go func(s raft.Server) { answers <- ballot{s.ID, f.confirmAt(s, term)} }(others[asked])
		}
	}
	ask(missing)
	slow := time.NewTimer(hurry)
	defer slow.Stop()
	for missing > 0 && open > 0 {
		select {
		case b := <-answers:
			open--
			if b.yes {
				missing--
				f.quick = append(f.quick, b.from)
			} else {
				ask(len(others))
			}
		case <-slow.C:
			ask(len(others))
		case <-ctx.Done():
			return false
		}
	}
	return missing <= 0
}

// ballot is a server's answer to a heartbeat.
type ballot struct {
	from raft.ServerID
	yes  bool
}

// hurry is after how long other servers are asked too.
const hurry = 20 * time.Millisecond

// voters are the other servers that vote, those who answered the last question first, and how many of them make a
// majority with this one.
func (f *confirmer) voters() (others []raft.Server, missing int) {
	others, missing = f.otherVoters()
	slices.SortStableFunc(others, func(a, b raft.Server) int {
		return slices.Index(f.quick, b.ID) - slices.Index(f.quick, a.ID)
	})
	f.quick = nil
	return others, missing
}

// confirmAt sends one server a heartbeat, unless too many are under way, and returns whether it agrees.
func (f *confirmer) confirmAt(to raft.Server, term uint64) bool {
	n, _ := f.under.LoadOrStore(to.ID, new(atomic.Int32))
	under := n.(*atomic.Int32)
	if under.Add(1) > maxHeartbeats {
		under.Add(-1)
		return false
	}
	defer under.Add(-1)
	return f.heartbeat(to, term)
}
