package follow

import (
	"context"

	"motcua/crypto/job"
	"motcua/directory"
)

// Run runs [Follower.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (f *Follower) Run(ctx context.Context, peers Gossip) { job.Run(ctx, f.cfg.Log, f.Jobs(peers)...) }

// KeepPlace runs [Follower.PlaceJob] until ctx ends.
//
// Deprecated: give the job to a [job.Runner], which also tells how it is.
func (f *Follower) KeepPlace(ctx context.Context, office directory.OfficeCode, addr, portal string) {
	job.Run(ctx, f.cfg.Log, f.PlaceJob(office, addr, portal))
}
