package cluster

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"motcua/directory"
	"motcua/directory/state"
)

// TestAFollowerOfAnEarlierReleaseHearsItsLeaderInTime: release 0.5 gives its leader up after 250 ms. It does not look
// at the time while it writes to its disk, and counts from the end of that.
func TestAFollowerOfAnEarlierReleaseHearsItsLeaderInTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPair(t)
		var mu sync.Mutex
		var last time.Time
		var longest time.Duration
		var writing atomic.Bool
		heard := func() {
			mu.Lock()
			defer mu.Unlock()
			if !last.IsZero() && !writing.Load() {
				longest = max(longest, time.Since(last))
			}
			last = time.Now()
		}
		p.other.trans.SetHeartbeatHandler(func(rpc raft.RPC) {
			heard()
			rpc.Respond(&raft.AppendEntriesResponse{Term: rpc.Command.(*raft.AppendEntriesRequest).Term, Success: true}, nil)
		})
		p.follow(func(a *raft.AppendEntriesRequest) bool {
			heard()
			if len(a.Entries) > 0 {
				writing.Store(true)
				defer writing.Store(false)
				time.Sleep(time.Second)
				heard()
			}
			return true
		})
		p.lead()

		time.Sleep(5 * time.Second)
		if _, err := p.server.Propose(t.Context(), NewRequest(), publish(1)); err != nil {
			t.Error(err)
		}
		time.Sleep(time.Second)

		heard()
		if err := p.server.Close(); err != nil {
			t.Error(err)
		}
		mu.Lock()
		defer mu.Unlock()
		if longest >= 250*time.Millisecond {
			t.Errorf("longest silence = %v, want less than 250ms", longest)
		}
	})
}

// TestAnAnswerFromBeforeAReadConfirmsNothing: the follower may have voted for another leader since it gave it.
func TestAnAnswerFromBeforeAReadConfirmsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPair(t)
		var follows atomic.Bool
		follows.Store(true)
		p.follow(func(*raft.AppendEntriesRequest) bool { return follows.Load() })

		var holds atomic.Bool
		held := make(chan func(), 1)
		p.other.trans.SetHeartbeatHandler(func(rpc raft.RPC) {
			agree := func() {
				term := rpc.Command.(*raft.AppendEntriesRequest).Term
				rpc.Respond(&raft.AppendEntriesResponse{Term: term, Success: true}, nil)
			}
			if holds.Swap(false) {
				follows.Store(false)
				held <- agree
			} else if follows.Load() {
				agree()
			}
		})
		p.lead()

		read := func() error {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			return p.server.Read(ctx, Linearizable, func(state.Reader, uint64) error { return nil })
		}
		if err := read(); err != nil {
			t.Errorf("a read with a follower: %v", err)
		}

		holds.Store(true)
		time.AfterFunc(100*time.Millisecond, <-held)
		if err := read(); directory.CodeOf(err) != directory.NoLeader {
			t.Errorf("a read with only an earlier answer: %v, want no leader", err)
		}

		if err := p.server.Close(); err != nil {
			t.Error(err)
		}
	})
}
