package credit

import (
	"context"

	"motcua/crypto/job"
)

// Run runs [Credits.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (cs *Credits) Run(ctx context.Context) { job.Run(ctx, cs.Log, cs.Jobs()...) }

// Prepare does nothing.
//
// Deprecated: the value is ready once its fields are set.
func (*Credits) Prepare() {}
