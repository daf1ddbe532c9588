package server

import (
	"errors"
	"slices"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/replication/transport"
)

// Revoked tells whether this machine's key is revoked: by the edition at hand, or by what a server of the directory
// answers. A machine that is turned away gets no edition that would say so.
func (n *Server) Revoked() bool {
	me, err := n.replica.Identify(machinekey.TLSID(n.ring.Now().Public().TLS))
	return err == nil && !me.Revoked.IsZero() || slices.ContainsFunc(n.link.TurnedAway(), n.replica.IsMember)
}

// Reach tells how many peers answer at present and how many the directory names, this node left out of both.
func (n *Server) Reach() (up, known int) {
	known = len(n.replica.Nodes()) + len(n.replica.Members())
	if _, enrolled := n.replica.Node(n.enrolment.Office); enrolled {
		known--
	}
	if len(n.link.Connected()) == 0 {
		return 0, known
	}
	return n.gossip.Count(), known
}

// DirectoryInReach tells whether a server of the directory answers at present. It goes by the open connections,
// because gossip takes minutes to notice an outage.
func (n *Server) DirectoryInReach() bool { return n.link.ConnectedToAny(n.replica.IsMember) }

// isOutage tells whether an error only says that this node is offline.
func (n *Server) isOutage(err error) bool {
	unanswered := errors.Is(err, transport.ErrUnreachable) || directory.CodeOf(err) == directory.NoLeader
	return unanswered && !n.DirectoryInReach()
}
