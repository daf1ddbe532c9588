package till

import (
	"context"

	"motcua/crypto/job"
)

// Run runs [Reporter.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (rp *Reporter) Run(ctx context.Context) { job.Run(ctx, rp.Log, rp.Jobs()...) }
