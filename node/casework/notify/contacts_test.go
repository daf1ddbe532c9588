package notify

import (
	"errors"
	"testing"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
)

func TestOnlyAnAddressOfTheAccountFollowsIt(t *testing.T) {
	const lost, present, sons = "0901111111", "0902222222", "0903333333"
	s, err := store.Open(t.TempDir(), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()

	counter := new(dossier.Intake)
	for name, c := range map[string]struct {
		intake          *dossier.Intake
		filed, is, want string
	}{
		"online":          {nil, lost, lost, present},
		"corrected":       {nil, lost, sons, sons},
		"counter":         {counter, lost, lost, present},
		"for-one-dossier": {counter, sons, sons, sons},
	} {
		a := directory.Account{ID: directory.AccountID(name), Login: name, Phone: lost, Version: 1}
		who := dossier.Applicant{Account: a.ID, Phone: c.is}
		k := dossier.Correction{At: 1}
		k.Was.Applicant.Phone, k.Now.Applicant.Phone = c.filed, c.is
		state := dossier.State{
			Submission: dossier.Submission{Applicant: who, Intake: c.intake}, Corrections: []dossier.Correction{k},
		}

		err := s.Update(t.Context(), func(tx *store.Tx) error {
			p := partyOf(tx, state, who)
			if err := errors.Join(tx.Accounts().Put(a), p.remember(tx)); err != nil {
				return err
			}

			a.Phone, a.Proofs.Phone, a.Version = present, true, 2
			err := tx.Accounts().Put(a)
			who, _ = p.present(tx)
			return err
		})
		if err != nil || who.Phone != c.want {
			t.Errorf("%s: phone = %q, %v; want %s", name, who.Phone, err, c.want)
		}
	}
}
