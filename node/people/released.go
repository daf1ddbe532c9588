package people

import (
	"context"

	"motcua/crypto/job"
)

// Run looks up again the accounts of citizens who are signed in here, until ctx ends.
//
// Deprecated: give [Accounts.Jobs] to a [job.Runner], which also tells how they are.
func (ac *Accounts) Run(ctx context.Context) { job.Run(ctx, ac.Log, ac.citizensJob()) }

// Prepare does nothing.
//
// Deprecated: the value is ready once its fields are set.
func (*Accounts) Prepare() {}
