package server

import (
	"context"
	"sync"
	"time"

	"motcua/crypto/job"
	"motcua/node/store"
	"motcua/replication/seat"
)

// A machine that is resumed from a snapshot with its memory passes no check at a start. Its signs are a clock that
// jumps and a connection that breaks. Both are mostly harmless, so they only make the node ask its backup target.
const (
	clockTick = 5 * time.Second
	clockJump = 10 * time.Second // between two readings, forwards or backwards
	jumpWait  = 3 * time.Second  // for which updates await the target's answer after a jump
	// restartRest follows a backup that was found ahead. Without it, a replay that fails would restart the node for
	// ever, and so would two copies that reach no arbiter.
	restartRest = time.Hour
)

// writeGate holds updates back while the node may be an old copy, and refuses them once it has to stop.
type writeGate struct {
	machine func() time.Time
	jumped  job.Signal
	restart job.Signal

	mu        sync.Mutex
	onJump    func()          // nil while the clock is not watched
	seen      time.Time       // the last reading of the clock
	held      context.Context // updates wait for its end; nil for none
	release   func()          // ends the hold of the last jump
	closed    bool
	lastAhead time.Time
}

// pass is a part of the store's fence.
func (g *writeGate) pass(ctx context.Context) error {
	for {
		g.readClock()
		g.mu.Lock()
		held, closed := g.held, g.closed
		g.mu.Unlock()

		switch {
		case closed:
			return store.ErrFenced
		case held == nil || held.Err() != nil:
			return nil
		}

		select {
		case <-held.Done():
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// readClock holds updates back if the clock has jumped.
func (g *writeGate) readClock() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.onJump == nil {
		return
	}

	now := g.machine().Round(0) // the monotonic clock may have stood still
	if now.Sub(g.seen).Abs() > clockJump {
		g.held, g.release = context.WithTimeout(context.Background(), jumpWait)
		g.onJump()
		g.jumped.Send()
	}
	g.seen = now
}

// watchClock reads the clock until ctx ends, so that an idle time is no jump.
func (g *writeGate) watchClock(ctx context.Context, onJump func()) {
	g.setOnJump(onJump)
	defer g.setOnJump(nil)

	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(clockTick):
			g.readClock()
		}
	}
}

func (g *writeGate) setOnJump(f func()) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.onJump = f
	g.seen = g.machine().Round(0)
}

func (g *writeGate) close() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.closed = true
}

// stopIfBehind is the streamer's Restart. Updates wait while the arbiters look for a second machine.
func (g *writeGate) stopIfBehind(ctx context.Context, claim *seat.Claim, prepare func() bool) bool {
	held, release := context.WithCancel(context.Background())
	defer release()

	g.mu.Lock()
	defer g.mu.Unlock()
	if g.closed || time.Since(g.lastAhead) < restartRest {
		return g.closed
	}
	g.held = held

	g.mu.Unlock()
	claim.Renew(ctx, seatWait)
	g.mu.Lock()
	if g.closed || ctx.Err() != nil {
		return g.closed
	}

	// The fence is also asked before an update's answer. So work that prepare does not see is never acknowledged.
	g.lastAhead = time.Now()
	g.closed = prepare()
	if g.closed {
		g.restart.Send()
	}
	return g.closed
}

// canRestart tells whether anything starts this node again.
func (n *folder) canRestart() bool { return n.cfg.Program != "" }

// watchForResume asks the backup target at each sign of a snapshot, until ctx ends.
func (n *Server) watchForResume(ctx context.Context) {
	if !n.canRestart() || n.primary.AwaitLease(ctx) != nil {
		return
	}

	// Later work counts as another run's, so that no replay takes it for that of the original.
	countApart := func() { store.CountWork(n.store, n.backup.Worked) }
	var clock sync.WaitGroup
	defer clock.Wait()
	clock.Go(func() { n.gate.watchClock(ctx, countApart) })

	for {
		select {
		case <-ctx.Done():
			return
		case <-n.gate.jumped.Sent():
		case <-n.claim.Changed():
		}

		n.gate.mu.Lock()
		release := n.gate.release
		n.gate.mu.Unlock()

		if err := n.backup.Compare(ctx); err != nil {
			n.log.Debug("the backup is not compared", "err", err)
		}
		if release != nil {
			release()
		}
	}
}
