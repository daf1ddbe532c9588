package ledger

import (
	"context"

	"motcua/crypto/job"
)

// RenewRows runs [Ledger.Jobs] until they are done or ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (l *Ledger) RenewRows(ctx context.Context) { job.Run(ctx, l.Log, l.Jobs()...) }

// Run runs [Watches.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (ws *Watches) Run(ctx context.Context) { job.Run(ctx, ws.here.Log, ws.Jobs()...) }
