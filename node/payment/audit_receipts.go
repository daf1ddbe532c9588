package payment

import (
	"errors"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/ledger"
	"motcua/node/store/retention"
)

// payments goes from the dossiers' payments and refunds to their receipts.
func (a auditor) payments() error {
	chains, err := a.paidIn(a.t, a.days.From, a.days.To)
	for _, chain := range chains {
		x, errChain := a.extractOf(a.t, chain)
		err = errors.Join(err, ledger.UnlessGone(errChain))
		for _, p := range x.Payments {
			if p.Back == 0 && a.days.Contains(finding.Day(p.At)) {
				err = errors.Join(err, a.payment(x, p))
			}
		}
		for _, b := range x.Bookings {
			if b.sum() < 0 && a.days.Contains(b.day()) {
				err = errors.Join(err, a.refund(b))
			}
		}
	}
	return err
}

// payment checks that a payment which stands has its receipt, and shares its number with no other.
func (a auditor) payment(x Extract, p dossier.Payment) error {
	a.found.Compared++
	if _, kept, err := receiptFor(a.t, p.ID); kept || err != nil {
		return err
	}
	day := finding.Day(p.At)
	ref, numbered := receipt.RefOf(p.Paid)
	_, collected := receipt.CollectionOf(p.Paid)
	other, taken, errOther := receipts.Get(a.t, ref.String())
	setup, _, err := setups.Get(a.t, "")
	if err = errors.Join(errOther, err); err != nil {
		return err
	}
	madeHere := collected || numbered && p.At >= setup.At && setup.owns(ref, day)
	switch {
	case numbered && taken && other.Payment != p.ID:
		if other.CancelledAt == 0 {
			a.add(day, receiptDifference("differs.number_twice", "differs.do.replace", other, x.Code))
		}
	case madeHere && !a.isRecovering(p.At) && !a.mayBeDestroyed():
		a.add(day, finding.Of("differs.receipt_missing", p.Receipt(), x.Code))
	}
	return nil
}

// isRecovering tells whether [Receipts.Recover] is still to look at what was done at a time.
func (a auditor) isRecovering(at int64) bool {
	return at < a.loss+1000 && a.till.Now().Sub(time.UnixMilli(a.loss)) < recoverSpan // a loss is dated in seconds
}

// refund compares the receipt of a refunded payment. It may be old, or inherited.
func (a auditor) refund(b Booking) error {
	r, in, err := locate(a.t, byPayment, b.Payment.String())
	if in == nil {
		return err
	}
	a.t = in
	a.former = in.InheritedFrom()
	return a.receipt(r)
}

// receipts goes from the receipts to their payments, and to the numbers before them.
func (a auditor) receipts() error {
	return a.eachReceipt(func(r receipt.Receipt) error {
		if r.AtProvider() {
			return errors.Join(a.receipt(r), a.providerNumbers(r))
		}
		return errors.Join(a.receipt(r), a.numberBefore(r))
	})
}

func (a auditor) receipt(r receipt.Receipt) error {
	x, err := a.extractOf(a.t, r.Chain)
	if err != nil {
		return ledger.UnlessGone(err)
	}
	row, _ := a.t.Rows().Get(r.Chain) // extractOf has read it
	i := indexOfPayment(x.Payments, r.Payment)
	if i < 0 {
		known, err := a.knowsPayments(row, r.Day())
		if known {
			a.add(r.Day(), finding.Of("differs.payment_missing", r.Name(), r.Code))
		}
		return err
	}
	switch p := x.Payments[i]; {
	case p.Amount != r.Amount || p.Means != r.Means:
		if r.CancelledAt == 0 {
			a.add(r.Day(), receiptDifference("differs.receipt_differs", "differs.do.replace", r))
		}
	case p.Back > 0 && withRefund(a.t, r).CancelledAt == 0 && !a.isRecovering(p.Back):
		remedy := "differs.do.report"
		if row.Root != string(a.till.Code) {
			remedy = "differs.do.await_refund"
		}
		a.add(r.Day(), receiptDifference("differs.receipt_not_cancelled", remedy, r))
	case r.CancelledAt > 0 && row.Root == string(a.till.Code) && standsIn(row, p.ID):
		d := receiptDifference("differs.refund_missing", "differs.do.refund_again", r)
		d.Page = "/desk/dossiers/" + r.Chain.String()
		a.add(r.Day(), d)
	}
	return nil
}

// standsIn tells whether a dossier has a payment and not its refund, which a late backup may have.
func standsIn(row store.Row, payment digest.Digest) bool {
	bill, _ := ledger.RowBill(row) // the check of the lists reports a damaged one
	stands := func(p dossier.Payment) bool { return p.ID == payment && p.Back == 0 }
	return row.Grave == nil && bill != nil && slices.ContainsFunc(bill.Payments, stands)
}

// numberBefore checks that the number before a receipt has one too, is in a [Gap], or lies before the office's first.
func (a auditor) numberBefore(r receipt.Receipt) error {
	before := receipt.Ref{Series: r.Ref.Series, Number: r.Ref.Number - 1}
	if _, kept, err := receipts.Get(a.t, before.String()); kept || err != nil || r.Recovered {
		return err
	}
	first, errFirst := receipts.List(a.t, before.Series+" ", 1)
	skipped, err := gaps.List(a.t, before.Series+" ", maxListed)
	if err = errors.Join(errFirst, err); err != nil || len(first) == 0 || first[0].Ref == r.Ref {
		return err
	}
	covers := func(g Gap) bool { return g.First.Number <= before.Number && before.Number <= g.Last }
	if !slices.ContainsFunc(skipped, covers) && !finding.MayBeDestroyed(a.till.Env, retention.Receipts, r.Day()) {
		a.add(r.Day(), finding.Of("differs.gap", before.String()))
	}
	return nil
}

// providerNumbers finds a typed number that the provider has given to another payment.
func (a auditor) providerNumbers(r receipt.Receipt) error {
	if r.CancelledAt > 0 || !a.AreOwn() { // a keeper types no numbers
		return nil
	}
	for _, number := range r.Numbers() {
		holder, i, err := holderOf(a.t, number)
		if err != nil {
			return err
		}
		if i >= 0 && holder.Payment != r.Payment && !mayShare(a.t, holder, r, number) {
			d := receiptDifference("differs.number_twice", "differs.do.retype", r, number.String(), holder.Code)
			a.add(r.Day(), d)
		}
	}
	return nil
}

func receiptDifference(key, remedy string, r receipt.Receipt, more ...string) consistency.Difference {
	d := finding.Of(key, append([]string{r.Name(), r.Code}, more...)...)
	d.Remedy = i18n.Both(remedy)
	d.Page = "/desk/receipts/" + r.Payment.String()
	return d
}
