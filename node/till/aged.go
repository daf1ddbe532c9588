package till

import (
	"errors"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/ereceipt"
	"motcua/node/store"
	"motcua/node/taxoffice"
)

// Aged walks the receipts and their summaries, for the end of their retention. What the tax office has not accepted
// stays, as does a provider's receipt that needs something. So do the last numbers of the series, and the closings of
// the cash, which name no payer.
func Aged() []store.Walk { return []store.Walk{receipts.Walk(agedReceipt), reports.Walk(agedReport)} }

func agedReceipt(t *store.Tx, name string, r ereceipt.Receipt) (store.Aged, error) {
	all := []news{{Day: r.Day(), Ref: r.Ref}}
	if r.CancelledAt != 0 {
		all = append(all, news{directory.DateOf(time.UnixMilli(r.CancelledAt)), r.Ref, true})
	}
	_, waits, err := unsigned.Get(t, name)
	_, inQueue, errQueue := queue.Get(t, queueName(r))
	waits, err = waits || inQueue, errors.Join(err, errQueue)
	for _, n := range all {
		_, untold, errNews := unreported.Get(t, n.name())
		waits, err = waits || untold, errors.Join(err, errNews)
	}
	remove := func() (err error) {
		for _, n := range all {
			err = errors.Join(err, byDay.Delete(t, string(n.Day)+"/"+name))
		}
		return errors.Join(err, receipts.Delete(t, name), files.Delete(t, name), byLookup.Delete(t, r.Lookup),
			byPayment.Delete(t, r.Payment.String()))
	}
	at := max(r.At, r.CancelledAt)
	return store.Aged{At: at, About: []digest.Digest{r.Chain}, Unsettled: waits, Delete: remove}, err
}

func agedReport(t *store.Tx, name string, r Report) (store.Aged, error) {
	return store.Aged{
		At: r.Summary.At, Unsettled: r.Status != taxoffice.Accepted,
		Delete: func() error { return errors.Join(reports.Delete(t, name), files.Delete(t, name)) },
	}, nil
}
