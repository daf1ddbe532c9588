package payment

import (
	"errors"
	"slices"

	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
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
	case lifecycle.Book(setups): // telling the last number saves the setup too, which is no change of it
		var same bool
		_, err := lifecycle.Combine(v, func(ours, theirs Setup) error {
			same = ours.Issuer == theirs.Issuer && ours.Provider == theirs.Provider && ours.Since == theirs.Since
			return nil
		})
		return same, err
	case lifecycle.Book(gaps):
		return lifecycle.Combine(v, func(ours, theirs Gap) error {
			ours.Last = max(ours.Last, theirs.Last)
			return gaps.Put(t, v.Row.Name, ours)
		})
	case lifecycle.Book(receipts):
		return lifecycle.Combine(v, func(ours, theirs receipt.Receipt) error {
			return rejoinReceipt(t, v, &ours, &theirs)
		})
	case lifecycle.Book(unreported):
		// A number that was given twice must not report the other payer's receipt again.
		n, err := store.DecodeBytes[news](v.Theirs)
		return !isSameReceipt(t, v.Backup(), n.Ref.String()), err
	case lifecycle.Book(files):
		if _, isReceipt, err := receipts.Get(t, v.Row.Name); !isReceipt {
			return false, err
		}
		if !isSameReceipt(t, v.Backup(), v.Row.Name) {
			return true, nil
		}
		return true, v.Take()
	case lifecycle.Book(reports), lifecycle.Book(closings):
		if v.Both {
			return true, lifecycle.Conflict(v.Row.Name)
		}
		return rejoinDaily(t, v)
	}
	return false, nil
}

// rejoinReceipt takes the backup's receipt if this node has only made it again, signed it, or heard of its refund.
func rejoinReceipt(t *store.Tx, v store.Versions, ours, theirs *receipt.Receipt) (err error) {
	refundedHere := ours.CancelledAt != 0 && ours.CancelledAt != theirs.CancelledAt
	replacedHere := ours.ReplacedBy.Number != 0 && ours.ReplacedBy != theirs.ReplacedBy
	numberedHere := len(ours.Numbers()) > 0 && !slices.Equal(ours.Numbers(), theirs.Numbers())
	if ours.Payment != theirs.Payment || refundedHere || replacedHere || numberedHere {
		return lifecycle.Conflict(v.Row.Name + " (" + theirs.Code + ")")
	}

	if theirs.ReplacedBy.Number != 0 { // the replacement's line reports the refund
		err = unreported.Delete(t, refundNews(*theirs).name())
	}
	return errors.Join(err, v.Take())
}

func isSameReceipt(t, backup *store.Tx, name string) bool {
	ours, _, _ := receipts.Get(t, name)
	theirs, _, _ := receipts.Get(backup, name)
	return ours.Payment == theirs.Payment
}
