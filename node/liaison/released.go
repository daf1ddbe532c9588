package liaison

import (
	"context"

	"motcua/crypto/job"
)

// Run runs [Liaison.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (l *Liaison) Run(ctx context.Context) { job.Run(ctx, l.Log, l.Jobs()...) }
