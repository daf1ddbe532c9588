package regain

import (
	"context"

	"motcua/crypto/job"
)

// Run runs [Mender.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (m *Mender) Run(ctx context.Context) { job.Run(ctx, m.Log, m.Jobs()...) }

// Run runs [Regainer.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (rg *Regainer) Run(ctx context.Context) { job.Run(ctx, rg.Log, rg.Jobs()...) }

// Prepare finishes a Regainer that was written as a literal.
//
// Deprecated: use [NewRegainer].
func (rg *Regainer) Prepare() {
	if rg.round.first == nil {
		rg.round = newRound(rg.Offices != nil)
	}
}

// Prepare is [Mender.WatchFiles].
//
// Deprecated: use WatchFiles.
func (m *Mender) Prepare() { m.WatchFiles() }
