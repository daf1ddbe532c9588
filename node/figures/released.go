package figures

import (
	"context"

	"motcua/crypto/job"
)

// Run runs [Counter.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (ct *Counter) Run(ctx context.Context) { job.Run(ctx, ct.Log, ct.Jobs()...) }
