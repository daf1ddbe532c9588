package dualcontrol

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// watched is the last version of an officer's account that was looked at, and its contacts then. Keys are append only.
type watched struct {
	Version   uint64   `cbor:"1,keyasint"`
	To        []string `cbor:"2,keyasint,omitempty"`
	Since     int64    `cbor:"3,keyasint,omitempty"` // as in the account
	Factors   []string `cbor:"4,keyasint,omitempty"` // their IDs
	FirstSeen int64    `cbor:"5,keyasint,omitempty"` // Unix milliseconds
	Reset     reset    `cbor:"6,keyasint,omitzero"`  // that nobody has confirmed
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

func readWatched(t *store.Tx, a directory.Account) (watched, error) {
	w, _, err := watchedStaff.Get(t, string(a.ID))
	return w, ledger.UnlessDamaged(err)
}

func (s *Service) watchedOf(a directory.Account) (watched, error) {
	return lifecycle.View(s.Store, func(t *store.Tx) (watched, error) { return readWatched(t, a) })
}

// isByOwnAdmin tells whether a change was made at this office's desk, where it needs a confirmation.
func isByOwnAdmin(x directory.Change, staff []directory.Account) bool {
	return slices.ContainsFunc(staff, func(by directory.Account) bool { return by.ID == x.By.Account && !by.IsSteward() })
}

func (s *Service) watch(ctx context.Context, a directory.Account, staff []directory.Account) error {
	last, err := s.watchedOf(a)
	if err != nil || last.Version == a.Version {
		return err
	}
	var history []directory.Change
	if len(last.To) > 0 || last.mayBeTaken(a) {
		if history, err = s.Proofs.Accounts.History(ctx, a); err != nil {
			return err
		}
	}
	history = slices.DeleteFunc(history, func(x directory.Change) bool { return x.Version > a.Version })
	i := slices.IndexFunc(history, func(x directory.Change) bool {
		return x.Version > last.Version && x.TouchesAccess() && !isByOwnAdmin(x, staff)
	})
	now := s.Now().UnixMilli()
	defer s.queued.Send()
	return s.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		w, err := readWatched(t, a)
		if err != nil || w.Version != last.Version { // a request and the job have both looked
			return err
		}
		if w.mayBeTaken(a) {
			w.Reset = cmp.Or(resetAfter(w.Version, history, staff), w.Reset)
		}
		err = watchedStaff.Put(t, string(a.ID), w.updated(a, now))
		if err != nil || i < 0 || len(w.To) == 0 {
			return err
		}
		by := cmp.Or(history[i].Reason, i18n.VI.T("history.it"))
		m := message{At: now, Kind: ChangeAccess, Officer: by, To: w.To}
		return unsent.Put(t, fmt.Sprint(a.ID, "/", a.Version), m)
	})
}

func (w watched) updated(a directory.Account, now int64) watched {
	next := watched{
		Version: a.Version, To: addContacts(nil, a.Phone, a.Email), Since: a.Since,
		FirstSeen: cmp.Or(w.FirstSeen, now), Reset: w.Reset,
	}
	for _, f := range a.Factors {
		next.Factors = append(next.Factors, f.ID)
	}
	return next
}
