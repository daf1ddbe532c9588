package till

import (
	"errors"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/ereceipt"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/store"
)

// Aged walks the receipts and their summaries, for the end of their retention. What the tax office has not accepted
// stays, as does a provider's receipt that needs something. So do the last numbers of the series, and the closings of
// the cash, which name no payer. Nothing waits in inherited books, for their keeper cannot send it.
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
			err = errors.Join(err, byDay.Delete(t, string(n.Day)+"/"+name), unreported.Delete(t, n.name()))
		}
		return errors.Join(err, receipts.Delete(t, name), files.Delete(t, name), byLookup.Delete(t, r.Lookup),
			byPayment.Delete(t, r.Payment.String()), byPayer.Delete(t, payerName(r)),
			unsigned.Delete(t, name), queue.Delete(t, queueName(r)),
			dropSheets(t, r),
			lifecycle.Book(receipts).Withdraw(t, r.Payment.String()))
	}
	waits = waits && t.InheritedFrom() == ""
	at := max(r.At, r.CancelledAt)
	return store.Aged{At: at, About: []digest.Digest{r.Chain}, Unsettled: waits, Delete: remove}, err
}

// dropSheets deletes what package press keeps of a receipt. That package stands above this one.
func dropSheets(t *store.Tx, r ereceipt.Receipt) error {
	name := sheetKind + "/" + r.Payment.String() + "/"
	return errors.Join(t.Prints().Drop("pdf/"+name), t.Prints().Drop("words/"+name))
}

func agedReport(t *store.Tx, name string, r Report) (store.Aged, error) {
	return store.Aged{
		At: r.Summary.At, Unsettled: !r.IsSettled() && t.InheritedFrom() == "",
		Delete: func() error {
			return errors.Join(reports.Delete(t, name), files.Delete(t, name), unsent.Delete(t, name))
		},
	}, nil
}

func agedExtract(t *store.Tx, name string, x Extract) (store.Aged, error) {
	a := store.Aged{About: []digest.Digest{x.Chain}}
	bookings := slices.Concat(x.Bookings, x.Forked)
	for _, b := range bookings {
		a.At = max(a.At, b.At)
	}
	a.Delete = func() error {
		err := extracts.Delete(t, name)
		for _, b := range bookings {
			err = errors.Join(err, extractDays.Delete(t, x.dayName(b)))
		}
		return err
	}
	return a, nil
}
