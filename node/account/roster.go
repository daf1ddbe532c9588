package account

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// staffName is the setting that lists the ids of this office's staff, as the directory last told them.
const staffName = "staff"

// Staff lists the accounts that have a role here today, by name. An account that this office has lost is not among
// them.
func (rt *Rights) Staff() (out []directory.Account, err error) {
	all, err := rt.EveryStaff()
	for _, a := range all {
		if len(rt.Roles(a)) > 0 {
			out = append(out, a)
		}
	}
	return out, err
}

// EveryStaff lists the accounts that have, or ever had, a role here, disabled ones too, by name.
func (rt *Rights) EveryStaff() (out []directory.Account, err error) {
	err = rt.Store.View(func(t *store.Tx) error {
		ids, err := staffIDs(t)
		for _, id := range ids {
			a, _, e := t.Accounts().ByID(id)
			if e == nil {
				out = append(out, a)
			} else if !errors.Is(e, store.ErrNotFound) {
				err = errors.Join(err, e)
			}
		}
		return err
	})
	sorting.SortFunc(out, func(a, b directory.Account) int { return strings.Compare(a.Login, b.Login) })
	normalize.SortPeople(out, func(a directory.Account) string { return a.Name })
	return out, err
}

// scanned is how many accounts are read at a time where no list of staff is kept yet.
const scanned = 500

// staffIDs reads the list; a node that has not had one since it was upgraded looks through its accounts.
func staffIDs(t *store.Tx) (ids []directory.AccountID, err error) {
	b, ok, err := t.Get(staffName)
	if err != nil || ok {
		if ok {
			err = cbor.Unmarshal(b, &ids)
		}
		return ids, err
	}
	last := directory.AccountID("")
	for {
		page, err := t.Accounts().List(last, scanned)
		for _, a := range page {
			if last = a.ID; a.Kind == directory.Staff {
				ids = append(ids, a.ID)
			}
		}
		if err != nil || len(page) < scanned {
			return ids, err
		}
	}
}

// listAsStaff adds an account to the list before the directory tells it.
func listAsStaff(t *store.Tx, id directory.AccountID) error {
	ids, err := staffIDs(t)
	if err != nil || slices.Contains(ids, id) {
		return err
	}
	b, err := cbor.Marshal(append(ids, id))
	if err != nil {
		return err
	}
	return t.Set(staffName, b)
}

// keepStaff keeps the copies and the list of this office's staff, and the security policy.
func (rt *Rights) keepStaff(ctx context.Context, list client.Roster) error {
	ids := make([]directory.AccountID, len(list.Accounts))
	for i, a := range list.Accounts {
		ids[i] = a.ID
	}
	staff, err := cbor.Marshal(ids)
	if err != nil {
		return err
	}
	return rt.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		for _, a := range list.Accounts {
			if err := putCopy(t, a); err != nil {
				return err
			}
		}
		return errors.Join(setNew(t, staffName, staff), keepPolicy(t, list.Policy, rt.Now()), forgetAccess(t, list.Accounts))
	})
}

// UpdateStaff keeps the accounts from a USB drive that are later than their copies, and tells whether there were any.
// A drive may be old, so it lifts no bar, and does not count as word from the directory for the offline limit.
func (rt *Rights) UpdateStaff(ctx context.Context, staff []directory.Account) (changed bool, err error) {
	err = rt.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		for _, a := range staff {
			if held, _, err := t.Accounts().ByID(a.ID); err == nil && held.Version >= a.Version {
				continue
			}
			if err := errors.Join(putCopy(t, a), listAsStaff(t, a.ID)); err != nil {
				return fmt.Errorf("update account %s: %w", a.ID, err)
			}
			changed = true
		}
		return nil
	})
	return changed, err
}

// setNew is Set for a value that seldom changes: the one that is there is not written again.
func setNew(t *store.Tx, name string, value []byte) error {
	if old, ok, err := t.Get(name); ledger.UnlessDamaged(err) != nil || ok && string(old) == string(value) {
		return err
	}
	return t.Set(name, value)
}
