package till

import (
	"errors"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/record"
	"motcua/crypto/wire"
	"motcua/directory"
	"motcua/node/ereceipt"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/ledger"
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
			return rejoinReceipt(t, v, &ours, &theirs)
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
		return rejoinDaily(t, v)
	}
	return false, nil
}

// rejoinReceipt takes the backup's receipt if this node has only made it again, signed it, or heard of its refund.
func rejoinReceipt(t *store.Tx, v store.Versions, ours, theirs *ereceipt.Receipt) (err error) {
	refundedHere := ours.CancelledAt != 0 && ours.CancelledAt != theirs.CancelledAt
	replacedHere := ours.ReplacedBy.Number != 0 && ours.ReplacedBy != theirs.ReplacedBy
	numberedHere := len(ours.Numbers()) > 0 && !slices.Equal(ours.Numbers(), theirs.Numbers())
	if ours.Payment != theirs.Payment || refundedHere || replacedHere || numberedHere {
		return lifecycle.Conflict(v.Row.Name + " (" + theirs.Code + ")")
	}

	if ours.Lookup != theirs.Lookup {
		err = byLookup.Delete(t, ours.Lookup)
	}
	if theirs.ReplacedBy.Number != 0 { // the replacement's line reports the refund
		refund := news{directory.DateOf(time.UnixMilli(theirs.CancelledAt)), theirs.Ref, true}
		err = errors.Join(err, unreported.Delete(t, refund.name()))
	}
	return errors.Join(err, v.Take())
}

// rejoinDaily takes a summary or closing of the backup, and names a conflict if one that was made here repeats a line
// of it. Both stay, for both may have left the office.
func rejoinDaily(t *store.Tx, v store.Versions) (settled bool, err error) {
	var twins []string
	if v.Place == lifecycle.Book(reports) {
		twins, err = twinsOf(t, v, reports, Report.lines)
	} else {
		twins, err = twinsOf(t, v, closings, eventsOfClosing)
	}
	if err != nil || len(twins) == 0 {
		return false, ledger.UnlessDamaged(err)
	}

	if err := errors.Join(v.Take(), summaryArrived(t, v.Place, v.Row.Name)); err != nil {
		return false, err
	}
	return true, lifecycle.Conflict(v.Row.Name + ", " + strings.Join(twins, ", "))
}

// twinsOf names the rows of the same day that the backup lacks, and that share a line with the backup's row.
func twinsOf[T any, L comparable](
	t *store.Tx, v store.Versions, book store.Book[T], lines func(T) []L,
) (twins []string, _ error) {
	row, err := store.DecodeBytes[T](v.Theirs)
	if err != nil {
		return nil, err
	}
	theirs := lines(row)
	isTheirs := func(line L) bool { return slices.Contains(theirs, line) }

	err = book.Each(t, string(dayOfName(v.Row.Name)), "", func(name string, ours T) (bool, error) {
		_, inBackup, err := book.Get(v.Backup(), name)
		if !inBackup && slices.ContainsFunc(lines(ours), isTheirs) {
			twins = append(twins, name)
		}
		return true, err
	})
	return twins, err
}

// lines are those that the report tells the tax office. A stand-in tells none.
func (r Report) lines() (all []lineKey) {
	if r.isStandIn() {
		return nil
	}
	for _, l := range r.Summary.Lines {
		all = append(all, keyOfLine(l))
	}
	return all
}

func eventsOfClosing(signed record.Record) (all []digest.Digest) {
	var c Closing
	_ = wire.Unmarshal(signed.Body, &c) // the self-audit reports one that cannot be read
	for _, e := range c.Entries {
		all = append(all, e.Event)
	}
	return all
}

func isSameReceipt(t, backup *store.Tx, name string) bool {
	ours, _, _ := receipts.Get(t, name)
	theirs, _, _ := receipts.Get(backup, name)
	return ours.Payment == theirs.Payment
}
