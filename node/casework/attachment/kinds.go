package attachment

import (
	"bytes"
	"sync"

	"motcua/node/dossier/documentkind"
	"motcua/node/store/env"
)

// Kinds reads the annex of papers once for each edition of it.
type Kinds struct {
	*env.Env

	mu   sync.Mutex
	body []byte
	book *documentkind.Book
}

// Book is the published annex, or else the built-in one.
func (k *Kinds) Book() *documentkind.Book {
	a, published := k.Catalogue.Annex(documentkind.Annex, k.Today())
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.book != nil && bytes.Equal(a.Body, k.body) {
		return k.book
	}
	book, err := documentkind.Read(a.Body)
	if err != nil {
		if published {
			k.Log.Error("the published annex papers cannot be read; the built-in one holds", "err", err)
		}
		book, _ = documentkind.Read(documentkind.Builtin()) // a test reads it
	}
	k.body, k.book = a.Body, book
	return book
}
