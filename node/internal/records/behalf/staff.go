package behalf

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/node/ledger"
	"motcua/node/store"
	"motcua/node/text"
)

// watched is the last version of an officer's account that was looked at, and its contacts then. Keys are append only.
type watched struct {
	Version uint64   `cbor:"1,keyasint"`
	To      []string `cbor:"2,keyasint,omitempty"`
}

const watchedStaff = store.Book[watched]("behalf/staff") // by account

// watchStaff tells officers when province IT has changed a way into their account. The directory sends no messages.
func (s *Service) watchStaff(ctx context.Context) error {
	staff, err := s.Rights.Staff()
	for _, a := range staff {
		if errWatch := s.watch(ctx, a, staff); errWatch != nil {
			err = errWatch
		}
	}
	return err
}

func (s *Service) watch(ctx context.Context, a directory.Account, staff []directory.Account) error {
	var last watched
	err := s.Store.View(func(t *store.Tx) (err error) {
		last, _, err = watchedStaff.Get(t, string(a.ID))
		return ledger.UnlessDamaged(err)
	})
	if err != nil || last.Version == a.Version {
		return err
	}
	var history []directory.Change
	if len(last.To) > 0 {
		if history, err = s.Proofs.Accounts.History(ctx, a); err != nil {
			return err
		}
	}
	i := slices.IndexFunc(history, func(x directory.Change) bool {
		byAdmin := func(by directory.Account) bool { return by.ID == x.By.Account && !by.IsSteward() }
		isUnseen := last.Version < x.Version && x.Version <= a.Version
		return isUnseen && x.TouchesAccess() && !slices.ContainsFunc(staff, byAdmin)
	})
	defer s.queued.Send()
	return s.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		err := watchedStaff.Put(t, string(a.ID), watched{a.Version, addContacts(nil, a.Phone, a.Email)})
		if err != nil || i < 0 {
			return err
		}
		by := cmp.Or(history[i].Reason, text.VI.T("history.it"))
		m := message{At: s.Now().UnixMilli(), Kind: ChangeAccess, Officer: by, To: last.To}
		return unsent.Put(t, fmt.Sprint(a.ID, "/", a.Version), m)
	})
}
