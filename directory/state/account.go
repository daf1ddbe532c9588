package state

import (
	"bytes"
	"errors"
	"strings"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/verdict"
)

// putAccount answers with the account as it now stands.
func (t accountTable) putAccount(c *command.PutAccount) (any, error) {
	a := c.Account
	old, known, err := get[directory.Account](t, "account/"+string(a.ID))
	if err != nil {
		return nil, err
	}
	if err := t.loginFree(a); err != nil {
		return nil, err
	}
	if a.Version, err = t.nextVersion(old.Version); err != nil {
		return nil, err
	}
	a = keepNewer(a, old)
	return a, t.writeAccount(a, old, known)
}

// keepNewer keeps what PutAccount knows nothing of.
func keepNewer(a, old directory.Account) directory.Account {
	a.Factors, a.Recovery, a.MustChange, a.Given, a.Acting = old.Factors, old.Recovery, old.MustChange,
		old.Given, old.Acting
	a.Closed, a.Merged, a.Former, a.Since, a.Renamed, a.Reset = old.Closed, old.Merged, old.Former, old.Since,
		old.Renamed, old.Reset
	return a
}

// register answers with the account as it now stands.
func (t accountTable) register(c *command.RegisterAccount) (any, error) {
	a := c.Account
	old, known, err := get[directory.Account](t, "account/"+string(a.ID))
	if err != nil {
		return nil, err
	}
	if a.Version, err = t.nextVersion(0); err != nil {
		return nil, err
	}
	if known {
		if a.Version > 1 { // since a recovery: it may be one of before
			a.Version = old.Version
		}
		same, err := equal(a, old)
		if err == nil && !same {
			err = verdict.AccountIDTaken.Refuse()
		}
		return old, err
	}
	if err := t.loginFree(a); err != nil {
		return nil, err
	}
	return a, t.writeAccount(a, directory.Account{}, false)
}

func equal(a, b any) (bool, error) {
	x, errX := cbor.Marshal(a)
	y, errY := cbor.Marshal(b)
	return bytes.Equal(x, y), errors.Join(errX, errY)
}

func (t accountTable) loginFree(a directory.Account) error {
	owner, taken, err := get[directory.AccountID](t, "login/"+a.Login)
	if err == nil && taken && owner != "" && owner != a.ID {
		return verdict.LoginTaken.Refuse()
	}
	return err
}

// writeAccount writes the row and its indexes. Index rows that no longer hold are overwritten, not deleted.
func (t accountTable) writeAccount(a, old directory.Account, known bool) error {
	errs := []error{t.keepThread(a), t.reforms().noteGrants(old, a)}
	if known && old.Login != a.Login {
		errs = append(errs, put(t, "login/"+old.Login, directory.AccountID("")))
	}
	errs = append(errs, put(t, "account/"+string(a.ID), a), put(t, "login/"+a.Login, a.ID))
	for _, g := range old.Grants {
		errs = append(errs, put(t, staffKey(g.Office, a.ID), false))
	}
	for _, g := range a.Grants {
		errs = append(errs, put(t, staffKey(g.Office, a.ID), true))
	}
	return errors.Join(errs...)
}

func staffKey(office directory.OfficeCode, id directory.AccountID) string {
	return "staff/" + string(office) + "/" + string(id)
}

// AccountByLogin returns the account of a login, which is folded first.
func AccountByLogin(r Reader, login string) (directory.Account, bool, error) {
	return accountAt(r, "login/"+directory.NormalLogin(login))
}

// accountAt returns the account that an entry of an index names.
func accountAt(r Reader, key string) (directory.Account, bool, error) {
	id, ok, err := get[directory.AccountID](r, key)
	if err != nil || !ok || id == "" {
		return directory.Account{}, false, err
	}
	return AccountByID(r, id)
}

// StaffOf returns the accounts that have, or once had, a role in the office: an office must learn of those who left,
// to let them in no more.
func StaffOf(r Reader, office directory.OfficeCode) ([]directory.Account, error) {
	prefix := "staff/" + string(office) + "/"
	var out []directory.Account
	err := r.Scan(prefix, func(key string, _ []byte) error {
		a, ok, err := AccountByID(r, directory.AccountID(strings.TrimPrefix(key, prefix)))
		if ok {
			out = append(out, a)
		}
		return err
	})
	return out, err
}

func (t accountTable) changeAccounts(c command.Command) (any, error) {
	switch c := c.(type) {
	case *command.MakeAccount:
		return t.makeAccount(c)
	case *command.EditAccount:
		return t.editAccount(c)
	case *command.SetPassword:
		return t.access().setPassword(c)
	case *command.ChangeFactor:
		return t.access().changeFactor(c)
	case *command.ChangeGrants:
		return t.changeGrants(c)
	case *command.Delegate:
		return t.delegate(c)
	case *command.AddColleague:
		return t.addColleague(c)
	case *command.Appoint:
		return t.appoint(c)
	case *command.EndSessions:
		return t.access().endSessions(c)
	case *command.EraseAccount:
		return t.eraseAccount(c)
	case *command.RestrictAgain:
		return t.restrictAgain(c)
	case *command.CloseAccount:
		return t.closeAccount(c)
	case *command.IssueReset:
		return t.access().issueReset(c)
	case *command.MergeAccounts:
		return t.mergeAccounts(c)
	case *command.AccountRules:
		return t.accountRules(c)
	}
	return nil, without(c)
}
