package account

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
)

// Servers is what only the directory's servers answer about accounts. Each call may fail because they are out of
// reach; a business answer is a *directory.Error. In a simulation that changes no account, all but Logins are nil.
type Servers struct {
	Logins  Logins
	Doors   Doors
	Own     OwnChanges
	Factors Factors
	Grants  Grants
	Access  Access
	Proofs  ProofKeeper

	Erasures     Erasures
	Declarations Declarations
	Vouchers     Vouchers
}

// ProofKeeper finds people by their numbers, and notes what they have proved.
type ProofKeeper interface {
	Find(ctx context.Context, name string) ([]directory.Account, error)
	Change(context.Context, client.By, command.Asked) ([]directory.Account, error)
	Recover(context.Context, command.Recover) (directory.Account, error)
}

// Logins makes accounts and looks them up.
type Logins interface {
	Register(context.Context, directory.Account) (directory.Account, error)
	// SignIn returns the account of a login, with its verifier, to whoever knows its password: derive makes the
	// verifier of it under the parameters that the directory names. A wrong login or password is Denied.
	SignIn(
		ctx context.Context, login string, derive func(ctx context.Context, params string) (verifier string, err error),
	) (directory.Account, error)
	// AccountByID returns an account without its verifier.
	AccountByID(context.Context, directory.AccountID) (directory.Account, error)
	// Staff returns all who have, or ever had, a role in the office.
	Staff(context.Context, directory.OfficeCode) ([]directory.Account, error)
	// Appointments returns those of signatories that concern the office.
	Appointments(context.Context) ([]command.Appointment, error)
}

// Doors are the questions of the directory about who signs in and who may.
type Doors interface {
	// Enter is Logins.SignIn from a device.
	Enter(
		ctx context.Context, login string, from client.Device,
		derive func(ctx context.Context, params string) (verifier string, err error),
	) (directory.Account, error)
	// Roster is Logins.Staff with who must have a second factor.
	Roster(context.Context, directory.OfficeCode) (client.Roster, error)
	// Reset sets a new password with a code that was issued.
	Reset(ctx context.Context, login string, from client.Device, code, verifier string) (directory.Account, error)
	History(context.Context, client.By) ([]directory.Change, error)
}

// OwnChanges are the changes that people make of their own accounts. They return the accounts that have changed.
type OwnChanges interface {
	ChangePassword(ctx context.Context, by client.By, verifier string) ([]directory.Account, error)
	EditAccount(context.Context, client.By, command.Profile) ([]directory.Account, error)
	AccountVersion(context.Context, directory.AccountID) (uint64, error)
	EndSessions(context.Context, client.By) ([]directory.Account, error)
}

// Factors are the changes that people make of their second factors.
type Factors interface {
	AddFactor(context.Context, client.By, directory.Factor, []digest.Digest) ([]directory.Account, error)
	RemoveFactor(ctx context.Context, by client.By, factor string) ([]directory.Account, error)
	NewRecovery(context.Context, client.By, []digest.Digest) ([]directory.Account, error)
	UseRecovery(context.Context, client.By, digest.Digest) ([]directory.Account, error)
}

// Grants are the changes of roles and delegations. The directory judges who may.
type Grants interface {
	AddColleague(context.Context, client.By, directory.Account) ([]directory.Account, error)
	ChangeGrants(
		ctx context.Context, by client.By, id directory.AccountID, add, remove []directory.Grant, reason string,
	) ([]directory.Account, error)
	Delegate(context.Context, client.By, directory.Delegation) ([]directory.Account, error)
	EndDelegation(
		ctx context.Context, by client.By, from directory.AccountID, delegation, reason string,
	) ([]directory.Account, error)
}

// Access shuts others out of their accounts, and lets them in again.
type Access interface {
	Disable(ctx context.Context, by client.By, id directory.AccountID, reason string) ([]directory.Account, error)
	Enable(ctx context.Context, by client.By, id directory.AccountID, reason string) ([]directory.Account, error)
	IssueReset(
		ctx context.Context, by client.By, id directory.AccountID, login, code string, expires int64,
	) ([]directory.Account, error)
}
