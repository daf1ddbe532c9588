//go:build e2e

package cluster_test

import (
	"fmt"
	"os"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory/server/cluster"
	"motcua/replication/replicationtest"
)

func TestARequestTakesEffectOnceThroughChangesOfLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProvince(t, 3)
		p.net.SetWeather(replicationtest.Weather{
			Loss: 0.03, Duplicate: 0.05, Latency: 2 * time.Millisecond, Jitter: 5 * time.Millisecond,
		})
		p.startAll()
		p.found()
		const writers, each = 4, 25
		var all sync.WaitGroup
		for w := range writers {
			s := p.up[fmt.Sprintf("dir-%d", w%3+1)]
			all.Go(func() {
				for range each {
					id := cluster.NewRequest()
					for range 2 { // a repeat, as from a client that missed the answer
						if _, err := s.Propose(t.Context(), id, p.account()); err != nil {
							t.Error(err)
						}
					}
					time.Sleep(50 * time.Millisecond)
				}
			})
		}
		for range 4 {
			time.Sleep(700 * time.Millisecond)
			l := p.leader()
			p.net.Cut(p.addrs[l])
			time.Sleep(failover)
			p.net.Heal(p.addrs[l])
		}
		all.Wait()
		for name := range p.up {
			if v := p.version(name, cluster.Linearizable); v != writers*each {
				t.Errorf("%s: %d requests took effect %d times", name, writers*each, v)
			}
		}
		p.equal()
	})
}

func TestAServerThatWasAwayDoesNotDisturb(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProvince(t, 3)
		p.startAll()
		p.found()
		l := p.leader()
		away := p.other(l)
		before := p.up[l].Status().Term
		p.net.Cut(p.addrs[away])
		time.Sleep(time.Minute)
		p.propose(l, field(1))
		p.net.Heal(p.addrs[away])
		if n := p.fields(away, cluster.Linearizable); n != 1 {
			t.Errorf("healed, it sees %d of 1 changes", n)
		}
		if after := p.up[l].Status().Term; after != before || p.leader() != l {
			t.Errorf("term %d → %d, leader %s → %s: it unseated the leader", before, after, l, p.leader())
		}
	})
}

func TestNothingAcknowledgedIsLostWhenAllServersAreKilled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProvince(t, 3)
		p.every = 32
		p.startAll()
		p.found()
		l := p.leader()
		for i := range 100 {
			p.propose(l, field(i))
			if i == 60 {
				if err := p.up[l].Snapshot(); err != nil {
					t.Fatal(err)
				}
			}
		}
		// What a killed process leaves behind is what is in its files while it still runs.
		killed := map[string]string{}
		for name, dir := range p.dirs {
			killed[name] = t.TempDir()
			if err := os.CopyFS(killed[name], os.DirFS(dir)); err != nil {
				t.Fatal(err)
			}
		}
		for name := range p.dirs {
			p.stop(name)
		}
		p.dirs = killed
		p.startAll()
		for name := range p.up {
			if n := p.fields(name, cluster.Linearizable); n != 100 {
				t.Errorf("%s has %d of 100 acknowledged changes", name, n)
			}
		}
		p.equal()
	})
}
