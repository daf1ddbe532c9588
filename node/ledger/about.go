package ledger

import (
	"motcua/node/dossier"
	"motcua/node/internal/casework/party"
	"motcua/node/store"
)

// putPersons names the applicant in a row that has its other terms, and adds what [party.OfRow] reads.
func putPersons(r *store.Row, s dossier.Submission) {
	r.Applicant = s.Applicant.Name
	r.Born, r.Place = toldApart(s.Applicant)

	for _, term := range party.About(s).Terms() {
		addTerm(r, term)
	}
}
