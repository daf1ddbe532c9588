package printing

import (
	"fmt"

	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// commitSpan bounds how far apart the events of one commit are dated, in milliseconds.
const commitSpan = 1000

// addMoved words a refund that has moved to another dossier. The person signs only for what the right dossier did
// not need. Other letters stay as they are.
func (p *Printer) addMoved(d *draft, l letter.Letter, t ledger.Tree) error {
	vi, code := i18n.VI, t.Root.ChangedTo
	reason := vi.T("change.moved", code)
	if t.Root.IsInError() {
		code = t.Root.ReceivedAgainAs
		reason = vi.T("in_error.moved", code)
	}
	if code == "" || l.Reason != reason {
		return nil
	}

	moved, err := p.paidUntil(code, t.Chain[l.Length-1].Event.At+commitSpan)
	if err != nil {
		return fmt.Errorf("read what was moved to dossier %s: %w", code, err)
	}

	var before dossier.Bill
	for _, payment := range t.Root.Bill.Payments {
		if payment.Reason == reason {
			payment.Back = 0
			before.Payments = append(before.Payments, payment)
		}
	}

	d.amount = 0
	refunded := dossier.FactsOf(t.Chain[l.Length-1].Event).Undoes
	for _, r := range payment.RefundsDownTo(before, moved) {
		if r.Payment.ID == refunded {
			d.amount = r.Amount
		}
	}

	d.values["amount"] = vi.Money(d.amount)
	d.more = []layout.Block{
		{Label: vi.T("letter.part_paid"), Text: vi.Money(l.Payment.Amount)},
		{Label: vi.T("letter.part_moved", code), Text: vi.Money(l.Payment.Amount - d.amount)},
		{Label: vi.T("letter.part_back"), Text: vi.Money(d.amount), Bold: true},
	}
	return nil
}

// paidUntil sums the payments that were made for a dossier up to a time in Unix milliseconds, refunded or not.
func (p *Printer) paidUntil(code string, at int64) (sum uint64, _ error) {
	var s dossier.State
	err := p.Store.View(func(t *store.Tx) error {
		row, err := t.Rows().ByCode(code)
		if err != nil {
			return err
		}

		_, s, err = ledger.ReadChain(t, row.Chain)
		return err
	})

	for _, payment := range s.Bill.Payments {
		if payment.At <= at {
			sum += payment.Amount
		}
	}
	return sum, err
}
