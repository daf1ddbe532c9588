package certification

import (
	"errors"
	"strings"

	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// FollowBill gives the entries of a dossier their shares of its bill, and the receipts that stand. Call it in the
// transaction that changes the bill. A lower fee first comes off struck entries. A closed year gets remarks.
func (b *Books) FollowBill(t *store.Tx, before, after dossier.State, pl dossier.Plan) error {
	entries, err := EntriesOf(t, after.Chain)
	if err != nil || len(entries) == 0 {
		return ledger.UnlessDamaged(err) // a damaged book stops no payment
	}
	return b.follow(t, entries, billChange(before, after, pl), func(e certentry.Entry) uint64 {
		return price(after, pl, e)
	})
}

func (b *Books) follow(t *store.Tx, entries []certentry.Entry, c BillChange, cost func(certentry.Entry) uint64) error {
	total := c.Total
	if len(unreplaced(entries)) > 0 {
		total = min(total, feesOf(entries)+c.Raise)
	}
	var open []certentry.Entry
	for _, e := range entries {
		switch fixed, err := b.isFixed(t, e); {
		case err != nil:
			return err
		case e.Struck != nil:
		case fixed:
			total -= min(total, e.Repriced().Fee)
		default:
			open = append(open, e)
		}
	}
	for i, fee := range shares(open, total, cost) {
		if err := b.setFee(t.Inherited(string(open[i].From)), open[i], fee, c.Receipts); err != nil {
			return err
		}
	}
	return nil
}

// isFixed tells whether a fee cannot change here: the entry takes no more remarks, or its books are not all here.
func (b *Books) isFixed(t *store.Tx, e certentry.Entry) (bool, error) {
	if isFull(e) || e.From == "" {
		return isFull(e), nil
	}
	awaited, err := b.awaits(t.Inherited(string(e.From)), e.From)
	return awaited || !b.isKeeper(e.From), err
}

// shares splits a total. Entries keep their fees if those add up to it, or get their prices if those do.
func shares(entries []certentry.Entry, total uint64, cost func(certentry.Entry) uint64) []uint64 {
	var fees, prices []uint64
	var priced uint64
	for i, e := range entries {
		fees = append(fees, e.Repriced().Fee)
		prices = append(prices, cost(e))
		priced += prices[i]
	}
	if feesOf(entries) != total && priced == total {
		return prices
	}
	return payment.Fit(fees, total)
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

// feeChanges are the changes of fees that their month's tally does not have. They are kept like [deductions].
const feeChanges = store.Book[feeChange]("certify/fees")

// feeChange is an entry's fee since a merger. Keys are append only.
type feeChange struct {
	Ref     certentry.Ref `cbor:"1,keyasint"` // zero once the entry is destroyed
	By      int64         `cbor:"2,keyasint"` // đồng more than the tally has
	Fee     uint64        `cbor:"3,keyasint"`
	Receipt string        `cbor:"4,keyasint,omitempty"`
}

// detachFeeChange leaves of a destroyed entry's change only what the tally needs. Otherwise [feeArrived] could write
// the entry at a reopened office, and that version would win over its destruction.
func detachFeeChange(t *store.Tx, e certentry.Entry) error {
	c, found, err := feeChanges.Get(t, monthEntryKey(e))
	if err != nil || !found {
		return err
	}
	return feeChanges.Put(t, monthEntryKey(e), feeChange{By: c.By, Fee: c.Fee})
}

// setFee changes an entry and its tally. What a closing has signed stays, and gets a remark.
func (b *Books) setFee(t *store.Tx, e certentry.Entry, fee uint64, receipt string) error {
	if was := e.Repriced(); was.Fee == fee && was.Receipt == receipt {
		return nil
	}
	c, _, err := covers.Get(t, e.Ref.Series.String())
	if err != nil {
		return err
	}
	if _, repriced := e.LastRemark(certentry.Repriced); repriced || c.Closing != nil {
		return addRemark(t, &e, certentry.Remark{Kind: certentry.Repriced, At: b.Now().UnixMilli(), Fee: fee, Text: receipt})
	}
	change := int64(fee) - int64(e.Fee)
	e.Fee = fee
	e.Receipt = receipt
	if err := replace(t, e); err != nil {
		return err
	}
	if b.wasMerged(b.writer(t)) {
		name := monthEntryKey(e)
		earlier, _, err := feeChanges.Get(t, name)
		return errors.Join(err, feeChanges.Put(t, name, feeChange{e.Ref, earlier.By + change, fee, receipt}))
	}
	if change == 0 {
		return nil
	}
	month, _, err := tallies.Get(t, monthKey(e))
	month.Fees = uint64(int64(month.Fees) + change)
	return errors.Join(err, tallies.Put(t, monthKey(e), month))
}
