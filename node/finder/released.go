package finder

import (
	"context"

	"motcua/crypto/job"
)

// Run runs [Misses.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (m *Misses) Run(ctx context.Context) { job.Run(ctx, m.Log, m.Jobs()...) }
