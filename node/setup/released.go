package setup

import (
	"context"

	"motcua/crypto/job"
)

// Run runs [Setup.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (s *Setup) Run(ctx context.Context) { job.Run(ctx, s.Log, s.Jobs()...) }
