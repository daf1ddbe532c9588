package env

import (
	"bytes"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/node/base/atom"
)

// parsedCards is the book that was read last, with the edition, day and annexes that it is of.
type parsedCards struct {
	edition uint64
	on      directory.Date
	annexes []directory.Annex
	book    summary.Book
}

// Cards are today's short names and summaries of the procedures. They are parsed only when an edition changes them.
func (r *Routes) Cards() summary.Book {
	last, next := atom.Load(&r.cards), parsedCards{edition: r.Directory.Number(), on: r.Today()}
	if last != nil && last.edition == next.edition && last.on == next.on {
		return last.book
	}
	for _, name := range slices.Concat(summary.AnnexNames(), summary.ListNames()) {
		a, _ := r.Catalogue.Annex(name, next.on)
		next.annexes = append(next.annexes, a)
	}
	same := func(a, b directory.Annex) bool { return bytes.Equal(a.Body, b.Body) }
	if last != nil && slices.EqualFunc(last.annexes, next.annexes, same) {
		next.book = last.book
	} else {
		next.book = summary.Read(next.annexes, next.on, r.builtinCards)
	}
	atom.Store(&r.cards, new(next))
	return next.book
}
