package payment

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// WithNumbers replaces the collection codes in a dossier's list of receipts by the numbers that they have got.
// A code stays where its receipt has no number, or cannot be read in the own or inherited books.
func WithNumbers(t *store.Tx, chain digest.Digest, list string) string {
	if !strings.Contains(list, receipt.CollectionSeries) {
		return list
	}

	books, _ := t.WithInherited() // package scrub reports damage
	names := strings.Split(list, ", ")
	for i, name := range names {
		for _, in := range books {
			if r, _, err := receipts.Get(in, name); err == nil && r.Chain == chain {
				code := dossier.Paid{Series: r.Ref.Series, Number: r.Ref.Digits()}
				names[i] = numbered(code, r).Receipt()
				break
			}
		}
	}
	return strings.Join(names, ", ")
}

// NumberChange says that a provider's number was given, corrected or inherited. That is no event of the dossier, so
// exports follow these changes beside the feed. The zero value is before the first. Keys are append only.
type NumberChange struct {
	Count uint64        `cbor:"1,keyasint"`
	Sum   digest.Digest `cbor:"2,keyasint"` // of all changes so far; it differs after a restore
	Chain digest.Digest `cbor:"3,keyasint"`
}

// keptChanges is the size of the ring of changes. An export that is further behind starts again.
const keptChanges = 10_000

func changeSlot(count uint64) string { return strconv.FormatUint(count%keptChanges, 10) }

// LastNumberChange returns the latest change. If that is damaged, the count starts again.
func LastNumberChange(t *store.Tx) (NumberChange, error) {
	last, _, err := numberChanges.Get(t, "")
	if err != nil {
		return NumberChange{}, ledger.UnlessDamaged(err)
	}
	return last, nil
}

// NumberChangesAfter returns at most n changes after one. Whole is false if some were overwritten or lost.
func NumberChangesAfter(t *store.Tx, from NumberChange, n int) (all []NumberChange, whole bool, _ error) {
	last, err := LastNumberChange(t)
	if err != nil || last.Count <= from.Count {
		return nil, last == from, err
	}

	for count := from.Count; count <= last.Count && len(all) <= n; count++ {
		change, _, err := numberChanges.Get(t, changeSlot(count))
		if err != nil || change.Count != count {
			return nil, false, ledger.UnlessDamaged(err)
		}
		all = append(all, change)
	}
	return all[1:], all[0] == from, nil
}

// noteNumbers records a change if r has other numbers than before. Own and inherited books share one ring.
func noteNumbers(t *store.Tx, before, r receipt.Receipt) error {
	numbers := numbered(dossier.Paid{}, r).Receipt()
	if numbers == numbered(dossier.Paid{}, before).Receipt() {
		return nil
	}

	t = t.Inherited("")
	last, err := LastNumberChange(t)
	if err != nil {
		return err
	}
	next := NumberChange{last.Count + 1, digest.Of(fmt.Append(nil, last.Sum, r.Payment, numbers)), r.Chain}
	return errors.Join(numberChanges.Put(t, changeSlot(next.Count), next), numberChanges.Put(t, "", next))
}

// receiptArrived handles a receipt or a summary that another office has sent.
func receiptArrived(t *store.Tx, book store.Place, name string) error {
	if book != lifecycle.Book(receipts) {
		return summaryArrived(t, book, name)
	}

	r, _, err := receipts.Get(t, name)
	if err != nil {
		return ledger.UnlessDamaged(err)
	}
	return noteNumbers(t, receipt.Receipt{}, r)
}
