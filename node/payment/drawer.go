package payment

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/dossier/terms"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Drawer takes the payments of one commit. The number of a receipt is part of the signed event, so from the first
// number until Close no other Drawer gets one. It is not safe for concurrent use.
type Drawer struct {
	till   *Service
	locked bool
	taken  []payment
}

// payment is what a Drawer writes beside an event of kind Paid.
type payment struct {
	after     dossier.State // its last payment is meant
	plan      dossier.Plan
	by        dossier.Actor
	payer     receipt.Party
	ref       receipt.Ref      // zero for a receipt that was made elsewhere
	numbering receiptNumbering // as it was before ref
	typed     receipt.Ref      // the provider's receipt, where ref is a collection code and that is known at once
	lostAt    int64            // when a receipt was made that is entered from its print; else 0
	forked    digest.Digest    // the payment that this one repeats: see [Service.KeepForked]
}

// AddEvent signs an event, keeps it for the commit, and returns the state after it.
type AddEvent = func(dossier.Event) (dossier.State, error)

// Drawer returns an empty drawer. Close it after the commit, or when there will be none.
func (tl *Service) Drawer() *Drawer { return &Drawer{till: tl} }

func (d *Drawer) lock(ctx context.Context) error {
	if err := d.till.Store.AskFence(ctx); err != nil { // a resumed machine asks its backup target before it numbers
		return err
	}
	if d.locked {
		return nil
	}
	select {
	case d.till.turn <- struct{}{}:
		d.locked = true
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Close lets the next drawer have its numbers. Numbers that were not committed are given again.
func (d *Drawer) Close() {
	if d.locked {
		d.locked = false
		<-d.till.turn
		d.till.work.Send()
		d.till.orders.Send()
	}
}

// Take charges an accepted dossier as the officer chose, and takes all that is owed if the choice has a Means.
// It returns the state after the events, of which there may be none. A refusal is a *dossier.Rule.
func (d *Drawer) Take(
	ctx context.Context, s dossier.State, pl dossier.Plan, a dossier.Act, ch Choice, add AddEvent,
) (dossier.State, error) {
	demands := terms.OfDossier(pl, s)
	if demands.Free() {
		return s, nil
	}

	owed, said, err := ch.Charged(demands.FeesFor(ch.Case(demands.Pricing)))
	if err != nil || !said {
		return s, err
	}
	e, err := dossier.Impose(s, pl, a, owed)
	if err == nil {
		s, err = add(e)
	}
	if err != nil || ch.Means == 0 || s.Bill.Left() == 0 {
		return s, err
	}
	in := dossier.Paid{Amount: s.Bill.Left(), Means: ch.Means, Series: ch.Series, Number: ch.Number}
	return d.Pay(ctx, s, pl, a, Tender{in, ch.Payer, ch.Day}, add)
}

// Tender is money at the desk. Without a Number the node makes the receipt, for the Payer: see [receipt.PayerOf].
type Tender struct {
	dossier.Paid
	Payer receipt.Party `cbor:"5,keyasint,omitzero"`
	// Day is on the print of a receipt that this node has lost, whose Number is given; "" for today.
	Day directory.Date `cbor:"520,keyasint,omitempty"`
}

// Clean returns the tender without what is typed by accident.
func (in Tender) Clean() Tender {
	in.Series, in.Number = strings.ToUpper(strings.TrimSpace(env.Visible(in.Series))), strings.TrimSpace(in.Number)
	return in
}

// Pay takes one payment.
func (d *Drawer) Pay(
	ctx context.Context, s dossier.State, pl dossier.Plan, a dossier.Act, in Tender, add AddEvent,
) (_ dossier.State, err error) {
	if in = in.Clean(); in.Payer.Validate() != nil {
		return s, label.Refusal(dossier.RuleText, "till.bad_payer")
	}
	p := payment{plan: pl, payer: in.Payer}
	day := directory.DateOf(env.Millis(a.After(s))) // that of the event
	forked, err := d.till.forkedPayment(s, pl.Bill(s).Left(), in.Paid, a)
	if err != nil {
		return s, err
	}
	if p.forked = forked.ID; !p.forked.IsZero() {
		in.Paid = forked.Paid
	} else if err := d.name(ctx, &p, s.Submission.Applicant, in, day); err != nil {
		return s, err
	}
	if p.ref.Number > 0 {
		in.Series, in.Number = p.ref.Series, p.ref.Digits()
	}
	e, err := dossier.Pay(s, pl, a, in.Paid)
	if err != nil {
		return s, err
	}
	if p.after, err = add(e); err != nil {
		return s, err
	}
	p.by = e.Actor
	d.taken = append(d.taken, p)
	return p.after, nil
}

// name finds what the event of a payment names, unless that is the typed receipt: a number or a collection code.
func (d *Drawer) name(
	ctx context.Context, p *payment, who dossier.Applicant, in Tender, day directory.Date,
) (err error) {
	if in.Number != "" {
		setup, _ := read(d.till.Store, setups, "") // admitOutside or number reports its error
		_, electronic := receipt.RefOf(in.Paid)
		typedByDefault := setup.At == 0 && electronic && day >= receipt.Mandatory
		if setup.Provider == receipt.Own && !typedByDefault {
			if err := d.nameLost(ctx, p, in, day); err != nil || p.lostAt != 0 {
				return err
			}
			if in.Day != "" && setup.At != 0 {
				return label.Refusal(dossier.RuleReceipt, "lost.bad_number")
			}
			return d.till.admitOutside(in.Paid, day)
		}
		if p.typed, err = typedRef(in.Series, in.Number, day, day); err != nil {
			return err
		}
	}
	p.numbering, p.ref, err = d.number(ctx, who, day)
	return err
}

// admitOutside refuses a typed number that is for this node to give, and paper once the law has ended it.
// An office that is not set up is only warned: it has no other receipt to give.
func (tl *Service) admitOutside(in dossier.Paid, day directory.Date) error {
	return tl.Store.View(func(t *store.Tx) error {
		s, setUp, err := setups.Get(t, "")
		switch ref, electronic := receipt.RefOf(in); {
		case electronic && s.owns(ref, day) || in.Series == receipt.CollectionSeries:
			return label.Refusal(dossier.RuleReceipt, "till.own_series", in.Series)
		case !electronic && setUp && day >= receipt.Mandatory:
			return label.Refusal(dossier.RuleReceipt, "till.no_paper")
		}
		return err
	})
}

// number finds the next free number or a collection code, zero where receipts are on paper. Once the law has ended
// those, an office that is not set up types a provider's numbers.
func (d *Drawer) number(
	ctx context.Context, who dossier.Applicant, day directory.Date,
) (n receiptNumbering, ref receipt.Ref, err error) {
	if err := d.lock(ctx); err != nil {
		return n, ref, err
	}
	err = d.till.Store.View(func(t *store.Tx) (err error) {
		var ok bool
		n, ok, err = numberingOn(t, day)
		if err != nil || !ok && day < receipt.Mandatory {
			return err
		}
		if !ok {
			n.setup = d.till.defaultSetup(day)
		}

		if n.setup.Provider != receipt.Own {
			ref, err = d.collectionCode(t, who)
			return err
		}
		for _, p := range d.taken {
			if p.ref.Series == n.series && p.lostAt == 0 {
				n.Last, n.lost, n.Loss = p.ref.Number, 0, p.numbering.Loss
			}
		}
		for ; n.left() > 0; n.lost++ {
			ref = n.next()
			if given, err := d.till.isGiven(t, ref); err != nil || !given {
				return err
			}
		}
		return label.Refusal(dossier.RuleReceipt, "till.used_up")
	})
	return n, ref, err
}

// defaultSetup stands in for a missing setup once the law has ended paper receipts.
func (tl *Service) defaultSetup(day directory.Date) (s Setup) {
	office, _ := tl.Directory.Office(tl.Code)
	s.Issuer.Party.Name = office.NameOn(day).VI
	s.Provider = receipt.Typed
	return s
}

// isGiven tells whether a receipt or a payment has a number. Other offices bring payments back after a loss.
func (tl *Service) isGiven(t *store.Tx, ref receipt.Ref) (bool, error) {
	if _, kept, err := receipts.Get(t, ref.String()); kept || err != nil {
		return kept, err
	}
	chains, err := t.Rows().ByReceipt(ref.Digits(), string(tl.Code))
	for _, chain := range chains {
		_, s, err := ledger.ReadChain(t, chain)
		given := slices.ContainsFunc(s.Bill.Payments, func(p dossier.Payment) bool {
			r, _ := receipt.RefOf(p.Paid)
			return r == ref && p.Office == string(tl.Code)
		})
		if err = ledger.UnlessDamaged(err); given || err != nil {
			return given, err
		}
	}
	return false, err
}

// Write stores the receipts. Call it once, in the transaction that stores the events, after them.
func (d *Drawer) Write(t *store.Tx) error {
	for _, p := range d.taken {
		if err := d.write(t, p); err != nil {
			return err
		}
	}
	return nil
}

func (d *Drawer) write(t *store.Tx, p payment) error {
	if !p.forked.IsZero() {
		return moveReceipt(t, p.forked, p.after)
	}
	if p.ref.Number == 0 {
		return d.till.recordOutside(t, p.after, p.by)
	}
	if p.typed.Number > 0 {
		if err := t.Set(seriesName(p.by.Account), []byte(p.typed.Series)); err != nil {
			return err
		}
	}

	n := p.numbering
	r := p.receipt(n.setup.Issuer.Party)
	if r.AtProvider() {
		return d.till.collect(t, r, n.setup.Provider, p.typed)
	}
	if p.lostAt != 0 {
		r.At = p.lostAt
		r.Recovered = true
		return issue(t, r, p.after)
	}

	_, errDoubt := store.PassDoubt(t, n.series, r.Day().Time().Year())
	return errors.Join(errDoubt, n.skipTo(t, r.Ref.Number-1, r.At, ""),
		counts.Put(t, n.series, count{r.Ref.Number, r.At, n.Loss}), issue(t, r, p.after))
}

func (p payment) receipt(issuer receipt.Party) receipt.Receipt {
	bill := p.plan.Bill(p.after)
	paid := bill.Payments[len(bill.Payments)-1]
	return receipt.Receipt{
		Ref: p.ref, At: paid.At, Issuer: issuer, Payer: receipt.PayerOf(p.after.Submission.Applicant, p.payer),
		Items:  receipt.ItemsOf(bill.Items, bill.Received()-paid.Amount, paid.Amount),
		Amount: paid.Amount, Means: paid.Means, Code: p.after.Code, Chain: p.after.Chain, Payment: paid.ID,
		Cashier: cashierName(p.by), Lookup: rand.Text()[:receipt.LookupLength],
	}
}

// issue stores a receipt. It replaces the last one of its dossier that was cancelled and has no replacement.
func issue(t *store.Tx, r receipt.Receipt, s dossier.State) error {
	accounts, doubtful, err := feeAccounts(t)
	if err != nil {
		return err
	}
	if len(accounts) > 0 && !doubtful {
		r.Issuer.Account = accounts[len(accounts)-1].Number
	}

	paidAt := r.At // a lost receipt is older than the event that enters it again
	if i := indexOfPayment(s.Bill.Payments, r.Payment); i >= 0 {
		paidAt = s.Bill.Payments[i].At
	}

	var old receipt.Receipt
	for _, p := range replaceable(t, s) {
		other, _, err := receiptFor(t, p.ID)
		if err != nil {
			return err
		}
		if other.AtProvider() {
			continue
		}
		if other.CancelledAt > old.CancelledAt && other.CancelledAt <= paidAt && other.ReplacedBy.Number == 0 {
			old = other
		}
	}
	if old.CancelledAt > 0 {
		r.Replaces, old.ReplacedBy = old.Ref, r.Ref
		// The replacement's line in the summary says all about the old receipt.
		err = errors.Join(receipts.Put(t, old.Ref.String(), old), unreported.Delete(t, refundNews(old).name()))
	}
	return errors.Join(err, receipts.Put(t, r.Ref.String(), r), news{Day: r.Day(), Ref: r.Ref}.put(t))
}

func receiptFor(t *store.Tx, payment digest.Digest) (receipt.Receipt, bool, error) {
	ref, ok, err := byPayment.Get(t, payment.String())
	if !ok {
		return receipt.Receipt{}, false, err
	}
	return receipts.Get(t, ref.String())
}

func putRefunded(t *store.Tx, r receipt.Receipt) error {
	if r.AtProvider() {
		return withdraw(t, r)
	}
	return errors.Join(receipts.Put(t, r.Ref.String(), r), refundNews(r).put(t))
}
