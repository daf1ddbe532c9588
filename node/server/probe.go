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
