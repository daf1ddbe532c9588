package result

import (
	"context"

	"motcua/crypto/job"
)

// Prepare does nothing.
//
// Deprecated: a Checker is ready once its fields are set.
func (*Checker) Prepare() {}

// Run runs [Recalls.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (rc *Recalls) Run(ctx context.Context) { job.Run(ctx, rc.Log, rc.Jobs()...) }
