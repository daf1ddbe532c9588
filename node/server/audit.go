package server

import (
	"net/http"

	"motcua/node/records/selfaudit"
)

// AuditReport is the outcome of an office's self-audit.
type AuditReport = selfaudit.Report

// AuditSummary is an [AuditReport] in one line.
type AuditSummary = selfaudit.Summary

// adminAudit runs a whole audit.
func (n *Server) adminAudit(w http.ResponseWriter, r *http.Request) {
	n.awaitPages(r.Context()) // features declare checks too
	report, err := n.office.SelfAudit().Whole(r.Context())
	answer(w, report, err)
}
