//go:build e2e

package cluster_test

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"
)

func TestALeaderWhoseDiskHangsIsReplaced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onBadDisks(t)
		l := p.leader()
		stop := p.writing(p.other(l))
		time.Sleep(time.Second)
		p.files[l].slow.Store(int64(20 * time.Second))
		time.Sleep(5*time.Second + failover)
		start := time.Now()
		p.propose(p.other(l), field(1))
		if took := time.Since(start); took > time.Second {
			t.Errorf("ten seconds after the disk began to hang, a change takes %v", took)
		}
		if now := p.leader(); now == l && p.up[p.other(l)].Status().Leader == l {
			t.Error("it still leads")
		}
		p.files[l].slow.Store(0)
		time.Sleep(25 * time.Second)
		p.holds(stop())
	})
}

// TestAStepOfTheClock: a day forward or back, on any server, loses nothing and moves the time by no more than its own
// way.
func TestAStepOfTheClock(t *testing.T) {
	for _, step := range []time.Duration{24 * time.Hour, -24 * time.Hour} {
		for _, who := range []string{"leader", "follower", "all"} {
			t.Run(fmt.Sprint(who, " ", step), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) { stepClock(t, who, step) })
			})
		}
	}
}

func stepClock(t *testing.T, who string, step time.Duration) {
	p := newProvince(t, 3)
	p.startAll()
	p.found()
	l := p.leader()
	through := p.other(l)
	stop := p.writing(through)
	time.Sleep(time.Second)
	for name := range p.up {
		if who == "all" || (name == l) == (who == "leader") && (who == "leader" || name == through) {
			p.ahead.Store(name, step)
		}
	}
	time.Sleep(4 * time.Second)
	off := p.late(through)
	switch {
	case who == "all" && step > 0 && off > time.Minute-step:
		t.Errorf("all clocks went a day forward, and the time is off by %v from the old", off)
	case who != "all" && off.Abs() > time.Minute:
		t.Errorf("one clock has moved the time by %v", off)
	}
	p.holds(stop())
}
