package payment

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/numbering"
)

// A receipt that was lost with its payment is entered from its print, with its number and its day. So the tax office
// is told of the same receipt again, and not of a second. The money is in the takings of the day of entering.

// nameLost gives a payment the typed number, if a loss has left that out. Else it leaves the payment as it is.
func (d *Drawer) nameLost(ctx context.Context, p *payment, in Tender, today directory.Date) error {
	ref, electronic := receipt.RefOf(in.Paid)
	day := cmp.Or(in.Day, today)
	if !electronic || day.Validate() != nil {
		return nil
	}
	if err := d.lock(ctx); err != nil {
		return err
	}

	return d.till.Store.View(func(t *store.Tx) error {
		n, setUp, err := numberingOn(t, day)
		if err != nil || !setUp {
			return err
		}
		first, err := n.lostRunOf(t, ref)
		if err != nil || first.Number == 0 {
			return err
		}

		given, err := d.till.isGiven(t, ref)
		if err != nil {
			return err
		}
		if given || slices.ContainsFunc(d.taken, func(other payment) bool { return other.ref == ref }) {
			return label.Refusal(dossier.RuleReceipt, "till.lost_taken", ref.String())
		}

		first.Number--
		before, _, err := receipts.Get(t, first.String())
		if ledger.UnlessDamaged(err) != nil {
			return err
		}
		at, possible := numbering.LostAt(day, before.At, n.Loss)
		if !possible || ref.Series[:2] != n.series[:2] {
			return label.Refusal(dossier.RuleReceipt, "lost.bad_day")
		}

		p.numbering = n
		p.ref = ref
		p.lostAt = at
		return nil
	})
}

// lostRunOf returns the first of the numbers that a loss has left out together with one; zero if none has.
func (n receiptNumbering) lostRunOf(t *store.Tx, ref receipt.Ref) (receipt.Ref, error) {
	if ref.Series == n.series && n.Last < ref.Number && ref.Number <= min(n.Last+n.lost, n.setup.Issuer.Last) {
		return receipt.Ref{Series: n.series, Number: n.Last + 1}, nil
	}

	all, err := gaps.List(t, ref.Series+" ", maxListed)
	i := slices.IndexFunc(all, func(g Gap) bool { return g.First.Number <= ref.Number && ref.Number <= g.Last })
	if err != nil || i < 0 {
		return receipt.Ref{}, err
	}
	if all[i].By == "" {
		return all[i].First, nil
	}

	// An admin has named the last number. Unless that followed a loss, another system has given those before it.
	then, _, err := setups.Get(t, fmt.Sprint(all[i].At))
	if err != nil || !numbering.IsRecent(then.Loss, time.UnixMilli(then.At)) || ref.Number < then.Issuer.First {
		return receipt.Ref{}, err
	}
	return all[i].First, nil
}
