package intake_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/account"
	"motcua/node/store/env"
	"motcua/node/testkit/officetest"
)

// fixedAccounts is a directory that answers with one error, and counts how often it is asked for a version.
type fixedAccounts struct {
	account.Doors
	account.OwnChanges
	err   error
	asked int
}

func (f *fixedAccounts) AccountVersion(context.Context, directory.AccountID) (uint64, error) {
	f.asked++
	return 0, f.err
}

func (f *fixedAccounts) Enter(
	context.Context, string, client.Device, func(context.Context, string) (string, error),
) (directory.Account, error) {
	return directory.Account{}, f.err
}

func TestStaffOfAnotherOfficeAreToldSo(t *testing.T) {
	n := officetest.NewProvince(t).Offices[xa]
	(&fixedAccounts{err: directory.Errorf(client.NoRoleOp, directory.Denied, "no role")}).serve(n)
	for desk, want := range map[bool]error{true: account.ErrNoRole, false: account.ErrOtherDoor} {
		_, err := n.Accounts.Authenticate(t.Context(), "cb", "mật khẩu", desk)
		if !errors.Is(err, want) || directory.CodeOf(err) != directory.Denied {
			t.Errorf("at the desk %v: %v, want %v", desk, err, want)
		}
	}
}

// TestPagesSpareTheDirectory: one page waits for a directory that is silent or of the release before, not every page.
// One that answers is asked at a pace. Either way, Accounts.Run takes over.
func TestPagesSpareTheDirectory(t *testing.T) {
	p := officetest.NewProvince(t)
	n, c := p.Offices[xa], p.Citizen("anh")
	_, err := n.Accounts.Authenticate(t.Context(), "anh", "sóng vỗ bờ 1", false)
	must(t, err)
	s, older := account.NewSessions(&n.Office.Accounts), directory.Errorf("answer", directory.Newer, "upgrade")
	const burst = 200
	for answer, want := range map[error]int{context.DeadlineExceeded: 1, older: 1, nil: burst} {
		d := &fixedAccounts{err: answer}
		d.serve(n)
		p.Now = p.Now.Add(env.RefreshEvery)
		for range 2 * burst {
			s.Refresh(t.Context(), c.ID)
		}
		if d.asked != want {
			t.Fatalf("%v: asked %d times, want %d", answer, d.asked, want)
		}
		if left := refreshCitizens(n); left != 1 {
			t.Fatalf("%v: %d accounts are left to the job, want 1", answer, left)
		}
	}
}

func (f *fixedAccounts) serve(n *officetest.Node) {
	n.Accounts.Servers.Doors, n.Accounts.Servers.Own = f, f
}

// farAccounts answers after a while.
type farAccounts struct {
	*fixedAccounts
	pass func()
}

func (f farAccounts) AccountVersion(ctx context.Context, id directory.AccountID) (uint64, error) {
	f.pass()
	return f.fixedAccounts.AccountVersion(ctx, id)
}

func TestTheDeskDoesNotWaitForASlowLine(t *testing.T) {
	p := officetest.NewProvince(t)
	n, officer := p.Offices[xa], p.Officer(xa)
	n.Accounts.RefreshStaff(t.Context())
	for trip, want := range map[time.Duration]int{10 * time.Millisecond: 20, 300 * time.Millisecond: 3} {
		d, s := &fixedAccounts{}, account.NewSessions(&n.Accounts)
		d.serve(n)
		n.Accounts.Servers.Own = farAccounts{d, func() { p.Now = p.Now.Add(trip) }}
		for range 20 {
			s.Refresh(t.Context(), officer.ID)
		}
		if d.asked != want {
			t.Errorf("with %v to the directory %d pages waited, want %d", trip, d.asked, want)
		}
	}
}

// countedLookups counts the accounts that are fetched from the directory.
type countedLookups struct {
	account.Logins
	count int
}

func (c *countedLookups) AccountByID(ctx context.Context, id directory.AccountID) (directory.Account, error) {
	c.count++
	return c.Logins.AccountByID(ctx, id)
}

// refreshCitizens runs the job that looks up the accounts that are due, and returns how many those were.
func refreshCitizens(n *officetest.Node) int {
	lookups := &countedLookups{Logins: n.Accounts.Servers.Logins}
	n.Accounts.Servers.Logins = lookups
	defer func() { n.Accounts.Servers.Logins = lookups.Logins }()

	for _, j := range n.Accounts.Jobs() {
		if j.Name == "accounts/citizens" {
			must(n.Province.T, j.Do(n.Province.T.Context()))
		}
	}
	return lookups.count
}
