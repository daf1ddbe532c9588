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
	if c.q.Op.Older() == client.OpReset {
		return s.resetPassword(ctx, c)
	}
	if err := s.mayChange(c); err != nil {
		return client.Response{}, err
	}
	switch c.q.Op.Older() {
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

// join makes a citizen's or business's account. An older office is told of a known identity number as of a taken
// login, which is what it can tell people.
func (s *accountService) join(ctx context.Context, c caller) (client.Response, error) {
	var a directory.Account
	if err := c.decode(&a); err != nil {
		return client.Response{}, err
	}
	a = normal(a)
	if c.q.Op == client.OpRegister && !directory.ValidEmail(a.Email) {
		a.Email = "" // which was not looked at when it was typed, maybe with the line cut
	}
	a.Version = 0
	if err := refuseAbroad(&command.MakeAccount{Account: a}, s.store.cluster.Level()); err != nil {
		return client.Response{}, err
	}
	if s.store.cluster.Level() < accountLevel() {
		return s.joinAsBefore(ctx, c, a)
	}
	cmd := &command.MakeAccount{Account: a, By: directory.Actor{Office: c.office}}
	list, index, err := s.proposeAccount(ctx, c, cmd)
	if err != nil {
		if e, ok := errors.AsType[*directory.Error](err); ok && c.q.Op == client.OpRegister && e.Code == directory.Known {
			err = directory.Errorf(e.Op, directory.Conflict, "%s", e.Message)
		}
		return client.Response{}, err
	}
	made := list[0]
	if c.q.Op == client.OpRegister {
		made = older(made)
	}
	return respond(made, index)
}

// accountLevel is the upgrade level from which on the commands of accounts are proposed.
func accountLevel() uint32 { return command.LevelOf(&command.MakeAccount{}) }

// joinAsBefore makes an account while some servers are not upgraded yet: people go on registering meanwhile.
func (s *accountService) joinAsBefore(ctx context.Context, c caller, a directory.Account) (client.Response, error) {
	if a.Email != "" && !directory.ValidEmail(a.Email) {
		return client.Response{},
			directory.Errorf("make account", directory.Invalid, "account: e-mail address has the wrong form")
	}
	return responseOf(s.store.submit(ctx, c.q.ID, &command.RegisterAccount{Account: a, From: c.office}))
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
	if err := refuseAbroad(cmd, s.store.cluster.Level()); err != nil {
		return client.Response{}, err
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
			list[i] = c.readable(a)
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
	if err := refuseProofs(cmd, s.store.cluster.Level()); err != nil {
		return nil, 0, err
	}
	list, index, err := s.store.amend(ctx, c.q.ID, cmd)
	if err != nil {
		s.log.Info("account not changed", "office", c.office, "op", cmd.Kind().String(), "code", directory.CodeOf(err))
		return nil, 0, err
	}
	for i, a := range list {
		list[i] = c.readable(a)
		s.log.Info("account changed", "office", c.office, "op", cmd.Kind().String(), "account", a)
	}
	return list, index, nil
}

// roll answers who works in an office, as the caller's version can read it.
func roll(t state.Reader, c caller, office directory.OfficeCode, now time.Time) (any, error) {
	if office != c.office {
		return nil, directory.Errorf("staff", directory.Denied, "%s may read the staff of its own office alone", c.office)
	}
	all, err := staffOf(t, office)
	if err != nil || c.q.Op != client.OpStaff {
		p, errPolicy := state.FactorPolicy(t)
		if err == nil {
			err = errPolicy
		}
		p.Rules = readableRules(p.Rules, c.q.Op, office)
		roster := client.Roster{Accounts: all, Policy: p}
		if err == nil && c.q.Op == client.OpRosterWithShell {
			roster.Shell, err = typedAbout(t, office, now)
		}
		return roster, err
	}
	for i, a := range all {
		all[i] = older(a)
	}
	return all, nil
}

// readableRules returns an office's rules, without those that a node which asks by op could not decode.
func readableRules(all *directory.SecurityRules, op client.Op, office directory.OfficeCode) *directory.SecurityRules {
	if all == nil || op == client.OpRoster {
		return nil
	}

	rules := *all
	rules.Networks = all.NetworksOf(office)
	if op == client.OpRosterWithRules {
		rules.TwoPersons = false
		rules.OfflineDays = 0
		rules.DeskVouchers = false
	}
	return &rules
}

// appointments answers as an older server does, until all servers are upgraded.
func appointments(t state.Reader, office directory.OfficeCode, on directory.Date) ([]command.Appointment, error) {
	level, err := state.Level(t)
	if err != nil {
		return nil, err
	}
	if level < command.LevelAppoint {
		return nil, directory.Errorf("appointments", directory.Newer, "not before every server is upgraded")
	}
	return state.Appointments(t, office, on)
}

// newID returns a random id, for what the server makes for province IT.
func newID() string {
	var b [16]byte
	rand.Read(b[:])
	return hex.EncodeToString(b[:])
}
