package https

import (
	"context"

	"motcua/crypto/job"
)

// Run runs [Keeper.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (k *Keeper) Run(ctx context.Context) { job.Run(ctx, k.cfg.Log, k.Jobs()...) }
