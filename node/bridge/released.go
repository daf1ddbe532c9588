package bridge

import (
	"context"

	"motcua/crypto/job"
)

// Prepare enters the branch's questions and messages into its [Line].
//
// Deprecated: make the Line with [Topics] and [Readers].
func (br *Branch) Prepare() {
	addBranchTopics(br.Questions, br)
	addBranchReaders(br.Messages, br)
}

// Prepare enters the mirrors' messages into their [Line].
//
// Deprecated: make the Line with [Readers].
func (ms *Mirrors) Prepare() { ms.Messages[topicMirror] = fromBridge(ms, ms.take) }

// Run runs [Bridge.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (b *Bridge) Run(ctx context.Context) { job.Run(ctx, b.Log, b.Jobs()...) }

// Run tells the bridge when something has happened, until ctx ends.
//
// Deprecated: give [Branch.Jobs] to a [job.Runner], which also tells how they are.
func (br *Branch) Run(ctx context.Context) { job.Run(ctx, br.Log, br.Jobs()...) }

// Prepare enters the bridge's questions and messages into its [Line].
//
// Deprecated: make the Line with [Topics] and [Readers].
func (b *Bridge) Prepare() {
	addBridgeTopics(b.Questions, b)
	addBridgeReaders(b.Messages, b)
}
