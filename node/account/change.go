package account

import (
	"cmp"
	"context"
	"time"
	"unicode/utf8"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/securitylog"
	"motcua/node/account/session"
	"motcua/node/store"
	"motcua/node/store/env"
)

// changeTime bounds how long somebody waits for a change of an account.
const changeTime = 10 * time.Second

// change asks the directory for a change in the name of somebody signed in here, and keeps what it answers. The error
// is the directory's: Denied where he may not, or where this node's copy of him is old, NoLeader where it is out of
// reach.
func (ac *Accounts) change(
	ctx context.Context, actor directory.Account, ask func(context.Context, client.By) ([]directory.Account, error),
) error {
	if ac.Servers.Doors == nil {
		return directory.Errorf("change account", directory.NoLeader, "accounts cannot be changed at this node")
	}
	// The actor may have come with a session signed elsewhere: then this node cannot show that he knows the password.
	mine, err := ac.Rights.accountHere(actor.ID)
	if err != nil || mine.Verifier == "" {
		return directory.Errorf("change account", directory.Denied, "sign in at this office first")
	}
	var changed []directory.Account
	err = ac.Reach.Insist(ctx, changeTime, func(ctx context.Context) (err error) {
		changed, err = ask(ctx, client.By{Account: mine.ID, Verifier: mine.Verifier})
		return err
	})
	if err != nil {
		return err
	}
	securitylog.Write(ctx, ac.Log, "change_account", securitylog.OK, actor.ID)

	// A crash here leaves older copies, which the next roster or sign-in replaces.
	return ac.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		for _, a := range changed {
			if err := keep(t, a); err != nil {
				return err
			}
		}
		return nil
	})
}

// ErrPassword is why a password was not changed: the present one was not right. Its code is Denied.
var ErrPassword = directory.Errorf("change password", directory.Denied, "the present password is not right")

// ChangePassword sets a new password in place of the present one, and ends all sessions of before.
func (ac *Accounts) ChangePassword(ctx context.Context, actor directory.Account, present, next string) error {
	mine, err := ac.Rights.accountHere(actor.ID)
	if err != nil {
		return err
	}
	if ok, err := ac.Passwords.Check(ctx, mine.Verifier, present); err != nil || !ok {
		return cmp.Or[error](err, ErrPassword)
	}
	if err := ac.allowPassword(ctx, mine, next); err != nil {
		return err
	}
	ctx = ac.WithPassword(ctx, actor.ID, present)
	verifier, err := ac.newVerifier(ctx, mine, next)
	if err != nil {
		return err
	}
	return ac.change(ctx, actor, func(ctx context.Context, by client.By) ([]directory.Account, error) {
		return ac.Servers.Own.ChangePassword(ctx, by, verifier)
	})
}

// newVerifier judges and hashes a password. Every password that somebody chooses passes here.
func (ac *Accounts) newVerifier(ctx context.Context, owner directory.Account, password string) (string, error) {
	if n := utf8.RuneCountInString(password); n < session.MinPassword || n > session.MaxPassword {
		return "", directory.Errorf("set password", directory.Invalid, "a password has %d to %d characters",
			session.MinPassword, session.MaxPassword)
	}
	if ac.isWeak(password, owner) {
		return "", ErrPasswordWeak
	}
	return ac.Passwords.Hash(ctx, password)
}

// ResetPassword sets a new password with a code. Whatever does not fit is Denied.
func (ac *Accounts) ResetPassword(ctx context.Context, login string, from client.Device, code, next string) error {
	if ac.Servers.Doors == nil {
		return directory.Errorf("reset password", directory.NoLeader, "accounts cannot be changed at this node")
	}
	// The code is not checked yet, so the answer must tell nothing of the account.
	verifier, err := ac.newVerifier(ctx, directory.Account{Login: login}, next)
	if err != nil {
		return err
	}
	var a directory.Account
	err = ac.Reach.Insist(ctx, changeTime, func(ctx context.Context) (err error) {
		a, err = ac.Servers.Doors.Reset(ctx, directory.NormalLogin(login), from, code, verifier)
		return err
	})
	if err != nil {
		return err
	}
	return ac.storeCopy(ctx, a)
}

// Contact is what people may change of themselves.
type Contact struct{ Phone, Email, Address string }

// EditSelf changes how somebody is reached.
func (ac *Accounts) EditSelf(ctx context.Context, actor directory.Account, in Contact) error {
	p := command.Profile{}
	set := func(at **string, was, is string) {
		if was != is {
			*at = &is
		}
	}
	set(&p.Phone, actor.Phone, directory.NormalPhone(env.Visible(in.Phone)))
	set(&p.Email, actor.Email, directory.NormalEmail(env.Visible(in.Email)))
	set(&p.Address, actor.Address, env.Visible(in.Address))
	if p == (command.Profile{}) {
		return nil
	}
	return ac.change(ctx, actor, func(ctx context.Context, by client.By) ([]directory.Account, error) {
		return ac.Servers.Own.EditAccount(ctx, by, p)
	})
}

// ChooseLogin gives a citizen's account another login: one that the directory has refused because its login is
// another's goes to it with the new one.
func (ac *Accounts) ChooseLogin(ctx context.Context, actor directory.Account, login string) error {
	login = directory.NormalLogin(env.Visible(login))
	if !ac.Conflicted(ctx, actor.ID) {
		return ac.change(ctx, actor, func(ctx context.Context, by client.By) ([]directory.Account, error) {
			return ac.Servers.Own.EditAccount(ctx, by, command.Profile{Login: &login})
		})
	}
	own, err := ac.Rights.accountHere(actor.ID)
	if err != nil {
		return err
	}
	next := own
	next.Login = login
	if err := next.Validate(); err != nil {
		return directory.Errorf("choose login", directory.Invalid, "%v", err)
	}
	confirmed, err := ac.registerWithin(ctx, changeTime, next)
	if err != nil {
		return err
	}
	return ac.Store.Update(ctx, func(t *store.Tx) error {
		if err := t.Accounts().ConfirmRefused(confirmed); err != nil {
			return err
		}
		return t.Set(ownName(own.Login), nil) // the old login means the other alone from now on
	})
}

// History is what happened to somebody's own account, newest first.
func (ac *Accounts) History(ctx context.Context, actor directory.Account) (out []directory.Change, err error) {
	mine, err := ac.Rights.accountHere(actor.ID)
	if ac.Servers.Doors == nil || err != nil || mine.Verifier == "" {
		return nil, directory.Errorf("history", directory.NoLeader, "sign in at this office first")
	}
	err = ac.Reach.Insist(ctx, changeTime, func(ctx context.Context) (err error) {
		out, err = ac.Servers.Doors.History(ctx, client.By{Account: mine.ID, Verifier: mine.Verifier})
		return err
	})
	return out, err
}
