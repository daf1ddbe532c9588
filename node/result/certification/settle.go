package certification

import (
	"context"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/certentry"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Fees corrects bills.
type Fees interface {
	Drawer() *payment.Drawer
	Correct(context.Context, directory.Account, *ledger.Batch, *payment.Drawer, payment.Correction) error
}

// Settlement is how a clerk settles a [Balance].
type Settlement struct {
	Difference     int64         // as the clerk saw it; another one is refused
	Means          dossier.Means // by which it is taken; 0 leaves it owed
	Series, Number string        // of a receipt that was made outside this node
	Exemption      string        // the ground on which the entries that are made again cost nothing
}

// cashier corrects a bill in one commit. Close it after that.
type cashier struct {
	books  *Books
	actor  directory.Account
	drawer *payment.Drawer
}

func (c *cashier) close() {
	if c.drawer != nil {
		c.drawer.Close()
	}
}

func (c *cashier) correct(ctx context.Context, batch *ledger.Batch, to payment.Correction) error {
	c.close() // of an attempt that was not committed
	c.drawer = c.books.Fees.Drawer()
	before := batch.State
	if err := c.books.Fees.Correct(ctx, c.actor, batch, c.drawer, to); err != nil {
		return err
	}

	confirmed, err := c.books.SecondOfficer.RequireForRefund(ctx, c.actor, &before, batch.State.Bill, batch.Change.Events)
	batch.Change.Also(confirmed)
	return err
}

func (c *cashier) settle(ctx context.Context, batch *ledger.Batch, b Balance, in Settlement, reason string) error {
	if in.Difference != b.Difference() {
		return refusal(dossier.RuleAmount, "settle.moved")
	}
	return c.correct(ctx, batch, payment.Correction{
		Total: b.Due, Reason: reason, Refunds: b.Refunds(), Means: in.Means, Series: in.Series, Number: in.Number,
	})
}

// charge prices entries, and corrects the bill if they replace others. Without a settlement no money moves, and the
// fees of other struck entries stay on the bill.
func (c *cashier) charge(
	ctx context.Context, batch *ledger.Batch, earlier, entries []certentry.Entry, in *Settlement,
) error {
	bill := batch.Plan.Bill(batch.State)
	exempt := in != nil && in.Exemption != ""
	changed := priceAgain(batch.State, batch.Plan, earlier, entries, exempt)
	if len(earlier) == 0 {
		return nil
	}
	balance := balanceAfter(bill, earlier, entries)
	reason := i18n.VI.T("settle.why_again", numbersOf(unreplaced(earlier)))
	if exempt {
		reason = i18n.VI.T("till.exempt", in.Exemption)
	}
	if in != nil {
		return c.settle(ctx, batch, balance, *in, reason)
	}
	unbooked := bill.Total() - BalanceOf(bill, earlier).Due
	refunded := slices.ContainsFunc(bill.Payments, func(p dossier.Payment) bool { return p.Back > 0 })
	if !changed && (unbooked > 0 || !refunded) {
		return nil
	}
	var waiting uint64
	for _, e := range unreplaced(earlier) {
		if slices.ContainsFunc(entries, func(x certentry.Entry) bool { return x.Replaces == e.Ref }) {
			unbooked -= min(unbooked, e.Fee)
		} else {
			waiting += e.Fee
		}
	}
	return c.correct(ctx, batch, payment.Correction{Total: balance.Due + min(waiting, unbooked), Reason: reason})
}

func numbersOf(entries []certentry.Entry) string {
	var all []string
	for _, e := range entries {
		all = append(all, certentry.Digits(e.Ref.Number))
	}
	return strings.Join(all, ", ")
}

// EnterAgain is [Books.EnterFor] that settles the difference in the same commit: see [Books.Quote]. A struck entry
// that is not made again is refunded.
func (b *Books) EnterAgain(
	ctx context.Context, actor directory.Account, chain digest.Digest, typed []certentry.Entry, in Settlement,
	token string,
) error {
	return b.enterFor(ctx, actor, chain, typed, &in, token)
}

// Settle makes book, bill and payments of a dossier agree, as a desk officer: see [BalanceOf]. The same token again
// has no effect.
func (b *Books) Settle(
	ctx context.Context, actor directory.Account, chain digest.Digest, in Settlement, token string,
) error {
	unlock, err := b.lock(ctx)
	if err != nil {
		return err
	}
	defer unlock()
	desk := cashier{books: b, actor: actor}
	defer desk.close()
	return b.Batches.Do(ctx, actor, action.Refunded, chain, token, func(batch *ledger.Batch, by dossier.Act) error {
		if !isDeskOfficer(by) {
			return ErrDenied
		}
		c, err := b.CaseOf(chain)
		if err != nil {
			return err
		}
		reason := i18n.VI.T("settle.why_overpaid")
		if struck := unreplaced(c.Entries); len(struck) > 0 {
			reason = i18n.VI.T("settle.why_struck", numbersOf(struck))
		}
		err = desk.settle(ctx, batch, BalanceOf(batch.Plan.Bill(batch.State), c.Entries), in, reason)
		b.followBatch(batch)
		return err
	})
}

// followBatch has all entries of a dossier name the receipts that stand after a batch.
func (b *Books) followBatch(batch *ledger.Batch) {
	batch.Change.Also(func(t *store.Tx) error {
		_, now, err := ledger.ReadChain(t, batch.State.Chain) // a batch without events may be behind a payment
		if err != nil {
			return err
		}
		return b.FollowBill(t, now, now, batch.Plan)
	})
}
