package server

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/server/cluster"
	"motcua/directory/state"
)

// answerAccount has accounts made and changed on behalf of the caller. Who may what is judged where the change is
// applied.
func (s *accountService) answerAccount(ctx context.Context, c caller) (client.Response, error) {
	defer s.raiseAlarms()
	if c.q.Op == client.OpUndo {
		return s.undo(ctx, c)
	}
	if c.q.Op == client.OpReset {
		return s.resetPassword(ctx, c)
	}
	if err := s.mayChange(c); err != nil {
		return client.Response{}, err
	}
	switch c.q.Op {
	case client.OpDeclare:
		return s.declare(ctx, c)
	case client.OpRecover:
		return s.recoverAccount(ctx, c)
	case client.OpChangeAccount:
		return s.changeAccount(ctx, c)
	}
	return s.join(ctx, c)
}

// mayChange takes one of the changes that an office may ask for.
func (s *accountService) mayChange(c caller) error {
	if s.limits.take(changing, string(c.office)) {
		return nil
	}
	s.log.Warn("office changes too many accounts", "office", c.office, "op", c.q.Op)
	return directory.Errorf("account", directory.Exhausted, "%s changes accounts too often: wait a moment", c.office)
}

// normal folds what people type.
func normal(a directory.Account) directory.Account {
	a.Login, a.Identity = directory.NormalLogin(a.Login), directory.NormalIdentity(a.Identity)
	a.Phone, a.Email = directory.NormalPhone(a.Phone), directory.NormalEmail(a.Email)
	return a
}

// join makes a citizen's or business's account.
func (s *accountService) join(ctx context.Context, c caller) (client.Response, error) {
	var a directory.Account
	if err := c.decode(&a); err != nil {
		return client.Response{}, err
	}
	a = normal(a)
	a.Version = 0
	cmd := &command.MakeAccount{Account: a, By: directory.Actor{Office: c.office}}
	list, index, err := s.proposeAccount(ctx, c, cmd)
	if err != nil {
		return client.Response{}, err
	}
	return respond(list[0], index)
}

// changeAccount makes one of the changes that somebody who signed in at an office may ask for.
func (s *accountService) changeAccount(ctx context.Context, c caller) (client.Response, error) {
	cmd, err := c.accountCommand()
	if err != nil {
		return client.Response{}, err
	}
	asked, ok := cmd.(command.Asked)
	if reset, is := cmd.(*command.SetPassword); !ok || asked.Asker().Actor.Account == "" || is && !reset.Code.IsZero() {
		return client.Response{}, directory.Errorf("change account", directory.Denied,
			"this is for somebody who signed in, or for province IT")
	}
	asked.Asker().Actor.Office = c.office
	list, index, err := s.proposeAccount(ctx, c, asked)
	if err != nil {
		return client.Response{}, err
	}
	asker := asked.Asker().Actor.Account
	for i, a := range list {
		if a.ID != asker && !(a.Kind == directory.Staff && a.Serves(c.office)) {
			err := s.store.look(func(t state.Reader) (err error) { a, err = s.masked(t, c, a, ""); return err })
			if err != nil {
				return client.Response{}, err
			}
			list[i] = a
		}
	}
	return respond(list, index)
}

// resetPassword sets a new password for whoever has a code. A code has 80 random bits, which nobody guesses: tries
// slow the device that makes them and no other, so that whoever holds the code is never kept out by strangers. What
// does not fit comes neither into the log nor among the changes of the office.
func (s *accountService) resetPassword(ctx context.Context, c caller) (client.Response, error) {
	var q client.Reset
	if err := c.decode(&q); err != nil {
		return client.Response{}, err
	}
	if len(q.Login) > client.MaxLogin || len(q.Code) > client.MaxCode {
		return client.Response{}, directory.Errorf("reset password", directory.Invalid, "login or code is too long")
	}
	device := string(c.office) + "\n" + directory.NormalLogin(q.Login) + "\n" + string(q.Device.Source[:])
	if !s.limits.tries.Allow(s.limits.now(), resets.Of(device)) {
		return client.Response{},
			directory.Errorf("reset password", directory.Exhausted, "too many wrong codes: try again in an hour")
	}
	id, err := s.holderOf(ctx, q)
	if err == nil {
		err = s.mayChange(c)
	}
	if err != nil {
		return client.Response{}, err
	}
	cmd := &command.SetPassword{
		ID: id, By: command.By{Actor: directory.Actor{Office: c.office}}, Verifier: q.Verifier,
		Code: directory.ResetHash(q.Code),
	}
	list, index, err := s.proposeAccount(ctx, c, cmd)
	if err != nil {
		return client.Response{}, err
	}
	s.limits.tries.Undo(s.limits.now(), resets.Of(device))
	return respond(list[0], index)
}

// holderOf returns the account that a reset is for, Denied where its code is none that was issued. One whose verifier
// is set already may be asked for again: its answer was lost.
func (s *accountService) holderOf(ctx context.Context, q client.Reset) (id directory.AccountID, err error) {
	fits := false
	err = s.store.read(ctx, cluster.Leader, func(r state.Reader) error {
		all, err := state.AccountsByName(r, q.Login)
		for _, a := range all {
			issued, errIssued := state.ResetIssued(r, a.ID, directory.ResetHash(q.Code))
			if err = errors.Join(err, errIssued); issued || a.Verifier == q.Verifier {
				id, fits = a.ID, true
			}
		}
		return err
	})
	if err == nil && !fits {
		err = directory.Errorf("set password", directory.Denied, "the code is wrong, used or expired: ask for another")
	}
	return id, err
}

// proposeAccount makes a change and reads the accounts as they then stand, at least one.
func (s *accountService) proposeAccount(
	ctx context.Context, c caller, cmd command.Command,
) ([]directory.Account, uint64, error) {
	list, index, err := s.store.amend(ctx, c.q.ID, cmd)
	if err != nil {
		s.log.Info("account not changed", "office", c.office, "op", cmd.Kind().String(), "code", directory.CodeOf(err))
		return nil, 0, err
	}
	for _, a := range list {
		s.log.Info("account changed", "office", c.office, "op", cmd.Kind().String(), "account", a)
	}
	return list, index, nil
}

// roll answers who works in an office, and under which rules.
func roll(t state.Reader, c caller, office directory.OfficeCode, now time.Time) (any, error) {
	if office != c.office {
		return nil, directory.Errorf("staff", directory.Denied, "%s may read the staff of its own office alone", c.office)
	}

	all, errStaff := staffOf(t, office)
	shell, errShell := typedAbout(t, office, now)
	policy, errPolicy := state.FactorPolicy(t)
	own := policy.Security()
	own.Networks = own.NetworksOf(office)
	policy.Rules = &own
	return client.Roster{Accounts: all, Policy: policy, Shell: shell}, errors.Join(errStaff, errShell, errPolicy)
}

// newID returns a random id, for what the server makes for province IT.
func newID() string {
	var b [16]byte
	rand.Read(b[:])
	return hex.EncodeToString(b[:])
}
