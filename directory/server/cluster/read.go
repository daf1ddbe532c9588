package cluster

import (
	"context"

	"motcua/directory/state"
)

// Read calls f with tables that are as fresh as asked; index is where they stand in the log. The error has the code
// NoLeader when the wait for freshness ended with ctx.
func (c *Cluster) Read(ctx context.Context, f Freshness, read func(r state.Reader, index uint64) error) error {
	index := f.index
	if f.level == leader || f.level == linearizable {
		r, err := c.forwarder.ask(ctx, "read", ask{Read: f.level})
		if err != nil {
			return err
		}
		index = r.Index
	}
	if err := c.wait(ctx, index); err != nil {
		return err
	}
	return c.local(read)
}
