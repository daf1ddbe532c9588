package certify

import (
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/internal/certification/certbook"
	"motcua/node/store"
)

// Aged walks the books, for the end of their retention. The months' tallies stay. An entry stays while it waits for
// its signer or for a check, which in inherited books nobody makes. Its electronic copy ends with it.
func (b *Books) Aged() store.Walk {
	return numbers.Walk(func(t *store.Tx, e certbook.Entry) (store.Aged, error) {
		_, waits, errPile := piles.Get(t, pileKey(e))
		_, isDoubled, errDoubled := doubled.Get(t, keyOf(e.Ref))
		return store.Aged{
			About: []digest.Digest{e.Chain}, Unsettled: (waits || isDoubled) && t.InheritedFrom() == "",
			Delete: func() error {
				return errors.Join(b.deleteECopy(t, e), b.unindex(t, e), detachFeeChange(t, e),
					entriesPlace().Withdraw(t, ecopyKey(e)))
			},
		}, errors.Join(errPile, errDoubled)
	})
}

func (b *Books) unindex(t *store.Tx, e certbook.Entry) error {
	key := blockKey(e.Ref.Series, int(e.Ref.Number/blockSize))
	block, _, err := textIndex.Get(t, key)
	if block = slices.DeleteFunc(block, func(x indexed) bool { return x.Number == e.Ref.Number }); len(block) > 0 {
		err = errors.Join(err, textIndex.Put(t, key, block))
	} else {
		err = errors.Join(err, textIndex.Delete(t, key))
	}
	e, errWhole := complete(t, e)
	err = errors.Join(err, errWhole, unindexPersons(t, e), deleteAdditions(t, e))
	err = errors.Join(err, piles.Delete(t, pileKey(e)), doubled.Delete(t, keyOf(e.Ref)),
		unscanned.Delete(t, keyOf(e.Ref)))
	return errors.Join(err, byDossier.Delete(t, e.Chain.String()+keyOf(e.Ref)), b.Plots.Withdraw(t, e.Ref.String()))
}
