package cluster_test

import (
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory/cluster"
	"motcua/replication/replicationtest"
)

// TestAReaderWaitsForNoDeadServer: the leader asks one that answered last time. If that one is dead, a single reader
// waits a moment.
func TestAReaderWaitsForNoDeadServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProvince(t, 3)
		p.net.SetWeather(replicationtest.Weather{Latency: time.Millisecond})
		p.startAll()
		p.found()
		p.propose(p.leader(), p.account())
		l := p.leader()
		took := func() time.Duration {
			begin := time.Now()
			p.version(l, cluster.Linearizable)
			return time.Since(begin)
		}
		took()
		for _, dead := range []string{p.other(l), p.third(l, p.other(l))} {
			p.net.Cut(p.addrs[dead])
			if first := took(); first > 30*time.Millisecond {
				t.Errorf("the first read without %s takes %v", dead, first)
			}
			for range 5 {
				if next := took(); next > 5*time.Millisecond {
					t.Errorf("a later read without %s takes %v", dead, next)
				}
			}
			p.net.Heal(p.addrs[dead])
			time.Sleep(15 * time.Second)
			took()
		}
	})
}
