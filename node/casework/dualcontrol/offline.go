package dualcontrol

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/directory/securitylog"
)

// WorkOffline is to go on working at an office that has been offline for longer than the policy allows. It is done in
// nobody else's name, so it is only logged.
const WorkOffline Kind = "offline"

// NeedsColleague tells whether an account must wait for [WorkOffline]. Any colleague confirms that, also one who
// waits too, and whoever has none does not wait. Online says that the directory can be asked.
func (s *Service) NeedsColleague(ctx context.Context, a directory.Account, online bool) (bool, error) {
	accounts := s.Accounts
	if !accounts.Stale(a) || len(s.Roles(a)) == 0 { // a central role does nothing without the directory
		return false, nil
	}
	if online { // the node may have been switched off
		accounts.RefreshStaff(ctx)
		return s.NeedsColleague(ctx, a, false)
	}

	staff, err := s.Rights.Staff()
	return slices.ContainsFunc(staff, func(other directory.Account) bool {
		suspended, _ := s.IsSuspended(ctx, other, false) // in doubt the colleague counts
		return !suspended && s.isColleague(a, other) && !s.Rights.Barred(other)
	}), err
}

func (s *Service) performOffline(ctx context.Context, r Request, act func() error) error {
	securitylog.Write(ctx, s.Log, "confirm_offline", securitylog.OK, r.second.ID, "target", string(r.Officer.ID))
	return act()
}
