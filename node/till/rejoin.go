package till

import (
	"errors"

	"motcua/node/ereceipt"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/store"
)

// rejoin is the [lifecycle.Rejoin] of receipts and their series.
func rejoin(t *store.Tx, v store.Versions) (bool, error) {
	if v.Theirs == nil {
		return false, nil
	}

	switch v.Place {
	case lifecycle.Book(counts):
		return lifecycle.Combine(v, func(ours, theirs count) error {
			ours.Last = max(ours.Last, theirs.Last)
			return counts.Put(t, v.Row.Name, ours)
		})
	case lifecycle.Book(gaps):
		return lifecycle.Combine(v, func(ours, theirs Gap) error {
			ours.Last = max(ours.Last, theirs.Last)
			return gaps.Put(t, v.Row.Name, ours)
		})
	case lifecycle.Book(receipts):
		return lifecycle.Combine(v, func(ours, theirs ereceipt.Receipt) error {
			standsIn := ours.Recovered && ours.Payment == theirs.Payment && ours.CancelledAt <= theirs.CancelledAt
			if !standsIn {
				return lifecycle.Conflict(v.Row.Name + " (" + theirs.Code + ")")
			}
			return errors.Join(v.Take(), byLookup.Delete(t, ours.Lookup))
		})
	case lifecycle.Book(byLookup), lifecycle.Book(byPayment):
		// A number that was given twice must not lead to the other payer's receipt.
		ref, err := store.DecodeBytes[ereceipt.Ref](v.Theirs)
		return !isSameReceipt(t, v.Backup(), ref.String()), err
	case lifecycle.Book(files):
		if _, isReceipt, err := receipts.Get(t, v.Row.Name); !isReceipt {
			return false, err
		}
		if !isSameReceipt(t, v.Backup(), v.Row.Name) {
			return true, nil
		}
		return true, errors.Join(v.Take(), unsigned.Delete(t, v.Row.Name))
	case lifecycle.Book(reports), lifecycle.Book(closings):
		if v.Both {
			return true, lifecycle.Conflict(v.Row.Name)
		}
	}
	return false, nil
}

func isSameReceipt(t, backup *store.Tx, name string) bool {
	ours, _, _ := receipts.Get(t, name)
	theirs, _, _ := receipts.Get(backup, name)
	return ours.Payment == theirs.Payment
}
