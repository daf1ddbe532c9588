package account

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/store/env"
)

// Why somebody whose password was right does not come in; all are Denied.
var (
	ErrOtherDoor = errors.New("staff sign in at the desk, citizens at the portal")
	ErrNoRole    = errors.New("no role in this office")
	ErrClosed    = errors.New("the account is disabled")
)

// errWrong says nothing about which of the two was wrong.
func errWrong() error {
	return directory.Errorf("sign in", directory.Denied, "the login or the password is wrong")
}

// Authenticate checks a login or alias, and a password. Staff and whoever signed in or registered here before can sign
// in with the line cut: citizens for the days of the policy, staff as [Accounts.Stale] says.
// A citizen's account that was registered here goes on here, also when the login turned out to be another's.
// The error is Denied for a wrong login or password, NoLeader where only the directory could tell, Exhausted after too
// many tries.
func (ac *Accounts) Authenticate(ctx context.Context, login, password string, staff bool) (directory.Account, error) {
	return ac.AuthenticateFrom(ctx, login, password, staff, client.Device{})
}

// AuthenticateFrom is Authenticate from a device: strangers who guess at a login elsewhere do not keep its owner out.
func (ac *Accounts) AuthenticateFrom(
	ctx context.Context, login, password string, staff bool, from client.Device,
) (directory.Account, error) {
	login = directory.NormalLogin(login)
	known, err := ac.accountsHere(login)
	if staff && known.copy.Kind != directory.Staff {
		login = ac.Rights.staffLogin(login)
		known, err = ac.accountsHere(login)
	}
	if err != nil {
		return directory.Account{}, err
	}
	if staff {
		known = knownAccounts{copy: known.copy} // staff are made by the province
	}
	if staff && known.copy.Kind == directory.Staff && known.copy.Verifier != "" {
		if ok, err := ac.Passwords.Check(ctx, known.copy.Verifier, password); err != nil || ok {
			return ac.admitted(known.copy, staff, err)
		}
	}
	mark := ac.current.mark()
	remote, busy, err := ac.signIn(ctx, login, password, from)
	switch {
	case busy != nil:
		return directory.Account{}, busy
	case err == nil:
		err = ac.storeCopy(ctx, remote)
		if err == nil {
			ac.noteCurrent(ctx, mark, remote)
		}
		return ac.admitted(remote, staff, err)
	case directory.CodeOf(err) == directory.Conflict:
		return directory.Account{}, ErrSeveral
	case client.IsNoRole(err) && staff:
		return directory.Account{}, fmt.Errorf("%w: %w", ErrNoRole, err)
	case client.IsNoRole(err) && known.own.ID == "":
		return directory.Account{}, fmt.Errorf("%w: %w", ErrOtherDoor, err)
	case !env.OutOfReach(err):
		known.copy, known.copies = directory.Account{}, nil // its word on its own account is the last
	case !staff && ac.pastOfflineLimit(0):
		known = knownAccounts{own: known.own, owns: known.owns} // the counter serves the others
	}
	return ac.authenticateHere(ctx, known, password, staff, err)
}

// authenticateHere checks a password against what this node knows, where the directory said no or nothing.
func (ac *Accounts) authenticateHere(
	ctx context.Context, known knownAccounts, password string, staff bool, said error,
) (directory.Account, error) {
	tried := false
	var right []directory.Account
	for i, a := range slices.Concat([]directory.Account{known.copy, known.own}, known.copies, known.owns) {
		if a.Verifier == "" {
			continue
		}
		tried = true
		ok, err := ac.Passwords.Check(ctx, a.Verifier, password)
		if byLogin := i < 2; err != nil || ok && byLogin {
			return ac.admitted(a, staff, err)
		} else if ok {
			right = append(right, a)
		}
	}
	switch {
	case len(right) == 1:
		return ac.admitted(right[0], staff, nil)
	case len(right) > 1:
		return directory.Account{}, ErrSeveral
	case tried || !env.OutOfReach(said):
		return directory.Account{}, errWrong()
	case directory.CodeOf(said) == directory.Exhausted:
		return directory.Account{}, said
	}
	return directory.Account{}, directory.Errorf("sign in", directory.NoLeader,
		"the directory cannot be reached, and this account is not known at this office yet")
}

// signIn has the directory check a password, for a short time. Busy is why this node could not derive its verifier.
func (ac *Accounts) signIn(
	ctx context.Context, login, password string, from client.Device,
) (a directory.Account, busy, err error) {
	derive := func(ctx context.Context, params string) (v string, err error) {
		v, busy = ac.Passwords.Derive(ctx, params, password)
		return v, busy
	}
	err = ac.Reach.Consult(ctx, func(ctx context.Context) error {
		if ac.Servers.Doors == nil {
			a, err = ac.Servers.Logins.SignIn(ctx, login, derive)
		} else {
			a, err = ac.Servers.Doors.Enter(ctx, login, from, derive)
		}
		return err
	})
	if !env.OutOfReach(err) {
		ac.Reach.HeardFrom(env.TheDirectory)
	}
	return a, busy, err
}

// admitted checks that an account whose password was right may come in by this door.
func (ac *Accounts) admitted(a directory.Account, staff bool, err error) (directory.Account, error) {
	switch {
	case err != nil:
		return directory.Account{}, err
	case a.Disabled, ac.Rights.Barred(a):
		return directory.Account{}, fmt.Errorf("%w: %w", ErrClosed, errWrong())
	case staff != (a.Kind == directory.Staff):
		return directory.Account{}, fmt.Errorf("%w: %w", ErrOtherDoor, errWrong())
	case staff && len(ac.Roles(a))+len(a.StewardRoles(ac.Code, ac.Today())) == 0:
		return directory.Account{}, fmt.Errorf("%w: %w", ErrNoRole,
			directory.Errorf("sign in", directory.Denied, "the account has no role in office %s", ac.Code))
	}
	return a, nil
}
