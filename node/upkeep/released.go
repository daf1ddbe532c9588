package upkeep

import (
	"context"
	"sync"

	"motcua/crypto/job"
)

// Run runs [Keeper.Jobs] and the store's patrol until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (k *Keeper) Run(ctx context.Context) {
	var patrol sync.WaitGroup
	defer patrol.Wait()
	patrol.Go(func() { k.care.Patrol(ctx) })
	job.Run(ctx, k.cfg.Log, k.Jobs()...)
}
