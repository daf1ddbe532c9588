package server

import (
	"context"
	"sync"
	"time"

	"motcua/node/store"
	"motcua/replication/job"
)

// A machine that is resumed from a snapshot with its memory passes no check at a start. Its signs are a clock that
// jumps and a connection that breaks. Both are mostly harmless, so they only make the node ask its backup target.
const (
	clockTick = 5 * time.Second
	clockJump = 10 * time.Second // between two readings, forwards or backwards
	jumpWait  = 3 * time.Second  // for which updates await the target's answer after a jump
)

// writeGate holds updates back while the node may be an old copy, and refuses them once it has to stop.
type writeGate struct {
	machine func() time.Time
	jumped  job.Signal

	mu      sync.Mutex
	onJump  func()          // nil while the clock is not watched
	seen    time.Time       // the last reading of the clock
	held    context.Context // updates wait for its end; nil for none
	release func()          // ends the hold of the last jump
	closed  bool
}

// unheld marks the context of the updates that the others wait for.
type unheld struct{}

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
		case held == nil, held.Err() != nil, ctx.Value(unheld{}) != nil:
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

// watchForResume asks the backup target at each sign of a snapshot, until ctx ends.
func (n *Server) watchForResume(ctx context.Context) {
	if n.cfg.Program == "" || n.primary.AwaitLease(ctx) != nil {
		return
	}

	// Later work counts as another run's, so that no replay takes it for that of the original.
	countApart := func() { store.CountWork(n.store, n.backup.Worked) }
	var clock sync.WaitGroup
	defer clock.Wait()
	clock.Go(func() { n.gate.watchClock(ctx, countApart) })

	asking := context.WithValue(ctx, unheld{}, true)
	for {
		doubt := func() {}
		select {
		case <-ctx.Done():
			return
		case <-n.gate.jumped.Sent():
			doubt = sync.OnceFunc(func() { n.doubtNumbers(asking, n.office, n.backup) })
		case <-n.claim.Changed():
		}

		n.gate.mu.Lock()
		release := n.gate.release
		n.gate.mu.Unlock()

		late := time.AfterFunc(jumpWait-time.Second, doubt)
		if err := n.backup.Compare(asking); err != nil {
			n.log.Debug("the backup is not compared", "err", err)
			doubt()
		}
		late.Stop()
		if release != nil {
			release()
		}
	}
}
