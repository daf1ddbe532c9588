package server

import (
	"cmp"
	"log/slog"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/securitylog"
	"motcua/directory/state"
)

// accountService answers the nodes' requests about accounts.
type accountService struct {
	store  *store
	limits *limits
	log    *slog.Logger
}

// readAccount answers questions about people. No node has an account for the asking: it shows that its visitor knows
// the password, or names an id or a number, slowly and without getting the verifier. What was asked for is logged.
func (s *accountService) readAccount(t state.Reader, c caller) (any, error) {
	pace := signing
	switch c.q.Op {
	case client.OpPerson, client.OpHistory:
		pace = reading
	case client.OpFind:
		pace = finding
	}
	if !s.limits.take(pace, string(c.office)) {
		s.log.Warn("office asks for too many accounts", "office", c.office, "op", c.q.Op)
		return nil, directory.Errorf("account", directory.Exhausted,
			"%s asks for accounts too often: wait a moment", c.office)
	}
	switch c.q.Op {
	case client.OpAllParams:
		return withBody(c, func(name string) (any, error) { return allParams(t, name) })
	case client.OpFind:
		return withBody(c, func(name string) (any, error) {
			s.logEvent(c, "search", securitylog.OK, "")
			return s.findAccounts(t, c, name)
		})
	case client.OpParams:
		return withBody(c, func(login string) (any, error) { return params(t, login) })
	case client.OpEnter:
		return withBody(c, func(q client.Entry) (any, error) { return s.signIn(t, c, q) })
	case client.OpHistory:
		return withBody(c, func(by command.By) (any, error) { return s.history(t, c, by) })
	default:
		return find(c, "account", "there is no such account", func(id directory.AccountID) (directory.Account, bool, error) {
			return s.person(t, c, id)
		})
	}
}

// history is for the person alone, who signed in at the office that asks.
func (s *accountService) history(t state.Reader, c caller, by command.By) ([]directory.Change, error) {
	by.Actor.Office = c.office
	a, _, err := state.AccountByID(t, by.Actor.Account)
	if err == nil && !state.Proven(a, by) {
		err = directory.Errorf("history", directory.Denied, "who asks is not signed in any more: sign in again")
	}
	if err == nil && a.Kind != directory.Staff { // an office watches over the access of its own staff
		err = c.requireSignIn(t, a.ID, s.limits.now())
	}
	if err != nil {
		return nil, err
	}
	lines, err := state.HistoryOf(t, a)
	if err != nil {
		return nil, err
	}
	return lines, nameOfficers(t, lines)
}

// params is the first of allParams. So a node that knows only logins lets people in by their numbers too.
func params(t state.Reader, name string) (string, error) {
	all, err := allParams(t, name)
	if err != nil {
		return "", err
	}
	return all[0], nil
}

// signIn hands an account to the office where somebody has shown the password.
func (s *accountService) signIn(t state.Reader, c caller, e client.Entry) (directory.Account, error) {
	q, login := e.SignIn, cmp.Or(directory.Alias(e.SignIn.Login), directory.NormalLogin(e.SignIn.Login))
	if len(q.Login) > client.MaxLogin || len(q.Verifier) > client.MaxVerifier {
		return directory.Account{}, directory.Errorf("sign in", directory.Invalid, "login or verifier is too long")
	}
	if wait := s.limits.guesses.try(c.office, login, e.Device); wait > 0 {
		s.log.Warn("too many wrong passwords", "office", c.office)
		return directory.Account{}, directory.Errorf("sign in", directory.Exhausted,
			"too many wrong passwords for this login: try again in %s", wait)
	}
	right, shared, err := opened(t, e)
	if err != nil {
		return directory.Account{}, err
	}
	if len(right) == 0 {
		a, _, _ := state.AccountByLogin(t, q.Login) // for the log alone
		s.logEvent(c, "sign_in", securitylog.Failed, a.ID)
		return directory.Account{},
			directory.Errorf("sign in", directory.Denied, "the login or the password is wrong")
	}
	if !shared { // anybody can name another's telephone, and try passwords there by making each their own
		s.limits.guesses.right(c.office, login, e.Device)
	}
	if len(right) > 1 {
		err := directory.Errorf("sign in", directory.Conflict, "several accounts fit: sign in by identity number")
		return directory.Account{}, err
	}
	a := right[0]
	if !mayHave(c.office, a) {
		s.logEvent(c, "sign_in", securitylog.Refused, a.ID)
		err := directory.Errorf(client.NoRoleOp, directory.Denied, "the account has no role in office %s", c.office)
		return directory.Account{}, err
	}
	s.logEvent(c, "sign_in", securitylog.OK, a.ID)
	return a, nil
}

// person returns an account by its id, as for somebody who signed in at another office.
func (s *accountService) person(t state.Reader, c caller, id directory.AccountID) (directory.Account, bool, error) {
	a, ok, err := state.AccountByID(t, id)
	if err != nil || !ok || !mayHave(c.office, a) {
		return directory.Account{}, false, err
	}

	if a.Kind != directory.Staff && !a.Erased() {
		w, err := c.viewer(t, s.limits.now())
		switch {
		case err != nil:
			return directory.Account{}, false, err
		case w.reads(&a):
		case c.q.Known == nil: // the node would store an account without a name as the whole
			return directory.Account{}, false, directory.ErrVoucher
		default:
			return nameless(a), true, s.countGuess(c, byAccount, id)
		}
	}

	s.logEvent(c, "read_account", securitylog.OK, "", "target", a.ID)
	a, err = s.masked(t, c, a, "")
	if err == nil && a.Masked != nil {
		err = s.countStranger(c, byAccount, string(id))
	}
	return a, true, err
}

// mayHave: who works for other offices is nothing to this one.
func mayHave(o directory.OfficeCode, a directory.Account) bool {
	return a.Kind != directory.Staff || a.Serves(o)
}

// staffOf returns the staff of an office; of those who left, what it needs to let them in no more.
func staffOf(t state.Reader, o directory.OfficeCode) ([]directory.Account, error) {
	all, err := state.StaffOf(t, o)
	for i, a := range all {
		if !a.Serves(o) {
			all[i] = directory.Account{
				ID: a.ID, Login: a.Login, Kind: a.Kind, Name: a.Name, Disabled: a.Disabled, Version: a.Version, Since: a.Since,
			}
		}
	}
	return all, err
}
