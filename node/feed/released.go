package feed

import (
	"context"

	"motcua/crypto/job"
)

// Run runs [Feed.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (f *Feed) Run(ctx context.Context) { job.Run(ctx, f.Log, f.Jobs()...) }

// Run runs [Webhooks.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (ws *Webhooks) Run(ctx context.Context) { job.Run(ctx, ws.Feed.Log, ws.Jobs()...) }

// Prepare does nothing.
//
// Deprecated: the value is ready once its fields are set.
func (*Webhooks) Prepare() {}

// Prepare finishes a Feed that was written as a literal.
//
// Deprecated: use [New].
func (f *Feed) Prepare() {
	if f.stopped == nil {
		f.stopped = make(chan struct{})
	}
}
