package reuse

import (
	"context"

	"motcua/crypto/job"
)

// Run runs [Pointers.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (p *Pointers) Run(ctx context.Context) { job.Run(ctx, p.Log, p.Jobs()...) }
