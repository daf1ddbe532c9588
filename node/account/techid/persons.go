package techid

import (
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

func accountSearch() lifecycle.Search {
	read := func(_ *store.Tx, a Account) ([]lifecycle.Record, error) { return []lifecycle.Record{a.asRecord()}, nil }
	s := lifecycle.Rows("national_account", lifecycle.Book(accounts), read).Indexed(findAccounts)
	s.Sight = lifecycle.NoStaff
	return s
}

func (a Account) asRecord() lifecycle.Record {
	return lifecycle.Record{Persons: []dossier.Applicant{{Account: a.ID, Identity: a.Identity}}}
}

func findAccounts(t *store.Tx, who lifecycle.Subject) (all []lifecycle.Record, _ error) {
	for _, id := range who.Accounts {
		a, kept, err := accounts.Get(t, string(id))
		if err != nil {
			return nil, err
		}
		if kept {
			all = append(all, a.asRecord())
		}
	}
	return all, nil
}
