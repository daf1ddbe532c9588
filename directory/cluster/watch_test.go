package cluster_test

import (
	"bytes"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory/cluster"
	"motcua/replication/link"
	"motcua/replication/replicationtest"
)

// machine is the sockets of a server whose process can be frozen. Its packets then wait in both directions, and its
// TCP port still accepts connections. Its timers go on, which is harder on it than a real freeze.
type machine struct {
	net.PacketConn
	port    net.Listener
	thaws   atomic.Int64 // Unix nanoseconds
	packets atomic.Int64 // sent
}

func newMachine(n *replicationtest.Network, addr string, sockets *link.Config) *machine {
	m := &machine{PacketConn: sockets.Conn, port: n.ListenTCP(addr)}
	sockets.Conn, sockets.DialTCP = m, n.DialTCP(addr)
	go func() {
		for {
			c, err := m.port.Accept()
			if err != nil {
				return
			}
			c.Close()
		}
	}()
	return m
}

func (m *machine) freeze(d time.Duration) { m.thaws.Store(time.Now().Add(d).UnixNano()) }

func (m *machine) frozenFor() time.Duration { return time.Until(time.Unix(0, m.thaws.Load())) }

func (m *machine) ReadFrom(b []byte) (int, net.Addr, error) {
	n, from, err := m.PacketConn.ReadFrom(b)
	time.Sleep(m.frozenFor())
	return n, from, err
}

func (m *machine) WriteTo(b []byte, to net.Addr) (int, error) {
	m.packets.Add(1)
	if wait := m.frozenFor(); wait > 0 {
		late := bytes.Clone(b)
		time.AfterFunc(wait, func() { m.PacketConn.WriteTo(late, to) })
		return len(b), nil
	}
	return m.PacketConn.WriteTo(b, to)
}

func (m *machine) Close() error {
	m.port.Close()
	return m.PacketConn.Close()
}

// onMachines is three servers whose processes can be frozen, and whose disks can become slow.
func onMachines(t *testing.T) *province {
	p := newProvince(t, 3)
	p.machines = map[string]*machine{}
	p.net.SetWeather(replicationtest.Weather{Latency: time.Millisecond})
	p.startOnBadDisks()
	return p
}

func (p *province) wantTerm(term uint64, when string) {
	p.t.Helper()
	for name, s := range p.up {
		if now := s.Status().Term; now != term {
			p.t.Fatalf("%s: term of %s = %d, want %d", when, name, now, term)
		}
	}
}

// nextChange returns how long it takes until a change is made through a server.
func (p *province) nextChange(through string) time.Duration {
	p.t.Helper()
	begun := time.Now()
	p.propose(through, p.account())
	return time.Since(begun)
}

func TestStarvedServersKeepTheirLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onMachines(t)
		l := p.leader()
		one := p.other(l)
		two := p.third(l, one)
		term, changes := p.up[l].Status().Term, 0

		for _, d := range []time.Duration{time.Second, 3 * time.Second, 7 * time.Second} {
			for _, frozen := range [][]string{{l}, {one}, {one, two}, {l, two}, {l, one, two}} {
				for _, name := range frozen {
					p.machines[name].freeze(d)
				}
				p.nextChange(one)
				changes++
				time.Sleep(max(p.machines[frozen[0]].frozenFor(), 0) + 100*time.Millisecond)
				p.wantTerm(term, "after a freeze of "+d.String())
			}
		}
		p.holds(changes)
	})
}

func TestSlowSyncsCauseNoElection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProvince(t, 3) // without TCP: heartbeats alone must do
		p.startOnBadDisks()
		l := p.leader()
		term := p.up[l].Status().Term

		for _, d := range p.files {
			d.slow.Store(int64(4 * time.Second))
		}
		for range 3 {
			p.nextChange(p.other(l))
		}
		for _, d := range p.files {
			d.slow.Store(0)
		}

		p.holds(3)
		p.wantTerm(term, "after slow syncs")
	})
}

// etcdFailover is the median of etcd with its default timeouts.
const etcdFailover = 1130 * time.Millisecond

func TestFailoverIsNoLaterThanEtcds(t *testing.T) {
	for name, killed := range map[string]bool{"the process is killed": true, "the machine falls silent": false} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := onMachines(t)
				var took []time.Duration
				for range 5 {
					l := p.leader()
					next := p.other(l)
					p.nextChange(next)

					p.net.Cut(p.addrs[l]) // it says no goodbye
					p.stop(l)
					if killed {
						p.net.Heal(p.addrs[l])
					}
					took = append(took, p.nextChange(next))

					p.net.Heal(p.addrs[l])
					p.start(l)
					p.version(l, cluster.Linearizable)
					time.Sleep(2 * time.Second)
				}

				slices.Sort(took)
				t.Log(took)
				if median := took[len(took)/2]; median > etcdFailover {
					t.Errorf("median failover = %v, want at most %v", median, etcdFailover)
				}
				p.holds(2 * len(took))
			})
		})
	}
}

func TestALeaderThatStaysFrozenIsReplaced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onMachines(t)
		l := p.leader()
		p.machines[l].freeze(15 * time.Second)
		if took := p.nextChange(p.other(l)); took > 9500*time.Millisecond {
			t.Errorf("the next change took %v", took)
		}
		p.holds(1)
	})
}

func TestALeaderWhoseDiskHangsHandsOver(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onMachines(t)
		l := p.leader()
		p.files[l].slow.Store(int64(12 * time.Second))
		if took := p.nextChange(p.other(l)); took > 7*time.Second {
			t.Errorf("the next change took %v", took)
		}
		p.files[l].slow.Store(0)
		time.Sleep(10 * time.Second)
		p.holds(1)
	})
}

// TestASplitVoteIsRepeated: on a slow line, both followers often stand before they hear of each other.
func TestASplitVoteIsRepeated(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onMachines(t)
		l := p.leader()
		p.net.SetWeather(replicationtest.Weather{Latency: 150 * time.Millisecond})
		p.nextChange(l)
		p.stop(l)
		if took := p.nextChange(p.other(l)); took > 9*time.Second {
			t.Errorf("the next change took %v", took)
		}
		p.net.SetWeather(replicationtest.Weather{})
		time.Sleep(time.Second)
	})
}

func TestAnIdleLeaderSendsFewPacketsAndTellsOfCommitsSoon(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onMachines(t)
		l := p.leader()
		time.Sleep(10 * time.Second)

		before := p.machines[l].packets.Load()
		time.Sleep(time.Minute)
		sent := p.machines[l].packets.Load() - before
		t.Logf("%d packets a minute", sent)
		if sent > 1350 {
			t.Errorf("packets a minute = %d, want at most 1350", sent)
		}

		for range 10 {
			index := p.propose(l, p.account()).Index
			begun := time.Now()
			for name := range p.up {
				p.version(name, cluster.AtLeast(index))
			}
			if lag := time.Since(begun); lag > 110*time.Millisecond {
				t.Errorf("the followers have a change %v after the leader", lag)
			}
		}
	})
}

func TestCopiesOfARequestShareOneEntry(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onMachines(t)
		l := p.leader()
		time.Sleep(2 * time.Second)
		before := p.up[l].Status().LastLog
		p.files[l].slow.Store(int64(time.Second))

		id := cluster.NewRequest()
		var asking sync.WaitGroup
		for name, s := range p.up {
			asking.Go(func() {
				if r, err := s.Propose(t.Context(), id, p.account()); err != nil || r.Index != before+1 {
					t.Errorf("through %s: index %d, want %d: %v", name, r.Index, before+1, err)
				}
			})
		}
		asking.Wait()

		if entries := p.up[l].Status().LastLog - before; entries != 1 {
			t.Errorf("entries = %d, want 1", entries)
		}
		p.files[l].slow.Store(0)
		time.Sleep(3 * time.Second)
	})
}

// TestABusyLeaderStopsAtOnce: it does not wait out Raft's lease for a change that can no longer be decided.
func TestABusyLeaderStopsAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onMachines(t)
		l := p.leader()
		p.net.Cut(p.addrs[l])
		go p.up[l].Propose(t.Context(), cluster.NewRequest(), p.account())
		time.Sleep(100 * time.Millisecond)

		begun := time.Now()
		p.stop(l)
		if took := time.Since(begun); took > time.Second {
			t.Errorf("the leader stopped after %v", took)
		}
	})
}
