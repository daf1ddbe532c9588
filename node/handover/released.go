package handover

import (
	"context"

	"motcua/crypto/job"
)

// Run runs [Giver.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (g *Giver) Run(ctx context.Context) { job.Run(ctx, g.Log, g.Jobs()...) }

// Prepare does nothing.
//
// Deprecated: the value is ready once its fields are set.
func (*Giver) Prepare() {}
