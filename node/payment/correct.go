package payment

import (
	"context"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/dossier/terms"
	"motcua/node/payment/receipt"
	"motcua/node/store"
)

// A receipt never changes, and one with a wrong amount is replaced (circular 91/2026, article 20). So a part of a
// payment is refunded by taking all of it back and recording the rest, in one commit. The takings of that day and
// cashier fall by the difference. Money goes back by the means by which it came.

// Correction gives a bill another total, and settles the difference.
type Correction struct {
	Total   uint64 // đồng
	Reason  string
	Refunds []Refund
	Means   dossier.Means // by which what is then owed is taken; 0 leaves it owed
	// Series and Number are of a receipt that was made outside this node: for the rest of a payment, or for what is
	// taken.
	Series, Number string
}

// Refund is what goes back of one payment.
type Refund struct {
	Payment dossier.Payment
	Amount  uint64 // đồng
}

// Rest is what the replacement receipt is for, in đồng.
func (r Refund) Rest() uint64 { return r.Payment.Amount - r.Amount }

// RefundsDownTo returns what was paid above a total. At most one of the payments keeps a rest.
func RefundsDownTo(bill dossier.Bill, total uint64) (all []Refund) {
	amounts := make([]uint64, len(bill.Payments))
	for i, p := range bill.Payments {
		if p.Back == 0 {
			amounts[i] = p.Amount
		}
	}
	for i, rest := range Fit(amounts, total) {
		if rest < amounts[i] {
			all = append(all, Refund{bill.Payments[i], amounts[i] - rest})
		}
	}
	return all
}

// Fit changes as few amounts as it takes for them to add up to a total. An excess is taken off the amount that equals
// it, or else off the last ones. The first amount gets what is missing.
func Fit(amounts []uint64, total uint64) []uint64 {
	out := slices.Clone(amounts)
	var sum uint64
	for _, n := range out {
		sum += n
	}
	if i := slices.Index(out, sum-total); sum > total && i >= 0 {
		out[i] = 0
		return out
	}
	for i := range out {
		out[i] = min(out[i], total)
		total -= out[i]
	}
	if len(out) > 0 {
		out[0] += total
	}
	return out
}

// Refunding is the correction that gives an amount of a payment back. The total falls so that no more is owed than
// before. A refusal is a *dossier.Rule.
func Refunding(bill dossier.Bill, payment digest.Digest, amount uint64) (Correction, error) {
	i := slices.IndexFunc(bill.Payments, func(p dossier.Payment) bool { return p.ID == payment && p.Back == 0 })
	if i < 0 {
		return Correction{}, label.Refusal(dossier.RuleNoPayment, "fault.payment")
	}
	if amount == 0 || amount > bill.Payments[i].Amount {
		return Correction{}, label.Refusal(dossier.RuleAmount, "refund.too_much")
	}
	return Correction{
		Total:   min(bill.Total(), bill.Received()-amount+bill.Left()),
		Refunds: []Refund{{bill.Payments[i], amount}},
	}, nil
}

// Correct returns the state after the events of a correction, of which there may be none. A refusal is a
// *dossier.Rule.
func (d *Drawer) Correct(
	ctx context.Context, s dossier.State, pl dossier.Plan, a dossier.Act, c Correction, add AddEvent,
) (dossier.State, error) {
	record := func(e dossier.Event, err error) error {
		if err == nil {
			s, err = add(e)
		}
		return err
	}
	in := Tender{Series: c.Series, Number: c.Number}
	var replaced dossier.Paid
	for _, r := range c.Refunds {
		if err := record(dossier.Refund(s, pl, a, r.Payment.ID, c.Reason)); err != nil {
			return s, err
		}
		if r.Rest() > 0 {
			old, _ := d.till.Collected(r.Payment.ID) // zero for a receipt that was made elsewhere
			in.Payer = old.Payer
			in.Amount = r.Rest()
			in.Means = r.Payment.Means
			replaced = r.Payment.Paid
		}
	}
	if bill := pl.Bill(s); !bill.Said || bill.Total() != c.Total {
		if err := record(dossier.Impose(s, pl, a, c.charged(s, pl))); err != nil {
			return s, err
		}
	}
	left := pl.Bill(s).Left()
	if in.Amount > left {
		return s, label.Refusal(dossier.RuleAmount, "refund.too_little")
	}
	if in.Amount == 0 && c.Means != 0 {
		in.Amount = left
		in.Means = c.Means
	}
	if in.Amount == 0 {
		return s, nil
	}
	s, err := d.Pay(ctx, s, pl, a, in, add)
	if err != nil {
		return s, err
	}
	return s, d.checkReplacement(replaced, in.Clean().Paid, s.Bill.Payments[len(s.Bill.Payments)-1].Paid)
}

// checkReplacement wants another receipt for the rest of a payment that had one. A provider may number it later.
func (d *Drawer) checkReplacement(old, typed, rest dossier.Paid) error {
	setup, _ := read(d.till.Store, setups, "") // an office without one has paper pads
	isMissing := rest.Number == "" && setup.Provider == receipt.Own
	isSame := typed.Series == old.Series && typed.Number == old.Number
	if old.Number != "" && (isMissing || isSame) {
		return label.Refusal(dossier.RuleReceipt, "refund.replace", old.Number)
	}
	return nil
}

// charged is the bill with the corrected total. It goes on naming its relief.
func (c Correction) charged(s dossier.State, pl dossier.Plan) dossier.Charged {
	old := pl.Bill(s).Charged
	proposal := terms.OfDossier(pl, s).Fees
	choice, _ := ChoiceOf(old, proposal)
	relief := reliefWords(proposal.Grant(choice.Relief).Relief)
	out := dossier.Charged{Reason: strings.TrimPrefix(relief+"; "+c.Reason, "; ")}
	if len(old.Items) == 0 && len(proposal.Lines) > 0 {
		first := proposal.Lines[0]
		old.Items = []dossier.Charge{{Name: first.Fee.Name.VI, Fee: uint16(first.Place)}}
	}
	var amounts []uint64
	for _, item := range old.Items {
		amounts = append(amounts, item.Amount)
	}
	for i, amount := range Fit(amounts, c.Total) {
		item := old.Items[i]
		item.Amount = amount
		if amount > 0 {
			out.Items = append(out.Items, item)
		}
	}
	return out
}

// Receipted is what the valid receipts of a bill add up to, in đồng. One that is not kept here counts as recorded.
func Receipted(t *store.Tx, bill dossier.Bill) (sum uint64, _ error) {
	for _, p := range bill.Payments {
		r, kept, err := receiptFor(t, p.ID)
		if err != nil {
			return 0, err
		}
		if !kept {
			r = receipt.Receipt{Amount: p.Amount, CancelledAt: p.Back}
		}
		if r.CancelledAt == 0 {
			sum += r.Amount
		}
	}
	return sum, nil
}
