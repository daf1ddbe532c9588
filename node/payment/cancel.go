package payment

import (
	"context"
	"errors"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
)

// CancelTopic is that of the message whose body is a [Cancellation].
const CancelTopic = "receipt/cancel"

// Cancellation says that the payment of a receipt was refunded. Keys are append only.
type Cancellation struct {
	Payment digest.Digest `cbor:"1,keyasint"`
	At      int64         `cbor:"2,keyasint"` // Unix milliseconds
	Reason  string        `cbor:"3,keyasint"`
}

// CancelRefunded cancels the receipts of the payments of a dossier that were taken back. Call it in the transaction
// that stores the refund.
func CancelRefunded(t *store.Tx, s dossier.State) (err error) {
	for _, p := range s.Bill.Payments {
		if p.Back > 0 {
			err = errors.Join(err, Cancellation{p.ID, p.Back, p.Reason}.record(t, p.Office, s.Office))
		}
	}
	return err
}

// record cancels the receipt, and recalls the sheets that some offices have printed of it. The deposit keeps an old
// disk from making it valid again.
func (c Cancellation) record(t *store.Tx, printers ...string) error {
	r, in, err := locate(t, byPayment, c.Payment.String())
	if in == nil || r.CancelledAt > 0 {
		return err
	}
	for _, ref := range stampRefs(t, r) {
		for _, office := range printers {
			err = errors.Join(err, store.RecallsOf(t).Issue(store.Recall{Ref: ref, Office: office, At: c.At}))
		}
	}
	return errors.Join(err, c.apply(in), lifecycle.Book(receipts).Deposit(in, c.Payment.String(), c.At, c))
}

func (c Cancellation) apply(t *store.Tx) error {
	r, kept, err := receiptFor(t, c.Payment)
	if !kept || r.CancelledAt > 0 {
		return err
	}
	r.CancelledAt = c.At
	r.Reason = c.Reason
	return putRefunded(t, r)
}

// TellKeepers calls send for each refund between two states of a bill whose receipt another office keeps. That
// happens after a split, and after an undone merger.
func (d *Drawer) TellKeepers(before, after dossier.Bill, send func(to string, c Cancellation) error) (err error) {
	for i, old := range before.Payments {
		p := after.Payments[i]
		_, numbered := receipt.RefOf(p.Paid)
		_, collected := receipt.CollectionOf(p.Paid)
		if p.Back == old.Back || !numbered && !collected {
			continue
		}
		if books := d.till.Books(directory.OfficeCode(p.Office)); !books.AreHere() {
			err = errors.Join(err, send(string(books.Keeper()), Cancellation{p.ID, p.Back, p.Reason}))
		}
	}
	return err
}

func (tl *Service) takeCancellation(_ context.Context, from string, c Cancellation) (none ledger.Change, _ error) {
	var r receipt.Receipt
	books := tl.Books("")
	err := tl.Store.View(func(t *store.Tx) error {
		found, in, err := locate(t, byPayment, c.Payment.String())
		if in != nil {
			r = found
			books.former = in.InheritedFrom()
		}
		return err
	})
	if err != nil || r.At == 0 {
		return none, err
	}
	issuer := string(books.Office())
	if !tl.Routes.MayHold(from, issuer, r.Code) || c.At <= 0 {
		return none, message.Refuse("only an office that took a dossier over cancels its receipt", nil)
	}
	return ledger.Change{Extra: func(t *store.Tx) error { return c.record(t, issuer, string(tl.Code)) }}, nil
}
