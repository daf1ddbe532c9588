package certify

import (
	"errors"
	"fmt"
	"strings"

	"motcua/node/dossier"
	"motcua/node/internal/certification/certbook"
	"motcua/node/ledger"
	"motcua/node/store"
	"motcua/node/till"
)

// FollowBill gives the entries of a dossier their shares of its bill, and the receipts that stand. Call it in the
// transaction that changes the bill. A lower fee first comes off struck entries. A closed year stays as it is.
func (b *Books) FollowBill(t *store.Tx, before, after dossier.State, pl dossier.Plan) error {
	entries, err := EntriesOf(t, after.Chain)
	if err != nil || len(entries) == 0 {
		return ledger.UnlessDamaged(err) // a damaged book stops no payment
	}
	bill := pl.Bill(after)
	raise := bill.Total() - min(bill.Total(), pl.Bill(before).Total())
	total := min(bill.Total(), BalanceOf(bill, entries).Due+raise)
	var open []certbook.Entry
	for _, e := range entries {
		switch fixed, err := b.isFixed(t, e); {
		case err != nil:
			return err
		case e.Struck != nil:
		case fixed:
			total -= min(total, e.Fee)
		default:
			open = append(open, e)
		}
	}
	for i, fee := range shares(after, pl, open, total) {
		if err := b.setFee(t.Inherited(string(open[i].From)), open[i], fee, receiptsOf(bill)); err != nil {
			return err
		}
	}
	return nil
}

// isFixed tells whether this office cannot change an entry: its year is closed, or its books are not all here.
func (b *Books) isFixed(t *store.Tx, e certbook.Entry) (bool, error) {
	t = t.Inherited(string(e.From))
	c, _, err := covers.Get(t, e.Ref.Series.String())
	if err != nil || c.Closing != nil || e.From == "" {
		return c.Closing != nil, err
	}
	awaited, err := b.awaits(t, e.From)
	return awaited || !b.isKeeper(e.From), err
}

// shares splits a total. Entries keep their fees if those add up to it, or get their prices if those do.
func shares(s dossier.State, pl dossier.Plan, entries []certbook.Entry, total uint64) []uint64 {
	var fees, prices []uint64
	var priced uint64
	for i, e := range entries {
		fees = append(fees, e.Fee)
		prices = append(prices, price(s, pl, e))
		priced += prices[i]
	}
	if feesOf(entries) != total && priced == total {
		return prices
	}
	return till.Fit(fees, total)
}

func receiptsOf(bill dossier.Bill) string {
	var all []string
	for _, paid := range bill.Payments {
		if paid.Back == 0 && paid.Number != "" {
			all = append(all, strings.TrimSpace(paid.Receipt()))
		}
	}
	return strings.Join(all, ", ")
}

// feeChanges are the changes of fees that their month's tally does not have, in đồng. They are kept like [deductions].
const feeChanges = store.Book[int64]("certify/fees")

func (b *Books) setFee(t *store.Tx, e certbook.Entry, fee uint64, receipt string) error {
	if e.Fee == fee && e.Receipt == receipt {
		return nil
	}
	change := int64(fee) - int64(e.Fee)
	e.Fee = fee
	e.Receipt = receipt
	if err := replace(t, e); err != nil || change == 0 {
		return err
	}
	if b.wasMerged(b.writer(t)) {
		name := fmt.Sprintf("%s/%d", monthKey(e), e.Ref.Number)
		earlier, _, err := feeChanges.Get(t, name)
		return errors.Join(err, feeChanges.Put(t, name, earlier+change))
	}
	month, _, err := tallies.Get(t, monthKey(e))
	month.Fees = uint64(int64(month.Fees) + change)
	return errors.Join(err, tallies.Put(t, monthKey(e), month))
}
