package server

import "net/http"

// adminAudit runs a whole audit.
func (n *Server) adminAudit(w http.ResponseWriter, r *http.Request) {
	n.awaitPages(r.Context()) // features declare checks too
	report, err := n.office.SelfAudit().Whole(r.Context())
	answer(w, report, err)
}
