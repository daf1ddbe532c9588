package account

import (
	"context"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

func (ac *Accounts) accountSearch() lifecycle.Search {
	return lifecycle.Search{
		Kind: "account", All: ac.scanAccounts, Of: ac.findAccount, Sight: lifecycle.ForRoles(directory.Admin),
	}
}

func (ac *Accounts) recordOf(a directory.Account) lifecycle.Record {
	return lifecycle.Record{
		Code: a.Login, Persons: []dossier.Applicant{env.Details(a)}, Value: a,
		Readers: lifecycle.Readers{NoStaff: !a.Serves(ac.Code)},
	}
}

func (ac *Accounts) scanAccounts(_ context.Context, in *store.Store, scan lifecycle.Scan) error {
	const pageSize = 500
	for after := directory.AccountID(""); ; {
		page, err := lifecycle.View(in, func(t *store.Tx) ([]directory.Account, error) {
			return t.Accounts().List(after, pageSize)
		})
		for _, a := range page {
			if err == nil && !a.Erased() {
				err = scan.Add(ac.recordOf(a))
			}
			after = a.ID
		}
		if err != nil || len(page) < pageSize {
			return err
		}
	}
}

func (ac *Accounts) findAccount(
	_ context.Context, in *store.Store, who lifecycle.Subject,
) ([]lifecycle.Record, error) {
	if len(who.Accounts) == 0 {
		return nil, nil
	}
	var a directory.Account
	err := in.View(func(t *store.Tx) (err error) {
		a, _, err = t.Accounts().ByID(who.Accounts[0])
		return err
	})
	if err != nil || a.Erased() || a.Kind == directory.Staff {
		return nil, ledger.UnlessNotFound(err)
	}
	return []lifecycle.Record{ac.recordOf(a)}, nil
}
