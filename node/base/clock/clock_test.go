package clock

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"motcua/replication"
	"motcua/replication/job"
)

const day = 24 * time.Hour

// node runs a clock in virtual time, which is the true one.
type node struct {
	*Clock
	t        *testing.T
	path     string
	enrolled time.Time
	off      atomic.Int64 // of the machine's clock
	asked    atomic.Int64
	stop     func()

	mu     sync.Mutex
	others map[replication.Name]time.Duration // who is in reach, and how far off; a server's name begins with "dir"
}

// inTime runs a test on a node that has worked for an hour and was then stopped.
func inTime(t *testing.T, name string, test func(*node)) {
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			n := &node{t: t, path: filepath.Join(t.TempDir(), "clock.json"), enrolled: time.Now().Add(-30 * day)}
			n.reaches(offs{"dir1": 0}).start(0).after(time.Hour).stop()
			test(n.reaches(nil))
			n.stop()
		})
	})
}

func (n *node) start(off time.Duration) *node {
	n.off.Store(int64(off))
	began := time.Now()
	n.Clock = Open(Config{
		Path: n.path, Enrolled: n.enrolled, Log: slog.New(slog.DiscardHandler),
		Machine: func() time.Time { return time.Now().Add(time.Duration(n.off.Load())) },
		Steady:  func() time.Duration { return time.Since(began) },
	})
	ctx, cancel := context.WithCancel(n.t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		job.Run(ctx, nil, n.Jobs(Others{
			Servers: func() []replication.Name { return []replication.Name{"dir1", "dir2", "dir3"} },
			Offices: func() []replication.Name { return []replication.Name{"a", "b", "c"} },
			IsUp:    func(name replication.Name) bool { _, up := n.other(name); return up },
			Ask:     n.ask,
		})...)
	})
	n.stop = func() { cancel(); running.Wait() }
	return n
}

func (n *node) other(name replication.Name) (time.Duration, bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	off, up := n.others[name]
	return off, up
}

func (n *node) ask(ctx context.Context, name replication.Name) (time.Time, error) {
	n.asked.Add(1)
	if off, up := n.other(name); up {
		return time.Now().Add(off), nil
	}
	<-ctx.Done()
	return time.Time{}, ctx.Err()
}

type offs = map[replication.Name]time.Duration

func (n *node) reaches(others offs) *node {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.others = others
	return n
}

func (n *node) after(d time.Duration) *node { time.Sleep(d); return n }

func (n *node) set(off time.Duration) *node { n.off.Store(int64(off)); return n }

// goesBy fails unless the time has a source, and is so far from the true one.
func (n *node) goesBy(source Source, off time.Duration) *node {
	n.t.Helper()
	err := n.Ready()
	if s := n.Status(); err != nil || s.Source != source || (time.Until(s.Now)-off).Abs() > time.Second ||
		(s.Cause == "") != (source == Machine) {
		n.t.Fatalf("goes by %s (%s), %s off, %v; want %s, %s off", s.Source, s.Cause, time.Until(s.Now), err, source, off)
	}
	return n
}

func (n *node) doubts(cause Cause) *node {
	n.t.Helper()
	err := n.Ready()
	if s := n.Status(); !errors.Is(err, ErrInDoubt) || s.Cause != cause || n.MaySweep() || n.Vouch(s.Now) == nil {
		n.t.Fatalf("goes by %s (%s), sweeps %t, %v; want the doubt %s", s.Source, s.Cause, s.Sweeps, err, cause)
	}
	return n
}

func (n *node) sweeps(want bool) *node {
	n.t.Helper()
	if n.MaySweep() != want {
		n.t.Fatalf("sweeps: %t, want %t", !want, want)
	}
	return n
}

func (n *node) confirms(off time.Duration) *node {
	n.t.Helper()
	if err := n.Confirm(time.Now().Add(off), "Hoa"); err != nil {
		n.t.Fatal(err)
	}
	return n
}

const deadBattery = -16 * 365 * day

func TestAStartIsJudgedByTheLastRecord(t *testing.T) {
	for name, test := range map[string]func(*node){
		"the next morning":    func(n *node) { n.after(16*time.Hour).start(0).goesBy(Machine, 0).sweeps(true) },
		"a weekend":           func(n *node) { n.after(64*time.Hour).start(0).goesBy(Machine, 0).sweeps(true) },
		"Tết":                 func(n *node) { n.after(9*day).start(0).goesBy(Machine, 0) },
		"a summer":            func(n *node) { n.after(100*day).start(0).goesBy(Machine, 0) },
		"some minutes behind": func(n *node) { n.start(-4*time.Minute).goesBy(Machine, -4*time.Minute) },
		"an hour behind":      func(n *node) { n.start(-time.Hour).doubts(BeforeRecord).after(day).doubts(BeforeRecord) },
		"a dead battery":      func(n *node) { n.start(deadBattery).doubts(BeforeRecord) },
		"a year ahead":        func(n *node) { n.start(365 * day).doubts(FarAhead) },
		"a time service comes": func(n *node) {
			n.after(day).start(deadBattery).doubts(BeforeRecord).set(0).goesBy(Machine, 0)
		},
		"it is set, but wrongly": func(n *node) {
			n.start(deadBattery).doubts(BeforeRecord).set(-365 * day).doubts(BeforeRecord)
		},
		"a doubt outlasts a restart": func(n *node) {
			n.start(365 * day).after(time.Hour).stop()
			n.start(365 * day).doubts(FarAhead).stop()
			n.start(0).goesBy(Machine, 0)
		},
		"a damaged file": func(n *node) {
			if err := os.WriteFile(n.path, []byte(`{"last": 7`), 0o600); err != nil {
				n.t.Fatal(err)
			}
			n.start(deadBattery).doubts(BeforeRecord).stop()
			n.start(0).goesBy(Machine, 0)
		},
	} {
		inTime(t, name, test)
	}
}

func TestAJumpIsNoticedAtOnce(t *testing.T) {
	for _, jump := range []time.Duration{6 * time.Minute, -time.Hour, 10 * day, deadBattery} {
		inTime(t, jump.String(), func(n *node) {
			n.start(0).after(time.Minute).set(jump).doubts(Jumped)
			if now := n.after(time.Hour).Now(); !now.Equal(time.Now()) {
				n.t.Errorf("pages show %s", now)
			}
			n.set(0).goesBy(Machine, 0)
			n.reaches(offs{"dir1": 0}).after(time.Minute).set(jump).after(2*tick).goesBy(Province, 0)
		})
	}
	inTime(t, "a small step", func(n *node) {
		n.start(0).after(time.Minute).set(time.Minute).goesBy(Machine, time.Minute)
	})
}

func TestOthersTellTheTime(t *testing.T) {
	const ahead = 10 * day
	for name, c := range map[string]struct {
		off    time.Duration
		others offs
		source Source
	}{
		"all agree":                      {0, offs{"dir1": 0, "dir2": 0, "dir3": 0}, Machine},
		"ahead of the servers":           {ahead, offs{"dir1": 0, "dir2": 0, "dir3": 0}, Province},
		"ahead of the one that is up":    {ahead, offs{"dir2": 0}, Province},
		"a dead battery":                 {deadBattery, offs{"dir1": 0}, Province},
		"one server of three is wrong":   {0, offs{"dir1": ahead, "dir2": 0, "dir3": 0}, Machine},
		"one of two is":                  {0, offs{"dir1": ahead, "dir2": 0}, Machine},
		"the only one, against offices":  {0, offs{"dir1": ahead, "a": 0, "b": 0}, Machine},
		"the only one has no battery":    {0, offs{"dir1": deadBattery}, Machine},
		"servers outvote the offices":    {ahead, offs{"dir1": 0, "dir2": 0, "dir3": 0, "a": ahead, "b": ahead}, Province},
		"two neighbours, and no server":  {ahead, offs{"a": 0, "b": 0}, Province},
		"one neighbour of two is wrong":  {0, offs{"a": ahead, "b": 0}, Machine},
		"one neighbour can only dispute": {ahead, offs{"a": 0}, None},
	} {
		inTime(t, name, func(n *node) {
			n.after(day).reaches(c.others).start(c.off)
			if _, server := c.others["dir1"]; !server || len(c.others) > 1 {
				n.after(3 * tick) // the silent ones are waited for
			}
			if c.source == None {
				n.doubts(Differs).confirms(c.off).after(time.Hour).goesBy(Machine, c.off) // the neighbour is the wrong one
				return
			}
			n.goesBy(c.source, 0).after(time.Hour).goesBy(c.source, 0).set(0).goesBy(Machine, 0)
		})
	}
}

func TestTheFirstActWaitsForTheProvinceAndNoLonger(t *testing.T) {
	inTime(t, "in reach", func(n *node) {
		n.reaches(offs{"dir3": 0}).start(10 * day)
		read := time.Now().Add(10 * day)
		if n.goesBy(Province, 0); n.Vouch(read) == nil || n.Vouch(n.Now()) != nil {
			n.t.Error("a time that was read before the correction is vouched for, or a later one is not")
		}
		if s := n.Status(); s.Ahead == nil || (*s.Ahead-10*day).Abs() > time.Second {
			n.t.Errorf("ahead by %v", s.Ahead)
		}
	})
	for stop, want := range map[time.Duration]time.Duration{time.Minute: 0, day: startWait} {
		inTime(t, "silent after "+stop.String(), func(n *node) {
			began := n.after(stop).start(0).Now()
			if n.goesBy(Machine, 0).goesBy(Machine, 0); time.Since(began) != want {
				n.t.Errorf("waited %s, want %s", time.Since(began), want)
			}
		})
	}
}

func TestAnOfficersWordHoldsUntilABetterOne(t *testing.T) {
	inTime(t, "the clock is set", func(n *node) {
		n.after(day).start(deadBattery).doubts(BeforeRecord)
		if err := n.Confirm(n.enrolled.Add(-day), "Hoa"); !errors.Is(err, ErrTooEarly) {
			n.t.Errorf("a time before the enrolment: %v", err)
		}
		during := n.confirms(time.Hour).confirms(0).after(8*time.Hour).goesBy(Officer, 0).Now()
		later := n.after(time.Minute).set(0).goesBy(Machine, 0).after(time.Minute).Now()
		if err := n.Confirm(time.Now().Add(-day), "Hoa"); !errors.Is(err, ErrNotNeeded) {
			n.t.Errorf("dating back by a clock that is right: %v", err)
		}
		n.stop()
		n.start(0)
		if span, ok := n.SpanOf(during); !ok || span.By != "Hoa" {
			n.t.Errorf("who confirmed the time is forgotten: %+v", span)
		}
		if span, ok := n.SpanOf(later.Add(time.Hour)); ok {
			n.t.Errorf("the span goes on: %+v", span)
		}
	})
	inTime(t, "the line comes back", func(n *node) {
		n.start(deadBattery).confirms(day).after(time.Hour).reaches(offs{"dir1": 0}).after(3*tick).goesBy(Province, 0)
	})
	inTime(t, "the last record was the wrong one", func(n *node) {
		n.start(10*day).goesBy(Machine, 10*day).stop()
		n.start(0).doubts(BeforeRecord).confirms(time.Minute).goesBy(Machine, 0).stop()
		n.start(0).goesBy(Machine, 0)
	})
	inTime(t, "a crash ends the span", func(n *node) {
		n.start(deadBattery).confirms(0).after(time.Hour)
		file, err := os.ReadFile(n.path)
		n.stop()
		if err = errors.Join(err, os.WriteFile(n.path, file, 0o600)); err != nil || strings.Contains(string(file), `"to"`) {
			n.t.Fatal(err, string(file))
		}
		n.after(day).start(0)
		if span, ok := n.SpanOf(n.Now()); ok {
			n.t.Errorf("the span goes on: %+v", span)
		}
	})
}

func TestAnEnrolmentThatWasDatedAheadLocksNobodyOut(t *testing.T) {
	for name, test := range map[string]func(*node){
		"the province is right again": func(n *node) { n.reaches(offs{"dir1": 0}).start(0).goesBy(Machine, 0) },
		"an officer agrees":           func(n *node) { n.start(0).doubts(BeforeRecord).confirms(0).goesBy(Machine, 0) },
		"two dead batteries agree": func(n *node) {
			n.reaches(offs{"dir1": deadBattery}).start(deadBattery).after(time.Minute).doubts(BeforeRecord)
			if err := n.Confirm(time.Now().Add(deadBattery), "Hoa"); !errors.Is(err, ErrTooEarly) {
				n.t.Error(err)
			}
		},
	} {
		inTime(t, name, func(n *node) {
			n.enrolled, n.path = time.Now().Add(365*day), n.path+".none"
			test(n)
		})
	}
}

func TestNothingIsSweptOnTheWordOfOneClock(t *testing.T) {
	inTime(t, "until the province agrees", func(n *node) {
		n.after(90*day).start(0).goesBy(Machine, 0).sweeps(false).after(time.Hour).stop()
		n.start(0).sweeps(false).reaches(offs{"dir1": 0}).after(3 * tick).sweeps(true)
	})
	inTime(t, "nor on that of one server", func(n *node) {
		n.reaches(offs{"dir1": 365 * day}).start(0).after(time.Hour).goesBy(Province, 365*day).sweeps(false)
	})
	inTime(t, "but on that of two", func(n *node) {
		n.after(9 * day).reaches(offs{"dir1": 0, "dir2": 0}).start(deadBattery).after(time.Minute).sweeps(true)
	})
	inTime(t, "nor on an officer's", func(n *node) { n.start(deadBattery).confirms(365 * day).sweeps(false) })
	inTime(t, "until it has run for two weeks", func(n *node) {
		n.start(90 * day).sweeps(false).stop() // without its loop, which would write two thousand files
		n.after(sweepsWait - time.Hour).sweeps(false).after(2 * time.Hour).sweeps(true)
	})
}

// TestASimulationMaySetTheTime: its clock has no monotonic reading of its own, so what it skips is time that passed.
func TestASimulationMaySetTheTime(t *testing.T) {
	var skipped atomic.Int64
	start := time.Now()
	now := func() time.Time { return start.Add(time.Duration(skipped.Load())) }
	c := Open(Config{
		Path: filepath.Join(t.TempDir(), "clock.json"), Machine: now, Enrolled: start, Log: slog.New(slog.DiscardHandler),
	})
	servers := []replication.Name{"dir1"}
	c.compare(t.Context(), Others{
		Offices: func() []replication.Name { return nil },
		Ask: func(context.Context, replication.Name) (time.Time, error) {
			defer skipped.Add(int64(day))
			return now(), nil
		},
	}, servers)
	if err := c.Vouch(start); err != nil || !c.Now().Equal(now()) {
		t.Errorf("goes by %s: %v", c.Status().Source, err)
	}
}

func TestTheProvincesTimeIsExactForADay(t *testing.T) {
	inTime(t, "three minutes ahead", func(n *node) {
		n.asked.Store(0)
		n.reaches(offs{"dir1": 0, "dir2": 0, "dir3": 0}).start(3*time.Minute).after(time.Hour).goesBy(Machine, 3*time.Minute)
		if asked := n.asked.Swap(0); asked > 3*(7+1) {
			n.t.Errorf("asked %d times in an hour", asked)
		}
		if now, exact := n.set(time.Minute).Exact(); !exact || !now.Equal(time.Now()) {
			n.t.Errorf("%s, %t", now, exact)
		}
		n.stop()
		if _, exact := n.after(toldLife).Exact(); exact {
			n.t.Error("exact for ever")
		}
	})
}
