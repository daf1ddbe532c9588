package people

import (
	"context"

	"motcua/directory"
)

// The tests stand outside the package, because officetest imports it. This is what they need from inside.

const (
	CheckEvery   = checkEvery
	ConfirmBatch = confirmBatch
	MaxSignIns   = maxSignIns
)

func (ac *Accounts) DueChecks() []directory.AccountID { return ac.checks.due }

func (ac *Accounts) TakeDueCheck() directory.AccountID {
	id, _ := ac.checks.next()
	return id
}

func (ac *Accounts) AccountsHere(login string) (copied, own directory.Account, err error) {
	known, err := ac.accountsHere(login)
	return known.copy, known.own, err
}

func (ac *Accounts) RefreshAccount(ctx context.Context, id directory.AccountID) error {
	return ac.refreshAccount(ctx, id)
}

func (rt *Rights) StaffHere() (out []directory.Account, err error) { return rt.staffHere() }

func (si *SignIns) Standing(id directory.AccountID) (s standing, err error) { return si.standing(id) }

var VersionBurst = versionPace.Burst
