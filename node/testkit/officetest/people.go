package officetest

import (
	"context"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/store/env"
)

// Staff puts an account with roles at an office into the directory.
func (p *Province) Staff(login string, office directory.OfficeCode, roles ...directory.Role) directory.Account {
	a := directory.Account{
		ID: directory.AccountID("id-" + login), Login: login, Kind: directory.Staff, Name: "Cán bộ " + login,
		Verifier: "plain:mật khẩu", Version: 1,
	}
	for _, r := range roles {
		a.Grants = append(a.Grants, directory.Grant{Office: office, Role: r})
	}
	p.Locked(func() { p.Accounts[login] = a })
	return a
}

func (p *Province) accountByLogin(login string) (directory.Account, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	a, ok := p.Accounts[login]
	return a, ok
}

// accountByID finds an account. The caller holds the province's lock.
func (p *Province) accountByID(id directory.AccountID) (directory.Account, bool) {
	for _, a := range p.Accounts {
		if a.ID == id {
			return a, true
		}
	}
	return directory.Account{}, false
}

// Officer returns somebody who may do all work on dossiers at an office.
func (p *Province) Officer(c directory.OfficeCode) directory.Account {
	return p.Staff("cb-"+strings.ToLower(string(c)), c, directory.DeskOfficer, directory.Specialist,
		directory.Signatory)
}

// OnlyIn returns an account whose grants for a role are limited to one field of work.
func OnlyIn(a directory.Account, role directory.Role, field string) directory.Account {
	a.Grants = slices.Clone(a.Grants)
	for i, g := range a.Grants {
		if g.Role == role {
			a.Grants[i].Fields = []string{field}
		}
	}
	return a
}

// Admin returns the admin of an office.
func (p *Province) Admin(c directory.OfficeCode) directory.Account {
	return p.Staff("qt-"+string(c), c, directory.Admin)
}

// Citizen registers an applicant at Island.
func (p *Province) Citizen(login string) env.Citizen {
	p.T.Helper()
	a, _, err := p.Offices[Island].Accounts.Register(p.T.Context(), account.Registration{
		Kind: directory.Citizen, Login: login, Password: "sóng vỗ bờ 1", Name: "Nguyễn Thị Ánh", Identity: "056199000001",
		Phone: "0901234567",
	})
	Must(p.T, err)

	a.Proofs = Verified // what she files counts as checked
	return env.Citizen{Account: a, SignedInAt: Island}
}

// Verified are the proofs of somebody whose card a desk has seen.
var Verified = directory.Proofs{Identity: directory.ByDesk}

// Applicant is who hands in.
var Applicant = env.Citizen{
	ID: "anh", Kind: directory.Citizen, Login: "anh", Name: "Nguyễn Thị Ánh", Identity: "056199000001",
	Phone: "0901234567", Proofs: Verified, SignedInAt: Commune}

// PlainPasswords keeps passwords readable, which spares the time of hashing.
type PlainPasswords struct{}

// Hash implements account.Passwords.
func (PlainPasswords) Hash(_ context.Context, p string) (string, error) { return "plain:" + p, nil }

// Derive implements account.Passwords.
func (PlainPasswords) Derive(_ context.Context, params, p string) (string, error) {
	return params + ":" + p, nil
}

// Check implements account.Passwords.
func (PlainPasswords) Check(_ context.Context, v, p string) (bool, error) {
	return v == "plain:"+p, nil
}
