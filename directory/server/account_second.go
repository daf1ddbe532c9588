package server

import (
	"context"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/state"
)

// secondOperatorFor is how long an operator who has replaced one of two credentials is kept from the other.
const secondOperatorFor = 30 * 24 * time.Hour

// requireSecondOperator keeps one operator from replacing both the password and the second factor of an account.
// An identity number counts as a password: the national identity signs in by it.
func (s *accountAdmin) requireSecondOperator(ctx context.Context, c command.Command) error {
	operator := askerOf(ctx).Account
	var id directory.AccountID
	isOther := removesFactor
	switch c := c.(type) {
	case *command.IssueReset:
		id = c.ID
	case *command.MakeAccount:
		id = c.Account.ID
	case *command.EditAccount:
		if c.Profile.Identity != nil {
			id = c.ID
		}
	case *command.ChangeFactor:
		id = c.ID
		isOther = replacesPassword
	}
	if operator == "" || id == "" {
		return nil
	}
	history, err := s.history(ctx, directory.Account{ID: id})
	since := s.now().Add(-secondOperatorFor).UnixMilli()
	for _, x := range history {
		if x.At > since && x.By.Account == operator && isOther(x) {
			return directory.Errorf(c.Kind().String(), directory.Denied,
				"one operator may not replace both password and second factor: ask another, or run it on a server itself")
		}
	}
	return err
}

func removesFactor(x directory.Change) bool { return x.Act == directory.ActFactorGone }

func replacesPassword(x directory.Change) bool {
	return x.Act == directory.ActResetIssued || x.Act == directory.ActReplaced || slices.Contains(x.Fields, "identity")
}

// nameOfficers gives an owner the names of those who have touched the account's access. The name stands in the place
// of a missing reason, which every release shows.
func nameOfficers(t state.Reader, history []directory.Change) error {
	for i, x := range history {
		if !x.TouchesAccess() || x.By.Account == "" || x.Reason != "" {
			continue
		}
		by, _, err := state.AccountByID(t, x.By.Account)
		if err != nil {
			return err
		}
		history[i].Reason = by.Name
	}
	return nil
}
