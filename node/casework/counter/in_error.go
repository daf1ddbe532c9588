package counter

import (
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/payment"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// TakenOver is what a visit takes from a dossier that was received in error. Nothing else of that goes along.
type TakenOver struct {
	Chain   digest.Digest
	Payment bool
	Time    bool            // of receipt
	Scans   []digest.Digest // by their blobs
}

// EndInError ends a dossier that was received for the wrong person. A fee that nobody has paid ends with it.
func (r *Reception) EndInError(
	ctx context.Context, actor directory.Account, chain digest.Digest, reason, token string,
) error {
	return r.Batches.Do(ctx, actor, action.EndedInError, chain, token, func(b *ledger.Batch, by dossier.Act) error {
		booked, err := r.Books.HasEntries(chain)
		if err != nil {
			return err
		}
		if booked {
			return changeRefusal(dossier.RuleFixed, "in_error.certified")
		}

		e, err := dossier.EndInError(b.State, b.Plan, by, env.Visible(reason))
		if err != nil {
			return err
		}
		if err := r.Acts.Add(ctx, b, e); err != nil {
			return err
		}

		if bill := b.Plan.Bill(b.State); bill.Received() == 0 && bill.Owed() > 0 {
			return r.clearBill(ctx, actor, b, i18n.VI.T("state.in_error"))
		}
		return nil
	})
}

// InError loads a dossier from which an officer wants to take something over.
func (r *Reception) InError(actor directory.Account, chain digest.Digest) (ledger.Held, error) {
	h, err := r.Ledger.Load(op, chain)
	if err != nil {
		return ledger.Held{}, err
	}
	if err := r.Rights.RequireSight(op, actor, h.State.Procedure, h.State.ProcVersion); err != nil {
		return ledger.Held{}, err
	}
	if why := dossier.MayReceiveAgain(h.State, r.Rights.ActOn(actor, account.Accepting(h.Plan.Procedure))); why != nil {
		return ledger.Held{}, why
	}
	return h, nil
}

// followError names in a filing the dossier in error that it follows, if any.
func (r *Reception) followError(actor directory.Account, f *filing) error {
	if f.After == nil {
		return nil
	}
	if !f.accepts() || f.Done || f.wrong != nil {
		return changeRefusal(dossier.RuleProcedure, "in_error.accept_only")
	}
	h, err := r.InError(actor, f.After.Chain)
	if err != nil {
		return err
	}

	for _, blob := range f.After.Scans {
		if !slices.ContainsFunc(h.State.ValidScans(), func(s dossier.Scan) bool { return s.File.Blob == blob }) {
			return changeRefusal(RulePapers, "in_error.no_scan")
		}
	}

	f.wrong = &ledger.Batch{Held: h}
	f.after = &dossier.After{Chain: h.State.Chain}
	if f.After.Time {
		f.after.Accepted = h.State.AcceptedAt()
	}
	return nil
}

// takeFromError takes the fee of a filing that follows a dossier in error, and what the officer has chosen of that.
func (r *Reception) takeFromError(ctx context.Context, actor directory.Account, f *filing, d *payment.Drawer) error {
	right, wrong := &f.batch, f.wrong
	e, err := dossier.ReceiveAgain(wrong.State, r.Rights.ActOn(actor, account.Accepting(wrong.Plan.Procedure)),
		right.State.Code)
	if err != nil {
		return err
	}
	if err := r.Acts.Add(ctx, wrong, e); err != nil {
		return err
	}

	if before := wrong.State; f.After.Payment && before.Bill.Received() > 0 {
		if err := r.clearBill(ctx, actor, wrong, i18n.VI.T("in_error.moved", right.State.Code)); err != nil {
			return err
		}
		err = r.movePayments(ctx, actor, f, before, d)
	} else {
		_, err = d.Take(ctx, right.State, right.Plan, f.by, f.Fee, r.adder(ctx, right))
	}
	if err != nil {
		return err
	}

	scans := slices.DeleteFunc(CarriedScans(wrong.Held, right.Plan.Procedure), func(s dossier.Scanned) bool {
		return !slices.Contains(f.After.Scans, s.File.Blob)
	})
	wrongPerson := wrong.State.Submission.Applicant
	for i := range scans {
		if paper := &scans[i].Paper; paper.Owner == wrongPerson.Name {
			paper.Owner, paper.OwnerID = f.Applicant.Name, f.Applicant.Identity
		}
	}
	return r.addScans(ctx, f, scans)
}
