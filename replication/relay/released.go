package relay

import (
	"context"

	"motcua/crypto/job"
)

// Run runs [Client.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (c *Client) Run(ctx context.Context) { job.Run(ctx, c.cfg.Log, c.Jobs()...) }

// Run calls [Relay.Start], and runs the jobs until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (r *Relay) Run(ctx context.Context) error {
	jobs, err := r.Start(ctx)
	job.Run(ctx, r.log, jobs...)
	return err
}
