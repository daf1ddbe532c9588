package dataset

import (
	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/store"
)

// addExtracted adds the payments of a dossier that is destroyed, or is at another successor. They name no person.
func (b *builder) addExtracted(t *store.Tx, id digest.Digest) error {
	all, err := payment.ExtractsOf(t, id)
	for _, x := range all {
		if p, _ := b.Catalogue.Procedure(x.Procedure, x.Version); !b.terms.covers(p.Field) {
			continue
		}
		s := subject{purpose: b.terms.Purpose, source: string(b.Code),
			Root: dossier.State{Chain: id, Code: x.Code, Office: x.Root, Length: x.Length}}
		s.readReceipts(t, x.Payments)
		for _, p := range x.Payments {
			b.merge(s.paymentRow(p))
		}
	}
	return err
}

// countedBill returns the bill of a dossier with what only a late backup has paid or refunded.
func countedBill(t *store.Tx, id digest.Digest, bill dossier.Bill) (dossier.Bill, error) {
	all, err := payment.ExtractsOf(t, id)
	if len(all) > 0 && len(all[0].Forked) > 0 {
		bill.Payments = all[0].Payments
	}
	return bill, err
}

// readReceipts finds the series and numbers of payments, whose events may have only a collection code.
func (s *subject) readReceipts(t *store.Tx, payments []dossier.Payment) {
	s.receipts = map[string]string{}
	for _, p := range payments {
		s.receipts[p.Receipt()] = payment.WithNumbers(t, s.Root.Chain, p.Receipt())
	}
}
