package drill

import (
	"context"

	"motcua/crypto/job"
)

// Run runs [Driller.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (d *Driller) Run(ctx context.Context) { job.Run(ctx, d.Log, d.Jobs()...) }
