package outgoing

import (
	"motcua/crypto/digest"
	"motcua/node/store"
)

// Aged walks the register, for the end of its retention.
func Aged() store.Walk {
	return book.Walk(func(_ *store.Tx, d Document) (store.Aged, error) {
		return store.Aged{About: []digest.Digest{d.Chain}}, nil
	})
}
