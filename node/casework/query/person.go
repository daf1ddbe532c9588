package query

import (
	"slices"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// maxOthers bounds the other dossiers of a person, the last changed first.
const maxOthers = 50

// OthersOf lists the other dossiers and submissions of this office that concern the same person as a dossier, as far
// as the actor may see them. A person is known by the identity number alone: names repeat. As with any list, no look
// is recorded.
func (ls *Lists) OthersOf(actor directory.Account, v Dossier) ([]Line, error) {
	if v.Applicant.Identity == "" {
		return nil, nil
	}
	rows, err := lifecycle.View(ls.Store, func(t *store.Tx) ([]store.Row, error) {
		return ledger.RowsOf(t, v.Applicant.Identity, maxOthers)
	})
	return ls.lines(slices.DeleteFunc(rows, func(r store.Row) bool {
		return r.Chain == v.Chain || r.Chain == v.Root || r.Copy || !ls.Rights.SeesRow(actor, r)
	})), err
}
