package account

import (
	"context"
	"fmt"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/securitylog"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// An offline office does not hear that a password was changed or a role was taken. So its copies count only for the
// days of the policy, and its admin can bar an account without the directory.

// localAccess is what this office alone has decided about one of its staff. Keys are append only.
type localAccess struct {
	Barred    bool  `cbor:"1,keyasint,omitempty"`
	Confirmed int64 `cbor:"2,keyasint,omitempty"` // when a colleague last confirmed them offline, Unix seconds
}

const localAccesses = store.Book[localAccess]("people/local-access") // by account

// isBarred takes a row that cannot be read for a bar, which an admin can lift.
func isBarred(in *store.Store, a directory.Account) bool {
	if a.Kind != directory.Staff {
		return false
	}
	x, err := lifecycle.Get(in, localAccesses, string(a.ID))
	return x.Barred || err != nil
}

// Barred tells whether this office's admin has barred an account: see [Staff.SetBarred].
func (rt *Rights) Barred(a directory.Account) bool { return isBarred(rt.Store, a) }

// SetBarred keeps somebody else out of this office, or lets them in again. It is for an admin, and works offline.
// A bar lasts until it is lifted, or the directory has disabled the account.
func (s *Staff) SetBarred(ctx context.Context, actor directory.Account, id directory.AccountID, barred bool) error {
	if _, err := s.Member(actor, id); err != nil {
		return err
	}

	if barred {
		if err := s.noteRemoval(ctx, id); err != nil {
			return err
		}
	}

	err := s.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		own, _, err := localAccesses.Get(t, string(actor.ID))
		if err != nil {
			return err
		}
		if own.Barred || actor.ID == id { // so one admin is always left
			return directory.Errorf("bar account", directory.Denied, "only another admin, who is not barred, may")
		}
		return localAccesses.Put(t, string(id), localAccess{Barred: barred})
	})
	if err != nil {
		return fmt.Errorf("set the bar of account %s: %w", id, err)
	}

	if !barred {
		securitylog.Write(ctx, s.Log, "lift_bar", securitylog.OK, actor.ID, "target", string(id))
		return nil
	}
	securitylog.Write(ctx, s.Log, "bar_account", securitylog.OK, actor.ID, "target", string(id))

	// A crash here leaves sessions that open nothing while the bar lasts.
	return s.Accounts.SignIns.EndAll(ctx, id)
}

// packBars lists the barred accounts for the successors, to which their roles follow.
func packBars(t *store.Tx, of store.Row) (all []directory.AccountID, _ []dossier.Attachment, err error) {
	if !of.Chain.IsZero() {
		return nil, nil, nil
	}
	err = localAccesses.Each(t, "", "", func(id string, x localAccess) (bool, error) {
		if x.Barred {
			all = append(all, directory.AccountID(id))
		}
		return true, nil
	})
	return all, nil, err
}

// takeBar bars an account at a successor, unless that has decided about it.
func takeBar(t *store.Tx, _ digest.Digest, id directory.AccountID) error {
	if _, decided, err := localAccesses.Get(t, string(id)); decided || err != nil {
		return err
	}
	return localAccesses.Put(t, string(id), localAccess{Barred: true})
}

// forgetAccess drops the rows of disabled accounts, so that enabling one lets it in again.
func forgetAccess(t *store.Tx, staff []directory.Account) error {
	for _, a := range staff {
		if !a.Disabled {
			continue
		}
		if _, found, err := localAccesses.Get(t, string(a.ID)); err == nil && !found {
			continue
		}
		if err := localAccesses.Delete(t, string(a.ID)); err != nil {
			return err
		}
	}
	return nil
}

// pastOfflineLimit tells whether the days of the policy have passed since the last roster, and since another time in
// Unix seconds.
func (ac *Accounts) pastOfflineLimit(since int64) bool {
	kept, err := lifecycle.Get(ac.Store, storedSafeguards, "")
	if err != nil {
		ac.Log.Error("offline limit not read", "err", err)
	}
	return ac.daysPassed(max(kept.Heard, since), kept.OfflineDays)
}

// Stale tells whether neither the directory nor a colleague has confirmed one of the staff for longer than the policy
// allows. An admin never is: somebody must always come in.
func (ac *Accounts) Stale(a directory.Account) bool {
	if !ac.pastOfflineLimit(0) || ac.Rights.IsAdmin(a) {
		return false
	}
	x, _ := lifecycle.Get(ac.Store, localAccesses, string(a.ID)) // a row that cannot be read confirms nothing
	return ac.pastOfflineLimit(x.Confirmed)
}

// ConfirmOffline counts an account's days offline from now on. The caller has a colleague's confirmation.
func (ac *Accounts) ConfirmOffline(ctx context.Context, id directory.AccountID) error {
	return ac.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		x, _, err := localAccesses.Get(t, string(id))
		if err != nil {
			return fmt.Errorf("confirm account %s: %w", id, err)
		}
		x.Confirmed = ac.Now().Unix()
		return localAccesses.Put(t, string(id), x)
	})
}
