package account

import (
	"context"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// aliases lists who has signed in here, by alias and id, so that they sign in by it with the line cut too. An entry
// may be outdated: the copy of the account decides.
const aliases = store.Book[directory.AccountID]("people/aliases")

// ErrSeveral says that name and password fit more than one account. Its code is Conflict.
var ErrSeveral = directory.Errorf("sign in", directory.Conflict, "several accounts fit: sign in by identity number")

// keep stores the copy of an account and lists it under its aliases.
func keep(t *store.Tx, a directory.Account) error {
	if a.Erased() {
		return errors.Join(dropCopy(t, a.ID), t.Accounts().Put(a))
	}
	if held, _, err := t.Accounts().ByID(a.ID); err == nil {
		a = withKnownContacts(a, held)
	}
	if err := putCopy(t, a); err != nil {
		return err
	}
	return listAliases(t, a)
}

// storeCopy keeps what the directory has answered, in a commit of its own.
func (ac *Accounts) storeCopy(ctx context.Context, a directory.Account) error {
	return ac.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return keep(t, a) })
}

func listAliases(t *store.Tx, a directory.Account) error {
	for _, alias := range a.Aliases() {
		name := alias + " " + string(a.ID)
		_, listed, err := aliases.Get(t, name)
		if ledger.UnlessDamaged(err) == nil && !listed {
			err = aliases.Put(t, name, a.ID)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// copiesByAlias returns the citizens and businesses known here by a typed alias. Own are those that the directory has
// not confirmed.
func copiesByAlias(t *store.Tx, typed string) (copies, own []directory.Account, err error) {
	alias := directory.Alias(typed)
	if alias == "" {
		return nil, nil, nil
	}
	err = aliases.Each(t, alias+" ", alias+" ", func(_ string, id directory.AccountID) (bool, error) {
		a, ours, err := t.Accounts().ByID(id)
		switch {
		case a.Kind == directory.Staff || a.Merged != "" || !slices.Contains(a.Aliases(), alias):
		case ours:
			own = append(own, a)
		default:
			copies = append(copies, a)
		}
		return len(copies)+len(own) < directory.MaxNamed, ledger.UnlessNotFound(err)
	})
	return copies, own, ledger.UnlessDamaged(err)
}

// staffByAlias returns this office's staff with a typed alias.
func (rt *Rights) staffByAlias(typed string) ([]directory.Account, error) {
	alias := directory.Alias(typed)
	if alias == "" {
		return nil, nil
	}
	all, err := rt.Staff()
	return slices.DeleteFunc(all, func(a directory.Account) bool { return !slices.Contains(a.Aliases(), alias) }), err
}

// staffLogin returns the login of the one officer whom an alias means, else what was typed.
func (rt *Rights) staffLogin(typed string) string {
	if all, err := rt.staffByAlias(typed); err == nil && len(all) == 1 {
		return all[0].Login
	}
	return typed
}

// Shared tells whether a typed name means more than one of the accounts known here. In doubt it does.
func (ac *Accounts) Shared(name string) bool {
	if directory.Alias(name) == "" {
		return false
	}
	ids, err := ac.Named(name)
	return len(ids) > 1 || err != nil
}

// Named lists the accounts known here that a typed name means.
func (ac *Accounts) Named(name string) (ids []directory.AccountID, _ error) {
	known, errKnown := ac.accountsHere(name)
	staff, err := ac.Rights.staffByAlias(name)
	for _, a := range slices.Concat([]directory.Account{known.copy, known.own}, known.copies, known.owns, staff) {
		if a.ID != "" && !slices.Contains(ids, a.ID) {
			ids = append(ids, a.ID)
		}
	}
	return ids, errors.Join(errKnown, err)
}

// MadeUpLogin is the login of somebody who chose none. The same seed gives the same login, so that a form which is
// sent twice makes one account.
func MadeUpLogin(seed string) string {
	sum := digest.Of([]byte("motcua login v1\n" + seed))
	return "cd-" + strings.ToLower(directory.OneTimeCode([10]byte(sum[:]))[:9])
}
