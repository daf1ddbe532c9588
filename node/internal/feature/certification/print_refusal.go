package certification

import (
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/internal/certification/certbook"
	"motcua/node/internal/certification/certify"
	"motcua/node/internal/site"
	"motcua/node/printout"
)

// refused are the entries that were struck out unsigned, and not made again.
func refused(held certify.Case) []certbook.Entry {
	return slices.DeleteFunc(held.Replaceable(), func(e certbook.Entry) bool { return e.SignedAt != 0 || e.Typed })
}

// printRefusal sends the written refusal of such an entry, to be signed by hand.
func (p *pages) printRefusal(c *site.Request, a directory.Account) error {
	e, err := p.entryAsked(c, a)
	if err != nil {
		return err
	}
	held, err := p.books.CaseOf(e.Chain)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(refused(held), func(x certbook.Entry) bool { return x.Ref == e.Ref }) {
		return site.ErrNotFound
	}
	letter := p.books.Wording(e.Day()).Refusal(e, p.headAt("", time.UnixMilli(e.Struck.At)))
	pdf, err := printout.PDF(letter, printout.A4)
	if err != nil {
		return err
	}
	return site.SendPDF(c, e.Ref.String()+"-refusal.pdf", pdf)
}
