package cluster

import (
	"context"
	"sync"
	"time"

	"motcua/directory/state"
)

// The bounds of a leader's clock.
const (
	// clockStep is how far the time in the log may move at once on the word of one clock.
	clockStep = 10 * time.Minute
	// clockSkew is how far the clocks of two servers that agree may be apart.
	clockSkew = 5 * time.Minute
	// clockTrust is for how long clocks that agreed are not compared again.
	clockTrust = time.Minute
	clockTime  = 3 * time.Second // to compare them
)

// entryTime is the leader's time for a new entry, in Unix milliseconds. The time in the log moves by small steps on
// the leader's word. A larger step, after a long silence as with a clock that is wrong, needs a majority of clocks: it
// cannot be undone, and what hangs on it is when keys were revoked and until when tokens are good. Without it the
// error is errNotLeader.
func (ld *leadership) entryTime(ctx context.Context) (int64, error) {
	now := ld.cfg.Now()
	last, err := ld.lastTime()
	if err != nil {
		return 0, err
	}
	if step := now.Sub(time.UnixMilli(last)); step.Abs() <= clockStep {
		return now.UnixMilli(), nil
	}
	if trusted := ld.clockGood.Load(); trusted != nil && now.Sub(*trusted).Abs() <= clockTrust {
		return now.UnixMilli(), nil
	}
	agree, differ := ld.compareClocks(ctx)
	switch {
	case 2*agree > len(ld.roster.electors()):
		ld.clockGood.Store(&now)
		return now.UnixMilli(), nil
	case 2*differ > len(ld.roster.electors()):
		ld.log.Error("this server's clock differs from the others', so it cannot lead: correct the clock")
		ld.raft.LeadershipTransfer() // to another; should it fail, this server is asked again
	}
	return 0, errNotLeader
}

// lastTime is the time in the log, as far as the tables have come.
func (ld *leadership) lastTime() (last int64, err error) {
	err = ld.local(func(r state.Reader, _ uint64) (err error) {
		last, err = state.Time(r)
		return err
	})
	return last, err
}

// compareClocks counts the members, this one included, whose clocks agree with this server's, and those that do not.
func (ld *leadership) compareClocks(ctx context.Context) (agree, differ int) {
	ctx, cancel := context.WithTimeout(ctx, clockTime)
	defer cancel()
	var mu sync.Mutex
	var all sync.WaitGroup
	agree = 1
	members := ld.roster.electors()
	for _, m := range members {
		if m.Name == ld.cfg.Self {
			continue
		}
		all.Go(func() {
			asked := ld.cfg.Now()
			var r reply
			if ld.call(ctx, m.Name, askProtocol, ask{Read: clock}, &r, maxReply) != nil {
				return
			}
			mu.Lock()
			defer mu.Unlock()
			if clocksAgree(time.UnixMilli(r.Clock), asked, ld.cfg.Now()) {
				agree++
			} else {
				differ++
			}
			if n := len(members); 2*agree > n || 2*differ > n {
				cancel()
			}
		})
	}
	all.Wait()
	return agree, differ
}

// clocksAgree tells whether another server's time fits this one's. It was read between the question and the answer,
// which are far apart if this machine has slept in between.
func clocksAgree(told, asked, answered time.Time) bool {
	return !told.Before(asked.Add(-clockSkew)) && !told.After(answered.Add(clockSkew))
}
