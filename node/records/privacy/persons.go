package privacy

import (
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

func visitSearch() lifecycle.Search {
	read := func(_ *store.Tx, v Visit) ([]lifecycle.Record, error) { return []lifecycle.Record{v.asRecord()}, nil }
	s := lifecycle.Rows("request", lifecycle.Book(Visits), read).Indexed(findVisits)
	s.Sight = lifecycle.NoStaff
	return s
}

func (v Visit) asRecord() lifecycle.Record {
	access := overview.Look{At: int64(v.At), Account: string(v.Clerk), Purpose: string(v.Errand)}
	return lifecycle.Record{
		At: int64(v.At), What: directory.Text{VI: v.ClerkName, EN: v.ClerkName}, Value: v,
		Persons: []dossier.Applicant{{Name: v.Name, Identity: v.Identity}},
		Readers: lifecycle.Readers{Access: &access},
	}
}

func findVisits(t *store.Tx, who lifecycle.Subject) (all []lifecycle.Record, _ error) {
	if who.Identity == "" {
		return nil, nil
	}
	visits, err := Visits.List(t, ledger.SubjectTerm(who.Identity)+"/", MaxListed)
	for _, v := range visits {
		v.Name = who.Name // a person learns who has entered their number, under whichever name
		all = append(all, v.asRecord())
	}
	return all, err
}
