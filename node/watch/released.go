package watch

import (
	"context"

	"motcua/crypto/job"
)

// Run runs [Watch.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (w *Watch) Run(ctx context.Context) { job.Run(ctx, w.Log, w.Jobs()...) }
