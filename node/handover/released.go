package handover

import (
	"context"

	"motcua/crypto/digest"
	"motcua/crypto/job"
	"motcua/node/store"
)

// Run runs [Giver.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (g *Giver) Run(ctx context.Context) { job.Run(ctx, g.Log, g.Jobs()...) }

// Prepare does nothing.
//
// Deprecated: the value is ready once its fields are set.
func (*Giver) Prepare() {}

// NoteKeeper notes on the row of a chain that was handed over which office has it.
//
// Deprecated: use [RelistKept].
func NoteKeeper(t *store.Tx, chain digest.Digest, office string) error {
	return noteKeeper(t, chain, office, t.Rows().Put)
}
