package store

import (
	"fmt"

	"motcua/directory"
)

// accountRow is the copy of an account, with whether the directory must still confirm it, or has refused to.
type accountRow struct {
	Account directory.Account `cbor:"1,keyasint"`
	Waits   bool              `cbor:"2,keyasint,omitempty"`
	Refused bool              `cbor:"3,keyasint,omitempty"`
}

// Put keeps a copy of an account as the directory has it. A version no newer than the one held changes nothing, but
// for a verifier, proofs, name or contacts where none are held.
// A login that the directory has given to another account than the provisional one here goes
// to the directory's.
func (as Accounts) Put(a directory.Account) error {
	old, ok, err := load[accountRow](as.tx, tAccount.named(string(a.ID)))
	if err != nil {
		return as.tx.fail(err)
	}
	held := old.Account
	if a.Verifier == "" && a.HasProofs() && a.Since == held.Since {
		a.Verifier = held.Verifier // a directory that keeps proofs raises Since with every password
	}
	completes := held.Version == a.Version &&
		(held.Verifier == "" && a.Verifier != "" || !held.HasProofs() && a.HasProofs() ||
			held.Masked != nil && a.Masked == nil || held.Masked != nil && held.Name == "" && a.Name != "")
	if ok && !old.Waits && held.Version >= a.Version && !completes {
		return nil
	}
	return as.setAccount(accountRow{Account: a})
}

// PutProvisional keeps an account registered while the directory was out of reach. It fails with ErrTaken when the
// login is known here.
func (as Accounts) PutProvisional(a directory.Account) error {
	if _, held, err := load[string](as.tx, tLogin.named(a.Login)); err != nil || held {
		if held {
			err = fmt.Errorf("login: %w", ErrTaken)
		}
		return as.tx.fail(err)
	}
	return as.setAccount(accountRow{Account: a, Waits: true})
}

// RefuseProvisional notes that the directory will not confirm an account. It goes on at this office alone, and is not
// listed by Provisional any more.
func (as Accounts) RefuseProvisional(id directory.AccountID) error {
	old, ok, err := load[accountRow](as.tx, tAccount.named(string(id)))
	if err != nil || !ok || !old.Waits {
		return as.tx.fail(err)
	}
	return as.setAccount(accountRow{Account: old.Account, Refused: true})
}

// ConfirmRefused puts the directory's account in the place of one that it had refused: its owner has chosen another
// login.
func (as Accounts) ConfirmRefused(a directory.Account) error {
	old, ok, err := load[accountRow](as.tx, tAccount.named(string(a.ID)))
	if err != nil || !ok || !old.Refused {
		return as.tx.fail(err)
	}
	return as.setAccount(accountRow{Account: a})
}

// Refused tells whether the directory has refused to confirm an account that was registered here.
func (as Accounts) Refused(id directory.AccountID) (bool, error) {
	row, _, err := load[accountRow](as.tx, tAccount.named(string(id)))
	return row.Refused, err
}

func (as Accounts) setAccount(row accountRow) error {
	return as.tx.put(tAccount.named(string(row.Account.ID)), row)
}

// ByID returns the copy of an account, ErrNotFound if this node has none. Provisional tells that the directory
// has not confirmed it, or never will.
func (as Accounts) ByID(id directory.AccountID) (a directory.Account, provisional bool, err error) {
	row, err := found[accountRow](as.tx, tAccount.named(string(id)), "account")
	return row.Account, row.Waits || row.Refused, err
}

// ByLogin returns the copy of the account of a login, as directory.NormalLogin folds it; ErrNotFound if this
// node has none.
func (as Accounts) ByLogin(login string) (a directory.Account, provisional bool, err error) {
	k := tLogin.named(login)
	if len(k) > maxKey {
		return a, false, fmt.Errorf("account: %w", ErrNotFound)
	}
	id, err := found[string](as.tx, k, "account")
	if err != nil {
		return a, false, err
	}
	a, provisional, err = as.ByID(directory.AccountID(id))
	if err == nil && a.Login != login {
		return directory.Account{}, false, fmt.Errorf("account: %w", ErrNotFound)
	}
	return a, provisional, err
}

// List returns at most n accounts in the order of their ids, after the given one.
func (as Accounts) List(after directory.AccountID, n int) ([]directory.Account, error) {
	rows, err := collect[accountRow](as.tx, tAccount.key(), keyAfter(tAccount, string(after)), n)

	var out []directory.Account
	for _, row := range rows {
		out = append(out, row.Account)
	}
	return out, err
}

// Provisional returns at most n accounts that the directory has not confirmed. PutAccount confirms one.
func (as Accounts) Provisional(n int) ([]directory.Account, error) {
	var out []directory.Account
	err := as.tx.scan(tAccountWait.key(), nil, func(k key) (bool, error) {
		if len(out) >= n {
			return false, nil
		}
		row, ok, err := load[accountRow](as.tx, append(tAccount.key(), k[1:]...))
		if ok && row.Waits {
			out = append(out, row.Account)
		}
		return true, err
	})
	return out, err
}
