package till

import (
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/ledger"
	"motcua/node/store"
)

// A late backup may have another version of a dossier than this node. That version stays out, but its money was taken.
// So its payments and refunds count in the takings of their own days. An officer then repeats them on the dossier,
// a payment by the number of its receipt, and they do not count again.

// KeepForked stores the payments and refunds of this office that only a backup's version of a dossier has.
func (tl *Till) KeepForked(t, backup *store.Tx, chain digest.Digest) error {
	row, _ := backup.Rows().Get(chain)
	if row.Chain.IsZero() || row.Kind != store.RowRoot {
		return nil
	}

	// A version that cannot be read has no money.
	theirs, _ := tl.extractsFrom(backup, row)
	ours, _ := tl.extractsFrom(t, row)
	x, stored, err := extracts.Get(t, chain.String())
	if err != nil {
		return fmt.Errorf("keep the money of %s: %w", row.Code, err)
	}
	if !stored {
		x = emptyExtract(row)
	}

	known := slices.Concat(ours[string(tl.Code)].Bookings, x.Forked)
	before := len(x.Forked)
	for _, b := range theirs[string(tl.Code)].Bookings {
		if !slices.ContainsFunc(known, func(k Booking) bool { return k.Event == b.Event }) {
			x.Forked = append(x.Forked, b)
		}
	}
	if len(x.Forked) == before {
		return nil
	}
	return x.put(t)
}

// withForked returns the extract as the takings count it.
func (x Extract) withForked(forked []Booking, office string) Extract {
	if len(forked) == 0 {
		return x
	}

	repeats := func(b Booking) bool {
		return slices.ContainsFunc(forked, func(f Booking) bool { return f.sum() == b.sum() && f.Paid.SameReceipt(b.Paid) })
	}
	x.Bookings = slices.Concat(forked, slices.DeleteFunc(x.Bookings, repeats))
	x.Payments = slices.Concat(x.Payments, paymentsIn(forked, office))
	return x
}

// forkedPayment returns the payment that only a backup had, if a tender names its receipt. Else it is zero.
// An officer may record no other payment while the bill has room for that one: it would be collected twice.
func (tl *Till) forkedPayment(s dossier.State, left uint64, in dossier.Paid, a dossier.Act) (dossier.Payment, error) {
	var found, waiting dossier.Payment
	var receipt string
	err := tl.Store.View(func(t *store.Tx) error {
		x, _, err := extracts.Get(t, s.Chain.String())
		for _, p := range paymentsIn(x.Forked, string(tl.Code)) {
			isRepeated := func(own dossier.Payment) bool { return own.SameReceipt(p.Paid) }
			if p.Back != 0 || p.Amount > left || slices.ContainsFunc(s.Bill.Payments, isRepeated) {
				continue
			}

			printed := p.Paid
			if r, _, _ := receiptFor(t, p.ID); r.AtProvider() {
				printed = numbered(p.Paid, r)
			}
			if (p.SameReceipt(in) || printed.SameReceipt(in)) && p.Amount == in.Amount && p.Means == in.Means {
				found = p
			}
			waiting = p
			receipt = printed.Receipt()
		}
		return ledger.UnlessDamaged(err)
	})
	if err == nil && found.ID.IsZero() && !waiting.ID.IsZero() && a.Account != "" {
		return found, refusal(dossier.RuleReceipt, "till.forked_waits", receipt)
	}
	return found, err
}

// moveReceipt gives the receipt of a forked payment to the last payment of a dossier, which repeats it.
func moveReceipt(t *store.Tx, forked digest.Digest, s dossier.State) error {
	r, kept, err := receiptFor(t, forked)
	if !kept {
		return err // it is on paper
	}

	r.Payment = s.Bill.Payments[len(s.Bill.Payments)-1].ID
	return errors.Join(receipts.Put(t, r.Ref.String(), r), byPayment.Put(t, r.Payment.String(), r.Ref))
}
