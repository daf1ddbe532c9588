package filing

import "motcua/node/peer"

// Prepare enters the questions that m answers.
//
// Deprecated: use [Topics].
func (m *Mover) Prepare(topics peer.Topics) { m.addTopics(topics, m.Premises) }

// Prepare enters the questions that g answers.
//
// Deprecated: use [Topics].
func (g *Guests) Prepare(topics peer.Topics) { g.addTopics(topics, g.Premises) }
