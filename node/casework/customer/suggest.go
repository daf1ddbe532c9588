package customer

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/match"
)

// Suggestion is a person whom an officer may mean. It tells no more than a line of the desk's lists, so no look is
// recorded.
type Suggestion struct {
	Chain digest.Digest // of a dossier of the person: see [Register.IdentityIn]
	Name  string
	Born  int // the year, 0 if it is not known
	Place string
}

// The bounds of suggestions.
const (
	maxSuggested = 6
	maxSearched  = 100 // rows of a phone number
)

// Suggest finds persons by a whole phone number, or by words of the name, the last of which may be a beginning. It
// names only those who have an identity number and an accepted dossier that the officer may see.
func (rg *Register) Suggest(actor directory.Account, typed string) (out []Suggestion, err error) {
	if err := rg.RequireStaff("find person", actor); err != nil {
		return nil, err
	}
	sees := func(r store.Row) bool { return rg.Rights.SeesRow(actor, r) }
	var rows []store.Row
	err = rg.Store.View(func(t *store.Tx) (err error) {
		if directory.ValidPhone(directory.NormalPhone(typed)) {
			rows, err = ledger.RowsOfPhone(t, typed, maxSearched)
		} else {
			rows, _, err = match.Rows(t, store.Search{Name: typed, Sees: sees})
		}
		return err
	})
	var named []string
	for _, r := range rows {
		who := ledger.SubjectOf(r)
		if who == "" || r.Code == "" || r.Kind != store.RowRoot || !sees(r) || slices.Contains(named, who) {
			continue
		}
		named, out = append(named, who), append(out, Suggestion{r.Chain, r.Applicant, r.Born, r.Place})
		if len(out) == maxSuggested {
			break
		}
	}
	return out, err
}

// IdentityIn is the identity number of the person whom a dossier concerns. Give it to [Register.Find], which records
// the look.
func (rg *Register) IdentityIn(actor directory.Account, chain digest.Digest) (identity string, err error) {
	if err := rg.RequireStaff("find person", actor); err != nil {
		return "", err
	}
	err = rg.Store.View(func(t *store.Tx) error {
		row, err := t.Rows().Get(chain)
		if err != nil {
			return err
		}
		if row.Kind != store.RowRoot || !rg.Rights.SeesRow(actor, row) {
			return store.ErrNotFound
		}
		s, err := ledger.HandedIn(t, chain)
		identity = s.Applicant.Identity
		return err
	})
	return identity, env.AsNotFound("find person", err)
}
