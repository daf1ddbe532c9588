package reconcile

import (
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store"
)

// FollowChange books the credits of a dossier's payments on the one that takes its place.
// Moved are the payments there, by the ids of the old ones. Call it in the transaction that stores both.
func FollowChange(t *store.Tx, old dossier.Bill, right dossier.State, moved map[digest.Digest]dossier.Payment) error {
	names, err := creditsOf(t, old)
	if err != nil {
		return fmt.Errorf("credits for dossier %s: %w", right.Code, err)
	}

	for i, name := range names {
		p, ok := moved[old.Payments[i].ID]
		if !ok || name == "" {
			continue
		}
		t := booksOf(t, name)
		c, _, err := credits.Get(t, name)
		if err != nil {
			return fmt.Errorf("credit for dossier %s: %w", right.Code, err)
		}
		at := slices.IndexFunc(c.Uses, func(u Use) bool { return u.Chain == right.Submission.Predecessor() })
		if at < 0 {
			continue
		}

		// What went back to the payer stays with the old dossier, so that it is never booked again.
		amount := min(p.Amount, c.Uses[at].Amount)
		c.Uses[at].Amount -= amount
		c.Uses = slices.Insert(c.Uses, at, Use{right.Chain, right.Code, amount, p.Receipt()})
		c.Uses = slices.DeleteFunc(c.Uses, func(u Use) bool { return u.Amount == 0 })
		if err := errors.Join(c.put(t), covered.Put(t, p.ID.String(), name)); err != nil {
			return fmt.Errorf("move a credit to dossier %s: %w", right.Code, err)
		}
	}
	return nil
}
