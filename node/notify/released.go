package notify

import (
	"context"

	"motcua/crypto/job"
	"motcua/node/notice"
)

// Run sends what waits for a channel until ctx ends.
//
// Deprecated: give [Notifier.Jobs] to a [job.Runner], which also tells how they are.
func (nt *Notifier) Run(ctx context.Context, c notice.Channel) { job.Run(ctx, nt.Log, nt.jobsOf(c)...) }

// Prepare does nothing.
//
// Deprecated: the value is ready once its fields are set.
func (*Notifier) Prepare() {}
