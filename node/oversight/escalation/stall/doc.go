// Package stall holds the rules of escalation: when work has stalled, and who is told. It is pure.
//
// Every wait of a dossier has a deadline. After it, the case is escalated step by step. The annex "raising" gives the
// working hours between the steps:
//
//	due ── officer ── 4 h ── head ── 8 h ── office above
//
// When one office waits for another, both watch the deadline, because the silent one may have no working node. The
// office above still sees one case: see [Merge]. Nothing is escalated while the dossier waits for the applicant.
package stall
