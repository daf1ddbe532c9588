package account

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/store/env"
)

// What the office's admin does, and what people delegate. This node refuses what it can; the directory judges all of
// it again.

// Staff is what officers change of others' accounts: roles, delegations and resets.
type Staff struct {
	*env.Env
	Accounts *Accounts
	Rights   *Rights
}

// resetLife is how long a code for a new password holds.
const resetLife = 24 * time.Hour

// Members are the people who have a role at this office, or had one and are disabled, for its admin.
func (s *Staff) Members(actor directory.Account) ([]directory.Account, error) {
	if err := s.Rights.RequireAdmin("staff", actor); err != nil {
		return nil, err
	}
	all, err := s.Rights.EveryStaff()
	return slices.DeleteFunc(all, func(a directory.Account) bool { return !a.Disabled && !s.serves(a) }), err
}

// serves tells whether an account has a role here today or one to come.
func (s *Staff) serves(a directory.Account) bool {
	return slices.ContainsFunc(a.Grants, func(g directory.Grant) bool {
		return g.Office == s.Code && (g.Valid.To == "" || g.Valid.To >= s.Today())
	}) || len(s.Roles(a)) > 0
}

// Member is one of Members.
func (s *Staff) Member(actor directory.Account, id directory.AccountID) (directory.Account, error) {
	if err := s.Rights.RequireAdmin("staff", actor); err != nil {
		return directory.Account{}, err
	}

	all, err := s.Rights.EveryStaff()
	i := slices.IndexFunc(all, func(a directory.Account) bool { return a.ID == id })
	if err != nil || i < 0 {
		return directory.Account{}, directory.Errorf("staff", directory.NotFound, "nobody of this office has this id")
	}
	return all[i], nil
}

// Colleagues are the others with a role here today: whom somebody may delegate to.
func (s *Staff) Colleagues(a directory.Account) (out []directory.Account, err error) {
	all, err := s.Rights.Staff()
	for _, x := range all {
		if x.ID != a.ID &&
			slices.ContainsFunc(workRoles(), func(r directory.Role) bool { return x.HasOwn(s.Code, r, s.Today()) }) {
			out = append(out, x)
		}
	}
	return out, err
}

// NameOf is the name of somebody of this office, the id where it is not known here.
func (s *Staff) NameOf(id directory.AccountID) string {
	if a, err := s.Rights.accountHere(id); err == nil && a.Name != "" {
		return a.Name
	}
	return string(id)
}

// OwnGrants are the roles of an account here that it may delegate.
func (s *Staff) OwnGrants(a directory.Account) (out []directory.Grant) {
	for _, g := range a.Grants {
		if !g.OfProvince() && g.Office == s.Code && g.Role != directory.Admin &&
			(g.Valid.To == "" || g.Valid.To >= s.Today()) && !a.Disabled {
			out = append(out, g)
		}
	}
	return out
}

// Delegable are the roles of an account here that somebody may delegate: all of one's own; of another's, as admin,
// those that do not sign.
func (s *Staff) Delegable(actor directory.AccountID, from directory.Account) []directory.Grant {
	signs := func(g directory.Grant) bool { return g.Role == directory.Signatory }
	out := s.OwnGrants(from)
	if actor != from.ID {
		out = slices.DeleteFunc(out, signs)
	}
	return out
}

// Delegate makes a delegation: of one's own role, or as admin for somebody of this office, but of a signatory's never.
func (s *Staff) Delegate(ctx context.Context, actor directory.Account, d directory.Delegation) error {
	if d.From != actor.ID {
		if err := s.Rights.RequireAdmin("delegate", actor); err != nil {
			return err
		}
		if d.Grant.Role == directory.Signatory {
			return directory.Errorf("delegate", directory.Denied,
				"who signs for a signatory is said by that signatory, or by province IT")
		}
	}
	d.ID, d.Decision = newID(), env.Visible(d.Decision)
	return s.Accounts.change(ctx, actor, func(ctx context.Context, by client.By) ([]directory.Account, error) {
		return s.Accounts.Servers.Grants.Delegate(ctx, by, d)
	})
}

// EndDelegation ends one before its time.
func (s *Staff) EndDelegation(
	ctx context.Context, actor directory.Account, from directory.AccountID, delegation, reason string,
) error {
	if from != actor.ID {
		if err := s.Rights.RequireAdmin("end delegation", actor); err != nil {
			return err
		}
	}
	return s.Accounts.change(ctx, actor, func(ctx context.Context, by client.By) ([]directory.Account, error) {
		return s.Accounts.Servers.Grants.EndDelegation(ctx, by, from, delegation, env.Visible(reason))
	})
}

// Grant gives and takes roles of somebody of this office.
func (s *Staff) Grant(
	ctx context.Context, actor directory.Account, id directory.AccountID, add, remove []directory.Grant, reason string,
) error {
	if err := s.Rights.RequireAdmin("grant", actor); err != nil {
		return err
	}
	if len(remove) > 0 {
		if err := s.noteRemoval(ctx, id); err != nil {
			return err
		}
	}
	return s.Accounts.change(ctx, actor, func(ctx context.Context, by client.By) ([]directory.Account, error) {
		return s.Accounts.Servers.Grants.ChangeGrants(ctx, by, id, add, remove, env.Visible(reason))
	})
}

// SetDisabled disables somebody of this office, or enables them again.
func (s *Staff) SetDisabled(
	ctx context.Context, actor directory.Account, id directory.AccountID, disable bool, reason string,
) error {
	if err := s.Rights.RequireAdmin("disable", actor); err != nil {
		return err
	}
	if disable {
		if err := s.noteRemoval(ctx, id); err != nil {
			return err
		}
	}
	return s.Accounts.change(ctx, actor, func(ctx context.Context, by client.By) ([]directory.Account, error) {
		if disable {
			return s.Accounts.Servers.Access.Disable(ctx, by, id, env.Visible(reason))
		}
		return s.Accounts.Servers.Access.Enable(ctx, by, id, env.Visible(reason))
	})
}

// ResetCode lets somebody set a new password. It is shown once.
type ResetCode struct {
	Code  string
	Until time.Time
	For   directory.Account // to be compared with the identity card
}

func newResetCode(now time.Time) ResetCode {
	var random [10]byte
	rand.Read(random[:])
	return ResetCode{Code: directory.OneTimeCode(random), Until: now.Add(resetLife).Truncate(time.Minute)}
}

// ToReset finds the account of a login for the office's admin: at the directory, or else among this node's copies.
// It is the zero account if neither has it.
func (s *Staff) ToReset(ctx context.Context, actor directory.Account, login string) (directory.Account, error) {
	if err := s.Rights.RequireAdmin("reset", actor); err != nil {
		return directory.Account{}, err
	}
	all, err := (&Proofs{s.Accounts}).find(ctx, login)
	if len(all) > 0 && all[0].Login == login {
		return all[0], nil
	}
	if err != nil && !errors.Is(err, errNoProofs) { // the owner could not be told
		return directory.Account{}, err
	}
	known, err := s.Accounts.accountsHere(login)
	return known.copy, err
}

// IssueReset makes a code for this office's staff by id, or for a citizen at the desk by login.
func (s *Staff) IssueReset(
	ctx context.Context, actor directory.Account, id directory.AccountID, login string,
) (ResetCode, error) {
	if err := s.Rights.RequireAdmin("reset", actor); err != nil {
		return ResetCode{}, err
	}
	if id != "" {
		if err := s.noteRemoval(ctx, id); err != nil {
			return ResetCode{}, err
		}
	}
	r := newResetCode(s.Now())
	err := s.Accounts.change(ctx, actor, func(ctx context.Context, by client.By) ([]directory.Account, error) {
		changed, err := s.Accounts.Servers.Access.IssueReset(ctx, by, id, login, r.Code, r.Until.Unix())
		if len(changed) > 0 {
			r.For = changed[0]
		}
		return changed, err
	})
	return r, err
}
