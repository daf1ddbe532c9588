package ledger

import (
	"strconv"

	"motcua/node/dossier"
	"motcua/node/dossier/eligibility"
	"motcua/node/store"
	"motcua/node/store/party"
)

// putPersons names the applicant in a row that has its other terms, and adds what [party.OfRow] reads.
func putPersons(r *store.Row, s dossier.Submission) {
	r.Applicant = s.Applicant.Name
	r.Place = s.Applicant.Address
	r.Born, _ = strconv.Atoi(eligibility.BirthYear(s.Applicant.Identity)) // 0 without a personal number

	for _, term := range party.About(s).Terms() {
		addTerm(r, term)
	}
}
