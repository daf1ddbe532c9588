package ledger

import (
	"strings"

	"motcua/node/dossier"
	"motcua/node/internal/casework/party"
	"motcua/node/store"
)

// A row names whom its dossier is about in its terms, and in no field of its own: after a rollback, release 0.5 could
// not read a row with another field.

const maxAbout = 2 // persons in a row

// RowAbout is [party.About] of a row's dossier, without identity numbers.
func RowAbout(r store.Row) (all []party.Person) {
	for _, term := range r.Terms {
		if rest, ok := strings.CutPrefix(term, store.MarkAbout); ok {
			role, name, _ := strings.Cut(rest, " ")
			all = append(all, party.Person{Role: party.Role(role), Name: name})
		}
	}
	return all
}

// putPersons names the applicant in a row that has its other terms, and adds what [RowAbout] reads.
func putPersons(r *store.Row, s dossier.Submission) {
	r.Applicant = s.Applicant.Name
	r.Born, r.Place = toldApart(s.Applicant)

	about := party.About(s)
	for _, p := range about[:min(len(about), maxAbout)] {
		addTerm(r, store.MarkAbout+string(p.Role)+" "+p.Name)
	}
}
