package ledger

import (
	"context"
	"errors"

	"motcua/crypto/digest"
	"motcua/crypto/job"
	"motcua/crypto/record"
	"motcua/directory"
	"motcua/node/content"
	"motcua/node/dossier"
	"motcua/node/internal/casework/party"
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

// RootRow is the row of a root chain, this office's or a copy.
//
// Deprecated: [Ledger.Relist] makes it, and stores it.
func (l *Ledger) RootRow(s dossier.State, pl dossier.Plan) store.Row {
	row, _ := l.Listing(s, pl, nil)
	return row
}

// Listing is the row and the track of a root chain that is about to be stored with the brought chains.
//
// Deprecated: use [Ledger.Lists].
func (l *Ledger) Listing(s dossier.State, pl dossier.Plan, brought [][]dossier.Signed) (store.Row, directory.Track) {
	d := l.treeBefore(s, pl, brought)
	row := l.rootRow(s, pl, d.Summary().WithoutBooks())
	row.Figure = l.measure(&d, nil)
	return row, l.trackOf(s, d.Summary())
}

// WithBooks adds to the summary of a root chain what this office's books of certification say.
//
// Deprecated: [Tree.Summary] has that.
func (l *Ledger) WithBooks(s *dossier.State, summary status.Summary) status.Summary {
	return summary.WithBooks(l.treeBefore(*s, dossier.Plan{}, nil).books.State, string(l.Code))
}

// PutSubmission puts a submission on the desk.
//
// Deprecated: store the record, and call [Ledger.Relist].
func PutSubmission(t *store.Tx, r record.Record, row store.Row) error {
	if err := markSharedCode(t, &row); err != nil {
		return err
	}
	return errors.Join(t.PutSubmission(r), t.Rows().Put(row))
}

// ListRoot puts a root chain into the lists.
//
// Deprecated: use [Ledger.PutCopy] and [Ledger.Relist].
func ListRoot(t *store.Tx, chain []dossier.Signed, row store.Row) error {
	if err := followMessages(t, chain); err != nil || row.Kind != store.RowSubmission {
		return errors.Join(err, t.Rows().Put(row))
	}
	b, err := dossier.BodyOf[dossier.Submitted](chain[0].Event)
	if err != nil {
		return err
	}
	return PutSubmission(t, b.Submission, row)
}

// FollowCorrections gives the rows of a dossier the person that its stored chain names. Parts in work get news of a
// correction that is not among the first known ones.
//
// Deprecated: use [Ledger.Relist] and [Announce].
func FollowCorrections(t *store.Tx, chain digest.Digest, known int) error {
	_, s, err := ReadChain(t, chain)
	if err != nil || len(s.Corrections) == 0 {
		return err
	}
	root, err := t.Rows().Get(chain)
	if err != nil {
		return UnlessNotFound(err)
	}

	parts, err := RequestsUnder(t, root)
	for _, r := range parts {
		err = errors.Join(err, t.Rows().Put(withPersons(r, &s)))
		if r.Bucket != "" && len(s.Corrections) > known {
			err = errors.Join(err, Announce(t, r.Chain, NewsRectified))
		}
	}
	return errors.Join(err, t.Rows().Put(withPersons(root, &s)))
}

// putReleased stores [Change.Rows].
func putReleased(t *store.Tx, rows []store.Row) (err error) {
	for _, row := range rows {
		err = errors.Join(err, t.Rows().Put(row))
	}
	return err
}

// RowAbout lists the persons whom a row's dossier is about, without identity numbers.
//
// Deprecated: nothing here calls it.
func RowAbout(r store.Row) []party.Person { return party.OfRow(r).Persons }
