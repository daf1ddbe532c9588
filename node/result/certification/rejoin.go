package certification

import (
	"cmp"
	"errors"
	"reflect"
	"strings"

	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/numbering"
)

// rejoin is the [lifecycle.Rejoin] of the books. Entries come first, so tallies are made from them again.
func (b *Books) rejoin(t *store.Tx, v store.Versions) (bool, error) {
	if v.Theirs == nil {
		return false, nil
	}

	switch v.Place {
	case entriesPlace():
		return b.rejoinEntry(t, v)
	case lifecycle.Book(tallies):
		return lifecycle.Combine(v, func(ours, theirs certentry.Tally) error {
			return retally(t, v.Backup(), v.Row.Name, ours.Plus(theirs))
		})
	case lifecycle.Book(lastSigners), lifecycle.Book(opened):
		return v.Both, nil
	case lifecycle.Book(covers):
		return lifecycle.Combine(v, func(ours, theirs cover) error { return rejoinCover(t, v.Row.Name, ours, theirs) })
	}
	return numbers.Rejoin(t, v)
}

// rejoinCover keeps what each disk knows of a series. An old disk notes by itself the numbers that it has lost, and
// that must not undo a closing. Of two closings, this node's stays.
func rejoinCover(t *store.Tx, series string, ours, theirs cover) error {
	closedTwice := ours.Closing != nil && theirs.Closing != nil && ours.Closing.At != theirs.Closing.At
	if closedTwice {
		return lifecycle.Conflict(series)
	}

	ours.Closing = cmp.Or(ours.Closing, theirs.Closing)
	ours.Volume = max(ours.Volume, theirs.Volume)
	if theirs.Seen.Number > ours.Seen.Number {
		ours.Seen = theirs.Seen
	}
	return covers.Put(t, series, ours)
}

func (b *Books) rejoinEntry(t *store.Tx, v store.Versions) (bool, error) {
	row, err := store.DecodeBytes[numbering.Entry[certentry.Entry]](v.Theirs)
	theirs := row.Of
	if err != nil || !v.Both {
		return false, errors.Join(err, logChange(t, theirs))
	}
	if v.Ours == nil { // it was destroyed
		return true, nil
	}

	errSalvage := errors.Join(b.salvageEntry(t, v.Place, v.Theirs), takeLaterBill(t, v.Base, theirs))
	ours, errOurs := find(t, theirs.Ref)
	theirs, err = complete(t, theirs) // what is stored beside an entry is merged by itself
	if err = errors.Join(errSalvage, errOurs, err); err != nil || reflect.DeepEqual(ours, theirs) {
		return true, err
	}
	if ours.Chain != theirs.Chain && !ours.Typed && ours.Doubled == 0 {
		ours.Doubled = theirs.At
		if err := errors.Join(replace(t, ours), doubled.Put(t, keyOf(ours.Ref), ours.Ref)); err != nil {
			return true, err
		}
	}
	return true, lifecycle.Conflict(b.NumberOf(theirs) + " (" + theirs.Code + ")")
}

// takeLaterBill gives an entry the backup's fee and receipts, if this disk has left them as they were in base.
func takeLaterBill(t *store.Tx, base []byte, theirs certentry.Entry) error {
	if base == nil {
		return nil
	}

	was, errBase := store.DecodeBytes[numbering.Entry[certentry.Entry]](base)
	ours, err := find(t, theirs.Ref)
	if err = errors.Join(errBase, err); err != nil {
		return err
	}

	hasBillOf := func(e certentry.Entry) bool { return ours.Fee == e.Fee && ours.Receipt == e.Receipt }
	if !hasBillOf(was.Of) || hasBillOf(theirs) {
		return nil
	}

	ours.Fee = theirs.Fee
	ours.Receipt = theirs.Receipt
	return replace(t, ours)
}

// seriesInKey reads the series with which the name of a row begins.
func seriesInKey(name string) certentry.Series {
	text, _, _ := strings.Cut(name, "/")
	s, _ := certentry.ParseSeries(text)
	return s
}

// retally counts a month again, among the numbers that a tally spans.
func retally(t, backup *store.Tx, month string, span certentry.Tally) error {
	var sum certentry.Tally
	err := numbers.Each(t, seriesOf(seriesInKey(month)), span.First,
		func(e numbering.Entry[certentry.Entry]) (bool, error) {
			if monthKey(e.Of) != month {
				return e.Number < span.Last, nil
			}

			counted, err := asTallied(t, backup, e.Of)
			sum = sum.Plus(certentry.TallyOf(counted))
			return e.Number < span.Last, err
		})
	return errors.Join(err, tallies.Put(t, month, sum))
}

// asTallied returns an entry without the changes that stand beside its tally: see [deductions] and [feeChanges].
// Those of the backup may not have been taken yet.
func asTallied(t, backup *store.Tx, e certentry.Entry) (certentry.Entry, error) {
	var change feeChange
	for _, in := range []*store.Tx{backup, t} { // where both have a row, this node's stays
		_, deducted, errDeducted := deductions.Get(in, monthEntryKey(e))
		c, changed, errChanged := feeChanges.Get(in, monthEntryKey(e))
		if err := errors.Join(errDeducted, errChanged); err != nil {
			return e, err
		}

		if deducted {
			e.Struck = nil
		}
		if changed {
			change = c
		}
	}

	e.Fee = uint64(int64(e.Fee) - change.By)
	return e, nil
}
