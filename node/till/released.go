package till

import (
	"context"

	"motcua/crypto/job"
)

// Run runs [Reporter.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (rp *Reporter) Run(ctx context.Context) { job.Run(ctx, rp.Log, rp.Jobs()...) }

// Prepare finishes a Till that was written as a literal.
//
// Deprecated: use [New].
func (tl *Till) Prepare() {
	if tl.turn == nil {
		tl.turn, tl.signing = make(chan struct{}, 1), make(chan struct{}, 1)
	}
}
