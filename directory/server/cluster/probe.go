package cluster

import (
	"context"
	"time"

	"motcua/directory"
	"motcua/directory/state"
)

// Probe returns nil once this server has shown that it works: Raft answers, and the tables hold what is committed. It
// waits while one of them hangs. It needs no other server. A server that catches up passes as long as it moves.
func (c *Cluster) Probe(ctx context.Context) error {
	progress := func() uint64 {
		applied, _ := c.Applied()
		return applied + c.places.written.Load()
	}
	before, done := progress(), make(chan error, 1)
	go func() { done <- c.settled(ctx) }()
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	for {
		select {
		case err := <-done:
			return err
		case <-ctx.Done():
			return ctx.Err()
		case <-tick.C:
		}
		err := c.local(func(state.Reader, uint64) error { return nil })
		if replacing := directory.CodeOf(err) == directory.NoLeader; replacing || progress() != before {
			return nil
		}
	}
}

// settled waits for Raft's main loop, and then for the tables.
func (c *Cluster) settled(ctx context.Context) error {
	_ = c.raft.VerifyLeader().Error() // "not the leader" is an answer too
	index, err := c.lastCommand(c.raft.CommitIndex())
	if err != nil {
		return c.Err() // a snapshot has just replaced the log
	}
	return c.wait(ctx, index)
}
