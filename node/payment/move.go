package payment

import (
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// movedTender is a payment to make, and the payment of another dossier that it comes from, if any.
type movedTender struct {
	Tender
	from dossier.Payment
}

// TakeMoved is [Drawer.Take] for a dossier that takes the place of another. The payments of that one's bill pay first,
// each by its own means; the caller takes them back in the same commit. It returns the payments that were made of
// them, by the ids of the old ones.
func (d *Drawer) TakeMoved(
	ctx context.Context, s dossier.State, pl dossier.Plan, a dossier.Act, ch Choice, from dossier.Bill, add AddEvent,
) (map[digest.Digest]dossier.Payment, error) {
	if from.Received() == 0 {
		_, err := d.Take(ctx, s, pl, a, ch, add)
		return nil, err
	}

	unpaid := ch
	unpaid.Means = 0
	s, err := d.Take(ctx, s, pl, a, unpaid, add)
	if err != nil {
		return nil, err
	}
	if !pl.Bill(s).Said {
		return nil, label.Refusal(dossier.RuleUncharged, "change.no_amount")
	}

	moved := map[digest.Digest]dossier.Payment{}
	for _, in := range d.movedTenders(from, pl.Bill(s).Total(), ch) {
		if s.Submission.After != nil { // the old receipt names the wrong person
			in.Payer = receipt.Party{}
		}
		if s, err = d.Pay(ctx, s, pl, a, in.Tender, add); err != nil {
			return nil, err
		}
		moved[in.from.ID] = s.Bill.Payments[len(s.Bill.Payments)-1]
	}
	return moved, nil
}

// movedTenders pay a total from the payments of a bill, and the rest as the officer chose.
func (d *Drawer) movedTenders(from dossier.Bill, total uint64, ch Choice) (all []movedTender) {
	refunded := map[digest.Digest]uint64{}
	for _, r := range RefundsDownTo(from, total) {
		refunded[r.Payment.ID] = r.Amount
	}

	for _, p := range from.Payments {
		in := movedTender{from: p,
			Paid: dossier.Paid{Amount: p.Amount - refunded[p.ID], Means: p.Means}}
		if p.Back == 0 && in.Amount > 0 {
			all = append(all, in)
		}
	}

	// More cash goes on the same receipt. Each transfer keeps its own, for the bank reports it by itself.
	rest := total - min(total, from.Received())
	switch last := len(all) - 1; {
	case rest == 0 || ch.Means == 0:
	case ch.Means == dossier.Cash && all[last].Means == dossier.Cash:
		all[last].Amount += rest
	default:
		all = append(all, movedTender{Amount: rest, Means: ch.Means})
	}

	d.nameReceipts(all, ch)
	return all
}

// nameReceipts gives the typed receipt to the last tender. In an office that makes no receipts, a tender without one
// keeps that of its old payment if the amount is the same.
func (d *Drawer) nameReceipts(all []movedTender, ch Choice) {
	setup, _ := read(d.till.Store, setups, "") // the payment reads it again, and reports the error
	for i := range all {
		in := &all[i]
		old, _ := d.till.Collected(in.from.ID) // zero for a receipt that was made elsewhere
		in.Payer = old.Payer

		if i == len(all)-1 && ch.Number != "" {
			in.Series, in.Number = ch.Series, ch.Number
		} else if setup.At == 0 && old.At == 0 && in.Amount == in.from.Amount {
			in.Paid = in.from.Paid
		}
	}
}

// replaceable are the payments whose receipts one of a dossier may replace: also those of its predecessor.
func replaceable(t *store.Tx, s dossier.State) []dossier.Payment {
	before := s.Submission.Predecessor()
	if before.IsZero() {
		return s.Bill.Payments
	}

	_, wrong, _ := ledger.ReadChain(t, before) // it may be destroyed, or with another office
	return slices.Concat(replaceable(t, wrong), s.Bill.Payments)
}
