package account

import (
	"context"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/securitylog"
)

// Each office counts the unused days of its own staff, because the directory does not hear of every sign-in.

// noteUseEvery bounds how often an account in use costs a write, in seconds.
const noteUseEvery = 60 * 60

// followDormancy begins the count for an account that can sign in here, and ends it for any other.
func (ac *Accounts) followDormancy(st *standing, a directory.Account) (changed bool) {
	was := st.Active
	if !ac.hasRoleHere(a) {
		st.Active = 0
	} else if was == 0 {
		st.Active = ac.Now().Unix()
	}
	return st.Active != was
}

func (ac *Accounts) hasRoleHere(a directory.Account) bool {
	return len(ac.Roles(a)) > 0 || ac.administers(a)
}

// Dormant tells whether an account was unused here for longer than the policy allows. Somebody must be able to wake
// it: so nobody is dormant at an office without an admin, and no admin is unless another is awake.
func (ac *Accounts) Dormant(a directory.Account) bool {
	days := ac.SecurityPolicy().Security().DormantDays
	if !ac.unusedFor(a, days) {
		return false
	}

	staff, err := ac.Rights.Staff()
	if err != nil {
		ac.Log.Error("staff not read", "err", err)
	}
	return slices.ContainsFunc(staff, func(other directory.Account) bool {
		bothAsleep := ac.Rights.IsAdmin(a) && ac.unusedFor(other, days)
		return ac.Rights.IsAdmin(other) && !bothAsleep && !ac.Rights.Barred(other)
	})
}

func (ac *Accounts) unusedFor(a directory.Account, days int) bool {
	st, err := ac.SignIns.standing(a.ID)
	return err == nil && ac.daysPassed(st.Active, days) // without a standing, no session holds anyway
}

// NoteUse counts an account's unused days from now on.
func (ac *Accounts) NoteUse(ctx context.Context, id directory.AccountID) error {
	now := ac.Now().Unix()
	return ac.reviseStanding(ctx, id, func(st *standing) bool {
		if st.Active == 0 || now-st.Active < noteUseEvery {
			return false
		}
		st.Active = now
		return true
	})
}

// Wake lets a dormant account work at this office again. It is for another admin, and works offline.
func (s *Staff) Wake(ctx context.Context, actor directory.Account, id directory.AccountID) error {
	if _, err := s.Member(actor, id); err != nil {
		return err
	}
	if s.Accounts.Dormant(actor) { // as one may be while the office is offline
		return directory.Errorf("wake account", directory.Denied, "a dormant admin wakes nobody")
	}

	if err := s.Accounts.NoteUse(ctx, id); err != nil {
		return fmt.Errorf("wake account %s: %w", id, err)
	}
	securitylog.Write(ctx, s.Log, "account_woken", securitylog.OK, actor.ID, "target", string(id))
	return nil
}
