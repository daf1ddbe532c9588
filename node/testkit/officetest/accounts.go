package officetest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/node/account"
	"motcua/node/account/session"
)

// The methods of this file implement the interfaces of account.Servers. They check who asks, but not who may: the
// directory's own tests cover those rules.

// These two are not connected unless a test asserts an office's Logins to their types.
var (
	_ account.ProofKeeper = fullCalls{}
	_ account.Erasures    = fullCalls{}
)

// changeAccount applies a change under the province's lock, and returns the changed account.
func (c fullCalls) changeAccount(
	by client.By, id directory.AccountID, change func(*directory.Account),
) (changed []directory.Account, err error) {
	err = c.whileOnline(func() error {
		asker, known := c.Province.accountByID(by.Account)
		signedIn := known && asker.Verifier == by.Verifier
		if by.Account != "" && !signedIn {
			return directory.Errorf("change account", directory.Denied, "sign in again")
		}

		a, ok := c.Province.accountByID(id)
		if !ok {
			return directory.Errorf("change account", directory.NotFound, "no such account")
		}

		delete(c.Province.Accounts, a.Login) // the login may change
		change(&a)
		a.Version++
		c.Province.Accounts[a.Login] = a
		changed = []directory.Account{a}
		return nil
	})
	return changed, err
}

func (c fullCalls) accountsWhere(matches func(directory.Account) bool) (found []directory.Account, err error) {
	err = c.whileOnline(func() error {
		for _, a := range c.Province.Accounts {
			if matches(a) {
				found = append(found, a)
			}
		}
		return nil
	})
	return found, err
}

func (c fullCalls) Enter(
	ctx context.Context, login string, _ client.Device, derive func(context.Context, string) (string, error),
) (directory.Account, error) {
	return c.SignIn(ctx, login, func(ctx context.Context, plain string) (string, error) {
		a, ok := c.Province.accountByLogin(login)
		if !ok {
			return "", nil // SignIn denies an unknown login
		}
		return derive(ctx, cmp.Or(session.Params(a.Verifier), plain))
	})
}

// Roster answers an offline office too, so that a test can appoint staff there.
func (c fullCalls) Roster(_ context.Context, office directory.OfficeCode) (client.Roster, error) {
	c.Province.mu.Lock()
	defer c.Province.mu.Unlock()

	roster := client.Roster{Policy: c.Province.full.Policy}
	for _, a := range c.Province.Accounts {
		if a.Serves(office) {
			roster.Accounts = append(roster.Accounts, a)
		}
	}
	return roster, nil
}

func (c fullCalls) Reset(
	_ context.Context, login string, _ client.Device, code, verifier string,
) (directory.Account, error) {
	var issued string
	c.Province.Locked(func() {
		issued = c.Province.full.ResetCodes[login]
		delete(c.Province.full.ResetCodes, login)
	})
	a, ok := c.Province.accountByLogin(login)
	if !ok || issued != directory.NormalCode(code) {
		return directory.Account{}, directory.Errorf("reset", directory.Denied, "wrong code")
	}

	changed, err := c.changeAccount(client.By{}, a.ID, func(a *directory.Account) {
		a.Verifier = verifier
		a.MustChange = false
		if a.Reset != nil {
			a.Reset.Used = c.Province.Now.Unix()
		}
	})
	if err != nil {
		return directory.Account{}, err
	}
	return changed[0], nil
}

// History returns the same three changes for every account.
func (c fullCalls) History(context.Context, client.By) ([]directory.Change, error) {
	grant := directory.Grant{Office: c.From, Role: directory.Signatory}
	return []directory.Change{
		{At: 2, Act: directory.ActGranted, Grants: []directory.Grant{grant}, Reason: "QĐ 1"},
		{At: 1, Act: directory.ActEdited, Fields: []string{"phone"}, By: directory.Actor{Account: "x", Office: c.From}},
		{At: 1, Act: "of a newer version"},
	}, nil
}

func (c fullCalls) AccountVersion(ctx context.Context, id directory.AccountID) (uint64, error) {
	a, err := c.AccountByID(ctx, id)
	return a.Version, err
}

func (c fullCalls) EndSessions(_ context.Context, by client.By) ([]directory.Account, error) {
	return c.changeAccount(by, by.Account, func(a *directory.Account) {
		a.Since = max(c.Province.Now.Unix(), a.Since+1)
	})
}

func (c fullCalls) ChangePassword(_ context.Context, by client.By, verifier string) ([]directory.Account, error) {
	return c.changeAccount(by, by.Account, func(a *directory.Account) {
		a.Verifier = verifier
		a.MustChange = false
		a.Since = c.Province.Now.Unix()
	})
}

func (c fullCalls) EditAccount(_ context.Context, by client.By, p command.Profile) ([]directory.Account, error) {
	return c.changeAccount(by, by.Account, func(a *directory.Account) {
		a.Phone = *cmp.Or(p.Phone, &a.Phone)
		a.Email = *cmp.Or(p.Email, &a.Email)
		a.Address = *cmp.Or(p.Address, &a.Address)
		a.Login = *cmp.Or(p.Login, &a.Login)
	})
}

func (c fullCalls) AddFactor(
	_ context.Context, by client.By, f directory.Factor, codes []digest.Digest,
) ([]directory.Account, error) {
	return c.changeAccount(by, by.Account, func(a *directory.Account) {
		a.Factors = append(slices.Clone(a.Factors), f)
		if codes != nil {
			a.Recovery = codes
		}
	})
}

func (c fullCalls) RemoveFactor(_ context.Context, by client.By, id string) ([]directory.Account, error) {
	return c.changeAccount(by, by.Account, func(a *directory.Account) {
		a.Factors = slices.DeleteFunc(slices.Clone(a.Factors), func(f directory.Factor) bool { return f.ID == id })
	})
}

func (c fullCalls) NewRecovery(_ context.Context, by client.By, codes []digest.Digest) ([]directory.Account, error) {
	return c.changeAccount(by, by.Account, func(a *directory.Account) { a.Recovery = codes })
}

func (c fullCalls) UseRecovery(_ context.Context, by client.By, code digest.Digest) ([]directory.Account, error) {
	return c.changeAccount(by, by.Account, func(a *directory.Account) {
		a.Recovery = slices.DeleteFunc(slices.Clone(a.Recovery), func(d digest.Digest) bool { return d == code })
	})
}

func (c fullCalls) Find(_ context.Context, identity string) ([]directory.Account, error) {
	found, err := c.accountsWhere(func(a directory.Account) bool { return a.Identity == identity })
	for i, a := range found {
		found[i] = a.WithoutVerifier()
	}
	return found, err
}

func (c fullCalls) Change(_ context.Context, by client.By, asked command.Asked) ([]directory.Account, error) {
	switch cmd := asked.(type) {
	case *command.EraseAccount:
		return c.changeAccount(by, cmd.ID, func(a *directory.Account) {
			*a = a.Tombstone(c.Province.Now.Unix(), directory.Actor{})
		})
	case *command.ProveIdentity:
		return c.changeAccount(by, cmd.ID, func(a *directory.Account) {
			a.Identity = cmd.Identity
			a.Name = cmd.Name
			a.Proofs.Identity = cmd.Way
			a.Proofs.Office = c.From
		})
	}
	return nil, fmt.Errorf("change account by %T: %w", asked, errors.ErrUnsupported)
}

func (c fullCalls) Recover(context.Context, command.Recover) (directory.Account, error) {
	return directory.Account{}, fmt.Errorf("recover account: %w", errors.ErrUnsupported)
}

func (c fullCalls) Erased(context.Context, client.ErasedAfter) ([]directory.Account, error) {
	return c.accountsWhere(func(a directory.Account) bool { return a.Erased() })
}

// Appointments answers as a directory that keeps none.
func (Calls) Appointments(context.Context) ([]command.Appointment, error) { return nil, nil }
