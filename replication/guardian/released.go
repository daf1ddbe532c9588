package guardian

import (
	"context"

	"motcua/crypto/job"
	"motcua/crypto/record"
)

// Exchange takes a key that somebody else has, if it holds and is newer, and returns the one in force.
//
// Deprecated: Use [KeyFile.TakeFromPeer], which tells when the key cannot be saved.
func (f *KeyFile) Exchange(theirs *record.Record) *record.Record {
	_ = f.TakeFromPeer(theirs)
	return f.Record()
}

// Run runs [Guardian.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (g *Guardian) Run(ctx context.Context) { job.Run(ctx, g.log, g.Jobs()...) }
