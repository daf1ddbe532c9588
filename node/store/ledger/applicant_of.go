package ledger

import (
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
)

// ApplicantOf is the person whom a root or child chain concerns. It is zero where the dossier is gone.
func ApplicantOf(t *store.Tx, chain digest.Digest) (dossier.Applicant, error) {
	row, err := t.Rows().Get(chain)
	if err == nil && row.Kind == store.RowChild {
		row, err = t.Rows().Get(row.Parent)
	}
	if err != nil {
		return dossier.Applicant{}, UnlessGone(err)
	}
	s, err := HandedIn(t, row.Chain)
	s.Applicant.Account = directory.AccountID(row.Account)
	return s.Applicant, UnlessGone(err)
}

// PaymentsIn lists the payments of some dossiers.
func PaymentsIn(t *store.Tx, roots []digest.Digest) (all []dossier.Payment, _ error) {
	for _, root := range roots {
		_, s, err := ReadChain(t, root)
		if UnlessNotFound(err) != nil {
			return nil, err
		}
		all = append(all, s.Bill.Payments...)
	}
	return all, nil
}
