package guardian

import (
	"context"

	"motcua/crypto/job"
)

// Run runs [Streamer.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (s *Streamer) Run(ctx context.Context) { job.Run(ctx, s.log, s.Jobs()...) }
