package cluster_test

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory/server/cluster"
	"motcua/replication/replicationtest"
)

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
			for range 6 {
				if next := took(); next > 5*time.Millisecond {
					t.Errorf("a read without %s takes %v", dead, next)
				}
			}
			p.net.Heal(p.addrs[dead])
			time.Sleep(15 * time.Second)
			took()
		}
	})
}

func TestReadersShareABarrier(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onMachines(t)
		l := p.leader()
		time.Sleep(2 * time.Second)
		before := p.up[l].Status().LastLog

		var readers sync.WaitGroup
		for range 100 {
			readers.Go(func() { p.version(l, cluster.Linearizable) })
		}
		readers.Wait()

		if entries := p.up[l].Status().LastLog - before; entries > 2 {
			t.Errorf("entries for 100 readers = %d, want at most 2", entries)
		}
	})
}
