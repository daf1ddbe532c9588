package site

import (
	"bytes"

	"motcua/directory"
	"motcua/node/base/atom"
)

// Annex keeps what was read from an annex of the catalogue until its body changes. It is safe for concurrent use.
type Annex[T any] struct {
	edition Edition
	name    string
	read    func(body []byte) T
	last    atom.Pointer[readAnnex[T]]
}

type readAnnex[T any] struct {
	body  []byte
	value T
}

// NewAnnex makes the cache for the annex of a name. Read gets nil while none is published.
func NewAnnex[T any](e Edition, name string, read func(body []byte) T) *Annex[T] {
	return &Annex[T]{edition: e, name: name, read: read}
}

// On returns what holds on a day. The caller must not change it.
//
//go:noinline
func (a *Annex[T]) On(day directory.Date) T {
	published, _ := a.edition.Annex(a.name, day)
	last := atom.Load(&a.last)
	if last == nil || !bytes.Equal(last.body, published.Body) {
		last = &readAnnex[T]{published.Body, a.read(published.Body)}
		atom.Store(&a.last, last)
	}
	return last.value
}
