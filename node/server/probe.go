package server

import (
	"context"
	"net/http"
)

// Probe returns nil once the node has shown that it works. It waits while the store hangs.
func (n *Server) Probe(ctx context.Context) error { return n.store.Probe(ctx) }

func (n *Server) adminProbe(w http.ResponseWriter, r *http.Request) {
	answer(w, struct{}{}, n.Probe(r.Context()))
}

// canWork tells a load balancer whether to send people here. An office works offline and without a backup, and its
// staff can still read on a full disk.
func (n *Server) canWork(ctx context.Context) bool {
	inCharge := !n.ReadOnly() && !n.Paused()
	return inCharge && n.replica.Number() > 0 && n.Probe(ctx) == nil
}
