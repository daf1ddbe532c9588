package persons

import (
	"context"

	"motcua/crypto/job"
)

// Run runs [Links.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (lk *Links) Run(ctx context.Context) { job.Run(ctx, lk.Log, lk.Jobs()...) }

// Prepare does nothing.
//
// Deprecated: the value is ready once its fields are set.
func (*Links) Prepare() {}
