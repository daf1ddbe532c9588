package outage

import (
	"context"

	"motcua/crypto/job"
	"motcua/node/form"
)

// Fault names the part of a declaration or order that is wrong.
//
// Deprecated: Look for [form.Problems], which it wraps.
type Fault string

func (f Fault) Error() string { return "outage: " + string(f) + " is missing or out of bounds" }
func (f Fault) Unwrap() error { return form.Wrong(string(f), "outage.fault."+string(f)) }

// Run runs [Clocks.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (k *Clocks) Run(ctx context.Context) { job.Run(ctx, k.Log, k.Jobs()...) }
