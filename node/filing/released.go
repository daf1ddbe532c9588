package filing

import (
	"context"

	"motcua/crypto/job"
	"motcua/node/peer"
)

// Prepare enters the questions that m answers.
//
// Deprecated: use [Topics].
func (m *Mover) Prepare(topics peer.Topics) { m.addTopics(topics, m.Premises) }

// Prepare enters the questions that g answers.
//
// Deprecated: use [Topics].
func (g *Guests) Prepare(topics peer.Topics) { g.addTopics(topics, g.Premises) }

// Run runs [Pointers.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (p *Pointers) Run(ctx context.Context) { job.Run(ctx, p.Log, p.Jobs()...) }

// Prepare enters the questions that p answers.
//
// Deprecated: use [Topics].
func (p *Pointers) Prepare(topics peer.Topics) { p.addTopics(topics, p.Premises) }
