package team

import (
	"math"

	"motcua/node/dossier"
	"motcua/node/store"
)

// PackJournal reads the journal of a chain that is handed over. The successor enters it with [Write], so the chain
// stays with its officer if that person has come along.
func PackJournal(t *store.Tx, row store.Row) ([]Entry, []dossier.Attachment, error) {
	all, err := journal.List(t, row.Chain.String(), math.MaxInt)
	return all, nil, err
}
