package papers

import (
	"bytes"
	"sync"

	"motcua/node/paperkind"
	"motcua/node/premises"
)

// Kinds reads the annex of papers once for each edition of it.
type Kinds struct {
	*premises.Premises

	mu   sync.Mutex
	body []byte
	book *paperkind.Book
}

// Book is the published annex, or else the built-in one.
func (k *Kinds) Book() *paperkind.Book {
	a, published := k.Catalogue.Annex(paperkind.Annex, k.Today())
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.book != nil && bytes.Equal(a.Body, k.body) {
		return k.book
	}
	book, err := paperkind.Read(a.Body)
	if err != nil {
		if published {
			k.Log.Error("the published annex papers cannot be read; the built-in one holds", "err", err)
		}
		book, _ = paperkind.Read(paperkind.Builtin()) // a test reads it
	}
	k.body, k.book = a.Body, book
	return book
}
