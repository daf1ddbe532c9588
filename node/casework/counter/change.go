package counter

import (
	"context"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/casework/customer"
	"motcua/node/casework/slip"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/payment"
	"motcua/node/payment/reconcile"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

func changeRefusal(code dossier.RuleCode, key string) error {
	return refusal(code, i18n.VI.T(key), i18n.EN.T(key))
}

// Changeable loads a dossier whose procedure an officer wants to change. A *[dossier.Rule] that forbids it comes with
// the dossier.
func (r *Reception) Changeable(actor directory.Account, chain digest.Digest) (ledger.Held, error) {
	h, err := r.Ledger.Load(op, chain)
	if err != nil {
		return ledger.Held{}, err
	}
	if err := r.Rights.RequireSight(op, actor, h.State.Procedure, h.State.ProcVersion); err != nil {
		return ledger.Held{}, err
	}

	by := r.Rights.ActOn(actor, account.Accepting(h.Plan.Procedure))
	if why := dossier.MayChangeProcedure(h.State, h.Plan, by); why != nil {
		return h, why
	}

	booked, err := r.Books.HasEntries(chain)
	if booked {
		return h, changeRefusal(dossier.RuleFixed, "change.certified")
	}
	return h, err
}

// takeOver gives a filing the account, the files and the first receipt of the dossier that it replaces, if any.
func (r *Reception) takeOver(actor directory.Account, f *filing, p directory.Procedure) error {
	if f.Replaces.IsZero() {
		return nil
	}
	h, err := r.Changeable(actor, f.Replaces)
	if err != nil {
		return err
	}

	old := h.State.Submission
	switch {
	case p.Code == old.Procedure || !f.accepts():
		return changeRefusal(dossier.RuleProcedure, "change.same")
	case f.Applicant.Identity != old.Applicant.Identity || !customer.SameName(f.Applicant.Name, old.Applicant.Name):
		return changeRefusal(RulePerson, "change.other_person")
	}

	f.wrong = &ledger.Batch{Held: h}
	f.Lang = old.Lang
	f.checked = old.CheckedBy()
	f.Intake.Channel = CarriedChannel(old)
	if old.Applicant.Account != "" {
		f.Applicant.Account = old.Applicant.Account
	}

	f.Reused = slices.Concat(f.Reused, old.Reused)
	picked := f.Papers // from what the office holds, which includes these files
	for _, file := range CarriedAttachments(h, p) {
		if !slices.ContainsFunc(picked, func(a dossier.Attachment) bool { return a.Blob == file.Blob }) {
			f.Papers = append(slices.Clip(f.Papers), file)
		}
	}

	days, err := r.Days()
	if err != nil {
		return fmt.Errorf("due date of dossier %s: %w", h.State.Code, err)
	}
	f.changed = CarriedReceipt(h.State, indicator.OfDossier(h.State, h.Plan, days), f.by.At)
	return nil
}

// replace takes the fee of a filing that replaces a dossier, moves that one's payments, scans and secret, and ends it.
func (r *Reception) replace(ctx context.Context, actor directory.Account, f *filing, drawer *payment.Drawer) error {
	right, wrong := &f.batch, f.wrong
	before := wrong.State
	if err := r.clearBill(ctx, actor, wrong, i18n.VI.T("change.moved", right.State.Code)); err != nil {
		return err
	}

	by := r.Rights.ActOn(actor, account.Accepting(wrong.Plan.Procedure))
	e, err := dossier.ChangeProcedure(wrong.State, wrong.Plan, by, right.State.Code)
	if err != nil {
		return err
	}
	if err := r.Acts.Add(ctx, wrong, e); err != nil {
		return err
	}

	if err := r.movePayments(ctx, actor, f, before, drawer); err != nil {
		return err
	}
	right.Change.Also(func(t *store.Tx) error { return slip.Carry(t, &before, right.State.Chain) })
	return r.addScans(ctx, f, CarriedScans(wrong.Held, right.Plan.Procedure))
}

// movePayments pays a filing's fee from the payments that its predecessor had before its bill was cleared.
func (r *Reception) movePayments(
	ctx context.Context, actor directory.Account, f *filing, before dossier.State, drawer *payment.Drawer,
) error {
	right := &f.batch
	by := f.by
	by.At = by.After(f.wrong.State) // a receipt replaces only one that was cancelled before it
	moved, err := drawer.TakeMoved(ctx, right.State, right.Plan, by, f.Fee, before.Bill, r.adder(ctx, right))
	if err != nil {
		return err
	}
	right.Change.Also(func(t *store.Tx) error { return reconcile.FollowChange(t, before.Bill, right.State, moved) })

	confirmed, err := r.SecondOfficer.RequireForRefund(ctx, actor, &before, right.State.Bill, f.wrong.Change.Events)
	if err != nil {
		return err
	}
	right.Change.Also(confirmed)
	return nil
}

// addScans adds those of a predecessor's scans that a filing does not have yet.
func (r *Reception) addScans(ctx context.Context, f *filing, scans []dossier.Scanned) error {
	right := &f.batch
	for _, scan := range scans {
		if slices.ContainsFunc(right.State.Papers(), func(a dossier.Attachment) bool { return a.Plain == scan.File.Plain }) {
			continue
		}
		e, err := dossier.AddScan(right.State, right.Plan, f.by, scan)
		if err != nil {
			return err
		}
		if err := r.Acts.Add(ctx, right, e); err != nil {
			return err
		}
	}
	return nil
}

// clearBill clears the bill of a dossier as that of a struck certification is cleared.
func (r *Reception) clearBill(ctx context.Context, actor directory.Account, wrong *ledger.Batch, reason string) error {
	drawer := r.Till.Drawer()
	defer drawer.Close()

	cleared := payment.Correction{Reason: reason, Refunds: payment.RefundsDownTo(wrong.State.Bill, 0)}
	return r.Books.CorrectFees(ctx, actor, wrong, drawer, cleared)
}

// ledBy joins two changes. After a restore, a commit waits for other offices' copies of its leading chain only.
func ledBy(lead, rest ledger.Change) ledger.Change {
	lead.Token, lead.Answer = rest.Token, rest.Answer
	rest.Token = ""
	lead.Beside(rest)
	return lead
}
