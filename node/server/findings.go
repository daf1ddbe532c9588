package server

import (
	"context"

	"motcua/directory/health"
	"motcua/node/base/atom"
)

const maxFindings = 1 << 20 // bytes

// Findings are the troubles of this node and its machine, for its pages. The program that runs the node judges them,
// and posts them to the admin socket. Judged is false until then. The caller must not change the list.
func (n *Server) Findings() (all []health.Finding, judged bool) {
	if last := atom.Load(&n.findings); last != nil {
		return *last, true
	}
	return nil, false
}

func (n *Server) keepFindings(_ context.Context, all []health.Finding) (struct{}, error) {
	atom.Store(&n.findings, &all)
	return struct{}{}, nil
}
