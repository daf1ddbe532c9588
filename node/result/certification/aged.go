package certification

import (
	"errors"

	"motcua/crypto/digest"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
)

// Aged walks the books, for the end of their retention. The months' tallies stay. An entry stays while it waits for
// its signer or for a check, which in inherited books nobody makes. Its electronic copy ends with it.
func (b *Books) Aged() store.Walk {
	return numbers.Walk(func(t *store.Tx, e certentry.Entry) (store.Aged, error) {
		e, errWhole := complete(t, e)
		_, isDoubled, errDoubled := doubled.Get(t, keyOf(e.Ref))
		return store.Aged{
			About: []digest.Digest{e.Chain}, Unsettled: (Waits(e) || isDoubled) && t.InheritedFrom() == "",
			Delete: func() error {
				return errors.Join(b.deleteECopy(t, e), deleteAdditions(t, e), doubled.Delete(t, keyOf(e.Ref)),
					b.Plots.Withdraw(t, e.Ref.String()), detachFeeChange(t, e), entriesPlace().Withdraw(t, ecopyKey(e)))
			},
		}, errors.Join(errWhole, errDoubled)
	})
}
