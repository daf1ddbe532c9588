package payment

import (
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// Aged walks the receipts and their summaries, for the end of their retention. What the tax office has not accepted
// stays, as does a provider's receipt that needs something. So do the last numbers of the series, and the closings of
// the cash, which name no payer. Nothing waits in inherited books, for their keeper cannot send it.
func Aged() []store.Walk { return []store.Walk{receipts.Walk(agedReceipt), reports.Walk(agedReport)} }

func agedReceipt(t *store.Tx, name string, r receipt.Receipt) (store.Aged, error) {
	_, isQueued := queuedOf(r)
	waits := isQueued || awaitsSignature(r)
	var err error
	for _, n := range newsOf(r) {
		_, untold, errNews := unreported.Get(t, n.name())
		waits, err = waits || untold, errors.Join(err, errNews)
	}
	remove := func() (err error) {
		for _, n := range newsOf(r) {
			err = errors.Join(err, unreported.Delete(t, n.name()))
		}
		return errors.Join(err, receipts.Delete(t, name), files.Delete(t, name), byPayer.Delete(t, payerName(r)),
			dropSheets(t, r), lifecycle.Book(receipts).Withdraw(t, r.Payment.String()))
	}
	waits = waits && t.InheritedFrom() == ""
	at := max(r.At, r.CancelledAt)
	return store.Aged{At: at, About: []digest.Digest{r.Chain}, Unsettled: waits, Delete: remove}, err
}

// dropSheets deletes what package printing keeps of a receipt. That package stands above this one.
func dropSheets(t *store.Tx, r receipt.Receipt) error {
	name := sheetKind + "/" + r.Payment.String() + "/"
	return errors.Join(t.Prints().Drop("pdf/"+name), t.Prints().Drop("words/"+name))
}

func agedReport(t *store.Tx, name string, r Report) (store.Aged, error) {
	return store.Aged{
		At: r.Summary.At, Unsettled: !r.IsSettled() && t.InheritedFrom() == "",
		Delete: func() error { return errors.Join(reports.Delete(t, name), files.Delete(t, name)) },
	}, nil
}

func agedExtract(t *store.Tx, name string, x Extract) (store.Aged, error) {
	a := store.Aged{About: []digest.Digest{x.Chain}, Delete: func() error { return extracts.Delete(t, name) }}
	for _, b := range slices.Concat(x.Bookings, x.Forked) {
		a.At = max(a.At, b.At)
	}
	return a, nil
}
