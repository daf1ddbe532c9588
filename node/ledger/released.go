package ledger

import (
	"context"

	"motcua/crypto/digest"
	"motcua/crypto/job"
	"motcua/node/content"
	"motcua/node/dossier"
	"motcua/node/internal/casework/status"
	"motcua/node/store"
)

// RenewRows runs [Ledger.Jobs] until they are done or ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (l *Ledger) RenewRows(ctx context.Context) { job.Run(ctx, l.Log, l.Jobs()...) }

// Run runs [Watches.Jobs] until ctx ends.
//
// Deprecated: give the jobs to a [job.Runner], which also tells how they are.
func (ws *Watches) Run(ctx context.Context) { job.Run(ctx, ws.here.Log, ws.Jobs()...) }

// SentFor is [LastSent] without its error.
//
// Deprecated: it takes a parcel whose state cannot be read for one that was never sent. Use LastSent.
func SentFor(t *store.Tx, k content.Kind, key digest.Digest) (store.Outgoing, bool) {
	out, sent, _ := LastSent(t, k, key)
	return out, sent
}

// DueNow is the date that counts now, in Unix seconds: the last day for a reply while the applicant is asked for one.
func DueNow(s dossier.State) int64 { return status.Due(&s) }

// RowGoesOn is [dossier.State.GoesOn] of a row.
func RowGoesOn(r store.Row) string { return RowSummary(&r).Next.Note }
