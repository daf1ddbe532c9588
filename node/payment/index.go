package payment

import (
	"fmt"
	"slices"

	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

func indexReceipt(_ *store.Tx, name string, r receipt.Receipt) ([]lifecycle.Entry, error) {
	all := []lifecycle.Entry{
		lifecycle.EntryIn(byLookup, r.Lookup, r.Ref),
		lifecycle.EntryIn(byPayment, r.Payment.String(), r.Ref),
	}
	for _, n := range newsOf(r) {
		all = append(all, lifecycle.EntryIn(byDay, string(n.Day)+"/"+name, r.Ref))
	}
	if awaitsSignature(r) {
		all = append(all, lifecycle.EntryIn(unsigned, name, r.Ref))
	}
	if q, waits := queuedOf(r); waits {
		all = append(all, lifecycle.EntryIn(queue, fmt.Sprintf("%015d/%s", r.At, name), q))
	}
	return all, nil
}

func awaitsSignature(r receipt.Receipt) bool { return r.SignedAt == 0 && !r.AtProvider() }

func indexReport(_ *store.Tx, name string, r Report) ([]lifecycle.Entry, error) {
	if r.IsSettled() {
		return nil, nil
	}
	return []lifecycle.Entry{lifecycle.EntryIn(unsent, name, name)}, nil
}

func indexExtract(_ *store.Tx, name string, x Extract) (all []lifecycle.Entry, _ error) {
	for _, b := range slices.Concat(x.Bookings, x.Forked) {
		all = append(all, lifecycle.EntryIn(extractDays, string(b.day())+"/"+name, x.Chain))
	}
	return all, nil
}
