package payment

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// A late backup may have another version of a dossier than this node. That version stays out, but its money was taken.
// So its payments and refunds count in all books and exports, on their own days. An officer then repeats them on the
// dossier, a payment by the number of its receipt, and they do not count again.

// KeepForked stores the payments and refunds of this office that only a backup's version of a dossier has.
func (tl *Service) KeepForked(t, backup *store.Tx, chain digest.Digest) error {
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

	t.Feed().AddChanged(chain) // the centre's copy has the bill
	return errors.Join(x.put(t), countExtractChange(t))
}

// joinForked makes one extract of those of a dossier, with all its payments and all that is forked. Offices names the
// books of each, "" for this one's.
func joinForked(t *store.Tx, all []Extract, offices []string) Extract {
	_, s, _ := ledger.ReadChain(t, all[0].Chain) // it may be destroyed, or at another successor
	whole := all[0]
	whole.Payments = slices.Clone(s.Bill.Payments)
	whole.Forked = nil
	if s.Length == 0 {
		for _, x := range all {
			whole.Payments = append(whole.Payments, x.Payments...)
		}
	}

	for i, x := range all {
		for _, b := range x.Forked {
			whole.addForked(b, offices[i])
		}
	}
	return whole
}

// addForked counts a booking of an office in the payments. A payment that repeats it gets its time and office.
func (x *Extract) addForked(b Booking, office string) {
	x.Forked = append(x.Forked, b)
	i := indexOfPayment(x.Payments, b.Payment)
	if i < 0 {
		repeats := func(p dossier.Payment) bool { return p.Amount == b.Paid.Amount && p.SameReceipt(b.Paid) }
		i = slices.IndexFunc(x.Payments, repeats)
	}

	switch {
	case i < 0:
		x.Payments = append(x.Payments, paymentsIn([]Booking{b}, office)...)
	case b.sum() < 0:
		x.Payments[i].Back = b.At
	default:
		x.Payments[i].At = b.At
		x.Payments[i].Office = office
	}
}

// forkedExtract returns the first of [ExtractsOf], zero for none. If a dossier has Forked bookings, that has them all.
func forkedExtract(t *store.Tx, chain digest.Digest) (none Extract, _ error) {
	all, err := ExtractsOf(t, chain)
	if len(all) == 0 {
		return none, err
	}
	return all[0], err
}

// withForked returns an extract of these books as the takings count it.
func (b Books) withForked(t *store.Tx, x Extract) Extract {
	whole, _ := forkedExtract(t, x.Chain) // package scrub reports damage
	if len(whole.Forked) == 0 {
		return x
	}

	repeats := func(own Booking) bool {
		return slices.ContainsFunc(whole.Forked, func(f Booking) bool {
			return f.sum() == own.sum() && f.Paid.SameReceipt(own.Paid)
		})
	}
	isForeign := func(p dossier.Payment) bool { return cmp.Or(p.Office, string(b.till.Code)) != string(b.Office()) }
	x.Bookings = slices.Concat(x.Forked, slices.DeleteFunc(x.Bookings, repeats))
	x.Payments = slices.DeleteFunc(whole.Payments, isForeign)
	return x
}

// forkedPayment returns the payment that only a backup had, if a tender names its receipt. Else it is zero.
// An officer may record no other payment while the bill has room for that one: it would be collected twice.
func (tl *Service) forkedPayment(
	s dossier.State, left uint64, in dossier.Paid, a dossier.Act,
) (dossier.Payment, error) {
	var found, waiting dossier.Payment
	var receipt string
	err := tl.Store.View(func(t *store.Tx) error {
		x, err := forkedExtract(t, s.Chain)
		for _, p := range paymentsIn(x.Forked, "") {
			isRepeated := func(own dossier.Payment) bool { return own.SameReceipt(p.Paid) }
			if p.Back != 0 || p.Amount > left || slices.ContainsFunc(s.Bill.Payments, isRepeated) {
				continue
			}

			printed := p.Paid
			if r, _, _ := locate(t, byPayment, p.ID.String()); r.AtProvider() {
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
		return found, label.Refusal(dossier.RuleReceipt, "till.forked_waits", receipt)
	}
	return found, err
}

// moveReceipt gives the receipt of a forked payment to the last payment of a dossier, which repeats it. The exports
// must drop the forked one.
func moveReceipt(t *store.Tx, forked digest.Digest, s dossier.State) error {
	r, in, err := locate(t, byPayment, forked.String())
	if in != nil { // else it is on paper
		r.Payment = s.Bill.Payments[len(s.Bill.Payments)-1].ID
		err = receipts.Put(in, r.Ref.String(), r)
	}
	return errors.Join(err, countExtractChange(t))
}

// stampRefs name all prints of a receipt. Those of a lost disk name the forked payment: see [moveReceipt].
func stampRefs(t *store.Tx, r receipt.Receipt) []string {
	refs := []string{stampRef(r)}
	x, _ := forkedExtract(t, r.Chain) // package scrub reports damage
	for _, b := range x.Forked {
		if ref, _ := receipt.RefOf(b.Paid); ref == r.Ref {
			r.Payment = b.Payment
			refs = append(refs, stampRef(r))
		}
	}
	return refs
}
