package reconcile

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/countersign"
	"motcua/node/store/ledger"
)

// Reopen opens the credits of a dossier again whose payments were taken back as wrongly recorded. What went back to
// the payer stays used. Call it in the transaction that stores a refund, after its events. A repeat has no effect.
func Reopen(t *store.Tx, chain digest.Digest) error {
	events, s, err := ledger.ReadChain(t, chain)
	if err != nil {
		return err
	}

	all, err := transfersOf(t, s.Bill)
	if err != nil || len(all) == 0 {
		return err
	}

	actions, err := countersign.Actions(events)
	for i, x := range all {
		superseded := slices.ContainsFunc(all[i+1:], func(y transfer) bool { return y.makes(x.credit, x.first().Receipt()) })
		if x.credit != "" && !superseded {
			err = errors.Join(err, shrinkUse(t, x, chain, x.standing()+x.paidOut(actions)))
		}
	}
	return err
}

// paidOut is how much of a transfer went back to the payer, in đồng.
func (x transfer) paidOut(actions []countersign.Action) (sum uint64) {
	for i, p := range x.payments {
		at := slices.IndexFunc(actions, func(a countersign.Action) bool { return slices.Contains(a.After.Bill.Payments, p) })
		if p.Back == 0 || at < 0 || !actions[at].PaidOut() {
			continue
		}

		sum += p.Amount
		if i+1 < len(x.payments) {
			sum -= x.payments[i+1].Amount
		}
	}
	return sum
}

// shrinkUse lowers what a credit has paid through a transfer.
func shrinkUse(t *store.Tx, x transfer, chain digest.Digest, to uint64) error {
	t = booksOf(t, x.credit)
	c, _, err := credits.Get(t, x.credit)
	i := slices.IndexFunc(c.Uses, func(u Use) bool { return u.Chain == chain && u.Receipt == x.first().Receipt() })
	if i < 0 || c.Uses[i].Amount <= to {
		return ledger.UnlessDamaged(err)
	}

	if c.SettledBy != "" {
		c.SetAside += c.Rest()
		c.SettledBy = ""
	}

	c.Why = takenBack().Message
	c.Uses[i].Amount = to
	c.Uses = slices.DeleteFunc(c.Uses, func(u Use) bool { return u.Amount == 0 })
	return c.put(t)
}

func takenBack() *dossier.Rule { return refusal("credit.taken_back") }

// ReopenAll follows the refunds that were stored without [Reopen], as earlier releases did.
func (cs *Service) ReopenAll(ctx context.Context) error {
	var chains []digest.Digest
	err := cs.Store.View(func(t *store.Tx) error {
		return credits.Each(t, "", "", func(_ string, c Credit) (bool, error) {
			for _, u := range c.Uses {
				row, _ := t.Rows().Get(u.Chain) // a dossier that is gone has no bill
				if bill, _ := ledger.RowBill(row); countersign.HasRefund(bill) {
					chains = append(chains, u.Chain)
				}
			}
			return true, ctx.Err()
		})
	})

	for _, chain := range chains {
		failed := cs.Store.Update(ctx, func(t *store.Tx) error { return Reopen(t, chain) })
		if ledger.UnlessGone(failed) != nil {
			return fmt.Errorf("reopen the credits of %s: %w", chain.Short(), failed)
		}
	}
	return ledger.UnlessDamaged(err)
}
