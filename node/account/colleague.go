package account

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/account/session"
	"motcua/node/store"
)

// Add makes the account of a colleague, and returns its first password. That is kept nowhere.
func (s *Staff) Add(ctx context.Context, actor, a directory.Account) (password string, err error) {
	if err := s.Rights.RequireAdmin("add colleague", actor); err != nil {
		return "", err
	}
	a.ID, a.Kind, a.MustChange, password = directory.AccountID(newID()), directory.Staff, true, session.FirstPassword()
	if a.Verifier, err = s.Accounts.Passwords.Hash(ctx, password); err != nil {
		return "", err
	}
	err = s.Accounts.change(ctx, actor, func(ctx context.Context, by client.By) ([]directory.Account, error) {
		return s.Accounts.Servers.Grants.AddColleague(ctx, by, a)
	})
	if err != nil {
		return password, err
	}
	// A crash or a failure here leaves the colleague off the list until the next roster.
	if err := s.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return listAsStaff(t, a.ID) }); err != nil {
		s.Log.Error("staff not stored", "err", err)
	}
	return password, nil
}

// WideDesk are the grants by which the desk's role lets somebody finish checks too.
func (s *Staff) WideDesk(a directory.Account) []directory.Grant {
	return slices.DeleteFunc(s.OwnGrants(a), func(g directory.Grant) bool {
		return g.Role != directory.DeskOfficer || len(g.Steps) > 0
	})
}

// NarrowDesk limits those grants to [DeskSteps]. Their fields of work and their days stay.
func (s *Staff) NarrowDesk(ctx context.Context, actor, a directory.Account, reason string) error {
	var narrow []directory.Grant
	for _, g := range s.WideDesk(a) {
		if g.Steps = DeskSteps(); !slices.ContainsFunc(a.Grants, func(h directory.Grant) bool {
			return len(h.Steps) > 0 && g.Within(h)
		}) {
			narrow = append(narrow, g)
		}
	}
	return s.Grant(ctx, actor, a.ID, narrow, s.WideDesk(a), reason)
}
