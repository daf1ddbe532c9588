package query

import (
	"context"
	"errors"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/replication"
)

// Receipt is the confirmation of a submission, for its applicant.
type Receipt struct {
	// Dossier is as it was handed in, but for Code, Status, Reason, Due and Explanation, which are those of today.
	Dossier
	Delivered bool          // the office in charge has it
	Digest    digest.Digest // of the signed submission
}

// Receipt is the confirmation of a submission handed in at this portal, for its applicant.
func (pt *Portal) Receipt(ctx context.Context, c env.Citizen, code string) (v Receipt, err error) {
	row, err := pt.OwnRow("receipt", c, code)
	if err != nil {
		return v, err
	}
	if err := pt.Looks.RecordApplicant(ctx, row.Chain, c); err != nil {
		return v, err
	}
	var sub signed.Record
	var reason string
	err = pt.Store.View(func(t *store.Tx) (err error) {
		if sub, err = t.Submission(row.Chain); err != nil {
			return err
		}
		chain, s, err := ledger.ReadChain(t, row.Chain)
		if err == nil && len(chain) > 0 {
			reason, v.Delivered = s.Reason, true
			return nil
		}
		out, sent, errSent := ledger.LastSent(t, message.KindSubmission, row.Chain)
		v.Delivered = !sent || out.Outcome == replication.Delivered
		return errors.Join(ledger.UnlessGone(err), errSent)
	})
	if err != nil {
		return v, env.AsNotFound("receipt", err)
	}
	s, err := dossier.ReadSubmission(sub)
	if err != nil {
		return v, err
	}
	v.Dossier = pt.Sheets.View(overview.OfSubmission(row.Chain, s))
	v.Code, v.Status, v.Reason, v.Digest = row.Code, dossier.Status(row.Status), reason, sub.ID()
	if row.Due > 0 {
		v.Due = overview.Seconds(row.Due)
		if days, err := pt.Days(); err == nil {
			v.Explanation = days.Explain(env.Millis(row.Accepted), v.Procedure.Limit, v.Due.Time())
		}
	}
	return v, nil
}
