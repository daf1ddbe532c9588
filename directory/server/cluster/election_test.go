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

	"motcua/crypto/testenv"
	"motcua/directory/server/cluster"
	"motcua/replication/replicationtest"
)

// machine is the socket of a server whose process can be frozen. Its packets then wait in both directions. Its timers
// go on, which is harder on it than a real freeze.
type machine struct {
	net.PacketConn
	thaws   atomic.Int64 // Unix nanoseconds
	packets atomic.Int64 // sent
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

// failover is the time within which a silent leader is replaced, unless the vote is split or a log is behind.
const failover = 5 * time.Second

// stalls returns the sets of servers that may stand still together.
func (p *province) stalls() [][]string {
	l := p.leader()
	one := p.other(l)
	two := p.third(l, one)
	return [][]string{{l}, {one}, {one, two}, {l, two}, {l, one, two}}
}

// stall freezes some servers, and makes a change through any server meanwhile. It returns when they have thawed.
func (p *province) stall(frozen []string, d time.Duration) {
	p.t.Helper()
	for _, name := range frozen {
		p.machines[name].freeze(d)
	}
	p.nextChange(p.other(""))
	time.Sleep(p.machines[frozen[0]].frozenFor())
}

// TestStarvedServersKeepTheirLeader: some of them stand still for a second, again and again.
func TestStarvedServersKeepTheirLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onMachines(t)
		term, stalls, chance := p.up[p.leader()].Status().Term, p.stalls(), testenv.Rand(1)

		const rounds = 40
		for range rounds {
			p.stall(stalls[chance.IntN(len(stalls))], time.Second)
			time.Sleep(300 * time.Millisecond)
		}

		p.wantTerm(term, "after stalls of a second")
		p.holds(rounds)
	})
}

// TestALongStallCausesNoStorm: it may cost an election, and seldom a second one after a split vote.
func TestALongStallCausesNoStorm(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onMachines(t)
		first, stalls := p.up[p.leader()].Status().Term, 0

		for _, d := range []time.Duration{3 * time.Second, 7 * time.Second} {
			for i := range p.stalls() {
				p.stall(p.stalls()[i], d)
				stalls++
				time.Sleep(failover)
			}
		}

		p.holds(stalls)
		last := p.up[p.leader()].Status().Term
		t.Logf("%d elections in %d stalls", last-first, stalls)
		if elections := int(last - first); elections > 2*stalls {
			t.Errorf("elections = %d in %d stalls, want at most two each", elections, stalls)
		}

		time.Sleep(20 * time.Second)
		p.wantTerm(last, "after the stalls")
	})
}

func TestSlowSyncsCauseNoElection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProvince(t, 3)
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

func TestAFailoverTakesAtMostFiveSeconds(t *testing.T) {
	for name, killed := range map[string]bool{"the process is killed": true, "the machine falls silent": false} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := onMachines(t)
				var took []time.Duration
				for range 5 {
					l := p.leader()
					next := p.other(l)
					p.nextChange(next)

					begun := time.Now()
					p.net.Cut(p.addrs[l]) // it says no goodbye
					p.stop(l)
					if killed {
						p.net.Heal(p.addrs[l])
					}
					p.nextChange(next)
					took = append(took, time.Since(begun))

					p.net.Heal(p.addrs[l])
					p.start(l)
					p.version(l, cluster.Linearizable)
					time.Sleep(2 * time.Second)
				}

				slices.Sort(took)
				t.Log(took)
				if median := took[len(took)/2]; median > failover {
					t.Errorf("median failover = %v, want at most %v", median, failover)
				}
				p.holds(2 * len(took))
			})
		})
	}
}

func TestAClusterThatStartsWaitsForNoTimeout(t *testing.T) {
	for _, servers := range []int{1, 3} {
		synctest.Test(t, func(t *testing.T) {
			p := newProvince(t, servers)
			for _, start := range []string{"first", "second"} {
				begun := time.Now()
				p.startAll()
				p.leader()
				if took := time.Since(begun); took > time.Second {
					t.Errorf("%d servers have a leader %v after their %s start", servers, took, start)
				}

				for name := range p.up {
					p.stop(name)
				}
			}
		})
	}
}

func TestALeaderThatStopsHandsOver(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onMachines(t)
		l := p.leader()

		begun := time.Now()
		p.stop(l)
		p.nextChange(p.other(l))
		if took := time.Since(begun); took > time.Second {
			t.Errorf("the stop and the next change took %v", took)
		}
	})
}

func TestALeaderThatIsCutOffStepsDown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onBadDisks(t)
		l := p.leader()
		time.Sleep(2 * time.Second) // until all logs are equal

		p.net.Cut(p.addrs[l])
		time.Sleep(2 * time.Second)
		if _, leads := p.up[l].Leader(); leads {
			t.Error("the leader that is cut off has not stepped down")
		}

		time.Sleep(failover - 2*time.Second)
		if next, _ := p.up[p.other(l)].Leader(); next == "" || next == l {
			t.Errorf("%v after %s was cut off, %q leads", failover, l, next)
		}

		p.net.Heal(p.addrs[l])
		p.propose(l, field(1))
	})
}

func TestALeaderThatStaysFrozenIsReplaced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onMachines(t)
		p.net.SetWeather(replicationtest.Weather{}) // no split vote
		l := p.leader()
		time.Sleep(2 * time.Second) // until all logs are equal

		p.machines[l].freeze(15 * time.Second)
		if took := p.nextChange(p.other(l)); took > failover {
			t.Errorf("the next change took %v", took)
		}
		p.holds(1)
	})
}

// TestALeaderWhoseDiskHangsFallsSilent after five seconds, so another answers within the ten of a request.
func TestALeaderWhoseDiskHangsFallsSilent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onBadDisks(t)
		l := p.leader()
		time.Sleep(2 * time.Second) // until all logs are equal

		p.files[l].slow.Store(int64(15 * time.Second))
		if took := p.nextChange(p.other(l)); took > 10*time.Second {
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

		p.lose(l)
		p.nextChange(p.other(l))

		p.net.SetWeather(replicationtest.Weather{})
		time.Sleep(time.Second)
		p.holds(2)
	})
}

func TestAnIdleLeaderSendsLittleAndTellsOfCommitsSoon(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onMachines(t)
		l := p.leader()
		term := p.up[l].Status().Term
		time.Sleep(10 * time.Second)

		packets, size := p.machines[l].packets.Load(), p.net.Sent(p.addrs[l])
		time.Sleep(time.Minute)
		packets, size = p.machines[l].packets.Load()-packets, (p.net.Sent(p.addrs[l])-size)/60
		t.Logf("%d packets a minute, %d bytes a second", packets, size)
		if packets > 3200 {
			t.Errorf("packets a minute = %d, want at most 3200", packets)
		}
		if size > 12_000 {
			t.Errorf("bytes a second = %d, want at most 12000", size)
		}
		p.wantTerm(term, "after an idle minute")

		for range 10 {
			index := p.propose(l, p.account()).Index
			begun := time.Now()
			for name := range p.up {
				p.version(name, cluster.AtLeast(index))
			}
			if lag := time.Since(begun); lag > 210*time.Millisecond {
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

// TestABusyLeaderStopsSoon: it waits no longer than its lease for a change that cannot be decided.
func TestABusyLeaderStopsSoon(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onMachines(t)
		l := p.leader()
		p.net.Cut(p.addrs[l])
		go p.up[l].Propose(t.Context(), cluster.NewRequest(), p.account())
		time.Sleep(100 * time.Millisecond)

		begun := time.Now()
		p.stop(l)
		if took := time.Since(begun); took > 2*time.Second {
			t.Errorf("the leader stopped after %v", took)
		}
	})
}
