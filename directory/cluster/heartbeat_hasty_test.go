package cluster

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// TestAFollowerOfAnEarlierReleaseGetsMoreHeartbeats: it speaks only raftProtocol, and gives its leader up after
// 250 ms. So it needs heartbeats both at rest and while its disk is slow.
func TestAFollowerOfAnEarlierReleaseGetsMoreHeartbeats(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPair(t)
		var mu sync.Mutex
		var last time.Time
		var longest time.Duration
		heard := func() {
			mu.Lock()
			defer mu.Unlock()
			if !last.IsZero() {
				longest = max(longest, time.Since(last))
			}
			last = time.Now()
		}
		p.other.trans.SetHeartbeatHandler(func(rpc raft.RPC) {
			heard()
			rpc.Respond(&raft.AppendEntriesResponse{Term: rpc.Command.(*raft.AppendEntriesRequest).Term, Success: true}, nil)
		})
		p.follow(func(a *raft.AppendEntriesRequest) bool {
			if len(a.Entries) > 0 {
				time.Sleep(time.Second)
			}
			heard()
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
		if longest > 100*time.Millisecond {
			t.Errorf("longest silence = %v, want at most 100ms", longest)
		}
	})
}
