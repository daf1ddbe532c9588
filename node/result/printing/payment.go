package printing

import (
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/letter"
	"motcua/node/payment/receipt"
)

// addPayment words a payment or refund. The amount of a part refund is what goes back, for the person signs for it.
func addPayment(d *draft, l letter.Letter, chain []dossier.Signed) {
	vi := i18n.VI
	d.amount = l.Payment.Amount
	rest := restOf(chain, l.Length-1)
	if rest.Amount > 0 && rest.Amount < l.Payment.Amount && rest.Means == l.Payment.Means {
		d.amount -= rest.Amount
		d.edition = vi.T("letter.part_refund")
		d.more = []layout.Block{
			{Label: vi.T("letter.part_paid"), Text: vi.Money(l.Payment.Amount)},
			{Label: vi.T("letter.part_back"), Text: vi.Money(d.amount), Bold: true},
			{Label: vi.T("letter.part_rest"), Text: vi.Money(rest.Amount)},
			{Label: vi.T("letter.part_receipt"), Text: receiptWords(rest)},
		}
	}
	d.values["amount"] = vi.Money(d.amount)
	d.values["receipt"] = receiptWords(l.Payment)
	d.values["means"] = i18n.Upper(vi.T("method." + l.Payment.Means.Name()))
}

func receiptWords(p dossier.Paid) string {
	return strings.Replace(p.Receipt(), receipt.CollectionSeries+" ", i18n.VI.T("bl.by_collection")+" ", 1)
}

// restOf is the payment that replaces the refund at a place of a chain, zero for none. One action writes both, so the
// letter never changes. Of several refunds in one action, only the first can leave a rest.
func restOf(chain []dossier.Signed, at int) (none dossier.Paid) {
	if chain[at].Event.Kind != action.Refunded {
		return none
	}
	if chain[at-1].Event.Kind == action.Refunded && continuesAction(chain, at) {
		return none
	}
	for i := at + 1; i < len(chain) && continuesAction(chain, i); i++ {
		switch e := chain[i].Event; e.Kind {
		case action.Paid:
			return dossier.FactsOf(e).Payment
		case action.Refunded, action.Charged:
		default:
			return none
		}
	}
	return none
}

// continuesAction tells whether an event was written with the one before it. [dossier.Act.After] dates such events a
// millisecond apart.
func continuesAction(chain []dossier.Signed, i int) bool {
	before, e := chain[i-1].Event, chain[i].Event
	return e.Actor.Account == before.Actor.Account && (e.At == before.At || e.At == before.At+1)
}
