package outgoing

import (
	"motcua/crypto/digest"
	"motcua/node/store"
)

// aged walks the register, for the end of its retention.
func aged() store.Walk {
	return book.Walk(func(_ *store.Tx, d Document) (store.Aged, error) {
		return store.Aged{About: []digest.Digest{d.Chain}}, nil
	})
}
