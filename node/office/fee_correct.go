package office

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/payment"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// RefundPart gives part.Amount of a payment back, up to all of it, and lowers the fee by as much. The rest gets a
// replacement receipt. Series and Number of part name that one, where it was made outside this node.
func (bs Batches) RefundPart(
	ctx context.Context, actor directory.Account, chain digest.Digest, of dossier.Refunded, part dossier.Paid,
	token string,
) error {
	return bs.Acts.performFee(ctx, actor, action.Refunded, chain, token, []any{of, part}, func(f feeAct) error {
		c, err := payment.Refunding(f.Plan.Bill(f.State), of.Payment, part.Amount)
		if err != nil {
			return err
		}
		c.Reason = env.Visible(of.Reason)
		c.Series = part.Series
		c.Number = part.Number
		_, err = f.drawer.Correct(ctx, f.State, f.Plan, f.act, c, f.add)
		return err
	})
}

// corrector corrects a bill within another service's commit.
type corrector struct{ acts *Acts }

func (co corrector) Drawer() *payment.Drawer { return co.acts.Till.Drawer() }

// Correct adds the events and receipts of a correction to a batch.
func (co corrector) Correct(
	ctx context.Context, actor directory.Account, b *ledger.Batch, d *payment.Drawer, c payment.Correction,
) error {
	ac := co.acts
	if why := ac.Desk.FeeClosed(action.Charged, b.State); why != nil {
		return why
	}
	before := b.State.Bill
	by := ac.Rights.ActOn(actor, account.WorksFor(action.Charged, b.Plan, b.State)...)
	after, err := d.Correct(ctx, b.State, b.Plan, by, c, func(e dossier.Event) (dossier.State, error) {
		err := ac.Add(ctx, b, e)
		return b.State, err
	})
	if err != nil {
		return err
	}
	return ac.followReceipts(ctx, &b.Change, d, before, after)
}
