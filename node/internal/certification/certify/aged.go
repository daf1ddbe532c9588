package certify

import (
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/internal/certification/certbook"
	"motcua/node/store"
)

// Aged walks the books, for the end of their retention. The months' tallies stay. An entry stays while it waits for
// its signer or for a check, and as long as its electronic copy does.
func (b *Books) Aged() store.Walk {
	return numbers.Walk(func(t *store.Tx, e certbook.Entry) (store.Aged, error) {
		_, waits, errPile := piles.Get(t, pileKey(e))
		_, isDoubled, errDoubled := doubled.Get(t, keyOf(e.Ref))
		_, hasCopy, errCopy := ecopies.Get(t, ecopyKey(e))
		return store.Aged{
			About: []digest.Digest{e.Chain}, Unsettled: waits || isDoubled || hasCopy,
			Delete: func() error { return b.unindex(t, e) },
		}, errors.Join(errPile, errDoubled, errCopy)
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
	for _, who := range e.Everybody() {
		err = errors.Join(err, byPerson.Delete(t, who.Identity+"/"+keyOf(e.Ref)))
	}
	return errors.Join(err, byDossier.Delete(t, e.Chain.String()+keyOf(e.Ref)), b.Plots.Withdraw(t, e.Ref.String()))
}
