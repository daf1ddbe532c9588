package update

import (
	"context"
	"sync"

	"motcua/crypto/job"
)

// Run runs [Taker.Jobs], and returns as [Taker.AwaitRestart] does.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (t *Taker) Run(ctx context.Context) error {
	var work sync.WaitGroup
	defer work.Wait()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	work.Go(func() { job.Run(ctx, t.cfg.Log, t.Jobs()...) })
	return t.AwaitRestart(ctx)
}
