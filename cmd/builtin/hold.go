package builtin

import (
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/server"
)

// HoldBack takes the next versions of some procedures out of a publication, so that nodes which cannot read their
// forms go on with the present ones. Annexes that the province has wait with them, for they name the forms' questions.
// It counts the procedures.
func HoldBack(p *server.Publication, have catalogue.Tables, codes []string) int {
	before, newest := len(p.Procedures), have.Newest()
	p.Procedures = slices.DeleteFunc(p.Procedures, func(next directory.Procedure) bool {
		old, published := newest[next.Code]
		return published && next.Version > old.Version && slices.Contains(codes, next.Code)
	})
	if len(p.Procedures) < before {
		p.Annexes = without(p.Annexes, have.Annexes, func(a directory.Annex) string { return a.Name })
	}
	return before - len(p.Procedures)
}
