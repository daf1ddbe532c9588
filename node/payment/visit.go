package payment

import (
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/payment/receipt"
	"motcua/node/store"
)

// One person may pay for several dossiers at once, such as a copy and a signature, and get one typed receipt. Such
// payments have consecutive collection codes, so their events tell that they belong together, also after a restore.

// collectionCode returns the code of a person's payment: the next one of the same visit, or else a random one.
func (d *Drawer) collectionCode(t *store.Tx, who dossier.Applicant) (receipt.Ref, error) {
	for _, earlier := range slices.Backward(d.taken) {
		if earlier.ref.Series != receipt.CollectionSeries || earlier.after.Submission.Applicant != who {
			continue
		}

		next := earlier.ref
		next.Number++
		if free, err := isFreeCode(t, next, d.taken); free || err != nil {
			return next, err
		}
	}
	return freeCollectionCode(t, d.taken)
}

func isFreeCode(t *store.Tx, ref receipt.Ref, taken []payment) (bool, error) {
	_, stored, err := receipts.Get(t, ref.String())
	used := stored || slices.ContainsFunc(taken, func(p payment) bool { return p.ref == ref })
	return !used && ref.Number <= receipt.MaxNumber, err
}

// sameVisit returns the other payments of the visit at which r was taken. A damaged one ends the search: package
// upkeep reports it.
func sameVisit(t *store.Tx, r receipt.Receipt) (others []receipt.Receipt) {
	for _, step := range []int{-1, 1} {
		for n := int(r.Ref.Number) + step; ; n += step {
			ref := receipt.Ref{Series: receipt.CollectionSeries, Number: uint32(n)}
			other, found, _ := receipts.Get(t, ref.String())
			if !found || other.Payer != r.Payer {
				break
			}
			others = append(others, other)
		}
	}
	return others
}

// sharing returns the other payments of r's visit that have a provider's number.
func sharing(t *store.Tx, r receipt.Receipt, number receipt.Ref) []receipt.Receipt {
	return slices.DeleteFunc(sameVisit(t, r), func(other receipt.Receipt) bool {
		return !slices.Contains(other.Numbers(), number)
	})
}

// chainsOn returns the dossiers that the receipt of r with a number is for.
func chainsOn(t *store.Tx, r receipt.Receipt, number uint32) []digest.Digest {
	chains := []digest.Digest{r.Chain}
	for _, other := range sameVisit(t, r) {
		if slices.ContainsFunc(other.Numbers(), func(ref receipt.Ref) bool { return ref.Number == number }) {
			chains = append(chains, other.Chain)
		}
	}
	return chains
}

// mayShare tells whether r may have a typed number of holder: it is of the same visit, or replaces a payment that was.
func mayShare(t *store.Tx, holder, r receipt.Receipt, number receipt.Ref) bool {
	typed := slices.ContainsFunc(holder.Parts, func(p receipt.Part) bool {
		return p.Issued.Ref == number && p.Issued.By != ""
	})
	isHolder := func(other receipt.Receipt) bool { return other.Ref == holder.Ref }
	isReplaced := func(other receipt.Receipt) bool { return other.Chain == r.Chain && other.CancelledAt > 0 }

	sharers := sharing(t, holder, number)
	replaces := len(sharers) > 0 && slices.ContainsFunc(append(sharers, holder), isReplaced)
	return typed && (replaces || slices.ContainsFunc(sameVisit(t, r), isHolder))
}

// giveUpNumber takes r out of the index of numbers. Another payment of its visit that has the number keeps it.
func giveUpNumber(t *store.Tx, r receipt.Receipt, number receipt.Ref) error {
	name := providerNumberName(number)
	if holder, _, err := byNumber.Get(t, name); err != nil || holder != r.Ref {
		return err
	}

	if others := sharing(t, r, number); len(others) > 0 {
		return byNumber.Put(t, name, others[0].Ref)
	}
	return byNumber.Delete(t, name)
}

// SameVisit returns the other payments that a person made together with r. They may share one typed receipt.
// The caller checks who may see their dossiers.
func (rs *Receipts) SameVisit(r receipt.Receipt) (others []receipt.Receipt, _ error) {
	err := rs.Store.View(func(t *store.Tx) error {
		others = sameVisit(t, r)
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read the visit of %s: %w", r.Ref, err)
	}
	return others, nil
}
