package intake_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
)

// TestWithdrawnRoles: who was dismissed does not work here any more within a minute, nor sign in again.
func TestWithdrawnRoles(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	a := p.Staff("cb", xa, directory.DeskOfficer, directory.Signatory)
	n.Accounts.RefreshStaff(ctx)
	_, err := n.Accounts.Authenticate(ctx, "cb", "mật khẩu", true)
	must(t, err)
	a.Grants, a.Version = nil, a.Version+1
	p.Accounts["cb"] = a
	n.Accounts.RefreshStaff(ctx)
	if held, err := n.Accounts.Account(ctx, a.ID); err != nil || len(n.Roles(held)) > 0 {
		t.Errorf("roles still held: %v %v", n.Roles(held), err)
	}
	if _, err := n.Accounts.Authenticate(ctx, "cb", "mật khẩu", true); directory.CodeOf(err) != directory.Denied {
		t.Errorf("signs in: %v", err)
	}
}

// TestDisabledCitizen: the copy of an account in use is looked up again, without anybody waiting for it, and no more
// than once in ten minutes.
func TestDisabledCitizen(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	c := p.Citizen("anh")
	_, err := n.Accounts.Authenticate(ctx, "anh", "sóng vỗ bờ 1", false)
	must(t, err)
	a := p.Accounts["anh"]
	a.Disabled, a.Version = true, a.Version+1
	p.Accounts["anh"] = a
	if held, err := n.Accounts.Account(ctx, c.ID); err != nil || held.Disabled {
		t.Errorf("a page waited for the directory: %v", err)
	}
	n.Accounts.Account(ctx, c.ID)
	if got := refreshCitizens(n); got != 1 {
		t.Fatalf("%d looked up", got)
	}
	if held, err := n.Accounts.Account(ctx, c.ID); err != nil || !held.Disabled {
		t.Errorf("still good: %+v %v", held.Disabled, err)
	}
	p.Cut[xa] = true
	if _, err := n.Accounts.Authenticate(ctx, "anh", "sóng vỗ bờ 1", false); directory.CodeOf(err) != directory.Denied {
		t.Errorf("signs in with the line cut: %v", err)
	}
	p.Now = p.Now.Add(20 * time.Minute)
	n.Accounts.Account(ctx, c.ID)
	p.Cut[xa] = false
	if refreshCitizens(n) != 1 {
		t.Error("not looked up again later")
	}
}

// TestPasswordsStayHere: the directory tells the parameters of a verifier and hears what comes of them; a node without
// the password learns nothing.
func TestPasswordsStayHere(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[huyen]
	p.Citizen("anh")
	if _, err := n.Accounts.Authenticate(ctx, "anh", "sai", false); directory.CodeOf(err) != directory.Denied {
		t.Error(err)
	}
	must(t, n.Store.View(func(tx *store.Tx) error {
		if kept, _, err := tx.Accounts().ByLogin("anh"); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("a wrong password left a copy: %v %v", kept, err)
		}
		return nil
	}))
	a, err := n.Accounts.Authenticate(ctx, "anh", "sóng vỗ bờ 1", false)
	if err != nil || a.Verifier == "" {
		t.Error(a, err)
	}
	a = p.Accounts["anh"]
	a.Verifier, a.Version = "plain:mật khẩu mới", a.Version+1
	p.Accounts["anh"] = a
	if _, err := n.Accounts.Authenticate(ctx, "anh", "sóng vỗ bờ 1", false); directory.CodeOf(err) != directory.Denied {
		t.Errorf("the old password, with the line up: %v", err)
	}
}

// TestConflictsDoNotStarveOthers: accounts that the directory will never take do not stand before those that it will,
// and go on at this office.
func TestConflictsDoNotStarveOthers(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	p.Cut[xa] = true
	register := func(login string) directory.Account {
		a, provisional, err := n.Accounts.Register(ctx, account.Registration{
			Kind: directory.Citizen, Login: login, Password: "sóng vỗ bờ 2", Name: "Bình", Identity: "056199000002",
			Phone: "0901234568",
		})
		if err != nil || !provisional {
			t.Fatal(provisional, err)
		}
		return a
	}
	var taken directory.Account
	const confirmedAtOnce = 100
	for i := range confirmedAtOnce + 1 {
		login := fmt.Sprint("taken", i)
		taken = register(login)
		p.Accounts[login] = directory.Account{ID: "other", Login: login, Verifier: "plain:x", Version: 1}
	}
	late := register("late")
	p.Cut[xa] = false
	must(t, n.Accounts.ConfirmProvisional(ctx), n.Accounts.ConfirmProvisional(ctx), n.Accounts.ConfirmProvisional(ctx))
	if got := p.Accounts["late"]; got.ID != late.ID {
		t.Errorf("never confirmed: %+v", got)
	}
	if a, err := n.Accounts.Authenticate(ctx, taken.Login, "sóng vỗ bờ 2", false); err != nil || a.ID != taken.ID {
		t.Errorf("the account of this office: %v %v", a, err)
	}
	must(t, n.Store.View(func(tx *store.Tx) error {
		left, err := tx.Accounts().Provisional(10)
		if len(left) > 0 {
			t.Errorf("%d still wait", len(left))
		}
		return err
	}))
}

// TestSignInWithTheLineCut: staff, whoever signed in before and whoever registered offline can; others are told why
// not.
func TestSignInWithTheLineCut(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	p.Staff("cb", xa, directory.DeskOfficer)
	p.Staff("cb2", huyen, directory.DeskOfficer)
	p.Report()
	c := p.Citizen("anh")
	if a, err := n.Accounts.Authenticate(ctx, " Anh ", "sóng vỗ bờ 1", false); err != nil || a.ID != c.ID {
		t.Fatal(a, err)
	}
	p.Cut[xa] = true
	for _, v := range []struct {
		login, password string
		staff           bool
		want            directory.Code
	}{
		{"cb", "mật khẩu", true, ""}, {"cb", "sai", true, directory.Denied},
		{"cb", "mật khẩu", false, directory.Denied},
		{"cb2", "mật khẩu", true, directory.NoLeader}, {"anh", "sóng vỗ bờ 1", false, ""},
		{"anh", "sóng vỗ bờ 1", true, directory.Denied},
		{"anh", "", false, directory.Denied}, {"nobody", "x", false, directory.NoLeader},
	} {
		if _, err := n.Accounts.Authenticate(ctx, v.login, v.password, v.staff); directory.CodeOf(err) != v.want {
			t.Errorf("%s with %q, staff %v: %v, want %q", v.login, v.password, v.staff, err, v.want)
		}
	}
	in := account.Registration{
		Kind: directory.Citizen, Login: "binh", Password: "sóng vỗ bờ 2", Name: "Bình", Identity: "056199000002",
		Phone: "0901234568",
	}
	a, provisional, err := n.Accounts.Register(ctx, in)
	if err != nil || !provisional {
		t.Fatal(provisional, err)
	}
	if _, _, err := n.Accounts.Register(ctx, in); directory.CodeOf(err) != directory.Conflict {
		t.Errorf("registered twice: %v", err)
	}
	if got, err := n.Accounts.Authenticate(ctx, "binh", "sóng vỗ bờ 2", false); err != nil || got.ID != a.ID {
		t.Errorf("signed in right after: %v %v", got, err)
	}
	p.Cut[xa] = false
	p.Report()
	if got, err := p.Offices[bien].Accounts.Authenticate(ctx, "binh", "sóng vỗ bờ 2", false); err != nil ||
		got.ID != a.ID {
		t.Errorf("elsewhere, once the line was back: %v %v", got, err)
	}
	p.Cut[xa] = true
	if _, err := n.Accounts.Authenticate(ctx, "nobody", "x", false); directory.CodeOf(err) != directory.NoLeader {
		t.Error(err)
	}
	p.Cut[xa] = false
	if _, err := n.Accounts.Authenticate(ctx, "nobody", "x", false); directory.CodeOf(err) != directory.Denied {
		t.Error(err)
	}
}

func TestRegistrationIsChecked(t *testing.T) {
	p := officetest.NewProvince(t)
	good := account.Registration{
		Kind: directory.Citizen, Login: "anh", Password: "mật khẩu", Name: "Ánh", Identity: "056199000001",
		Phone: "0901234567",
	}
	for name, f := range map[string]func(*account.Registration){
		"login":    func(r *account.Registration) { r.Login = "a" },
		"password": func(r *account.Registration) { r.Password = "ngắn" },
		"identity": func(r *account.Registration) { r.Identity = "12" },
		"phone":    func(r *account.Registration) { r.Phone = "abc" },
		"name":     func(r *account.Registration) { r.Name = " " },
		"staff":    func(r *account.Registration) { r.Kind = directory.Staff },
	} {
		bad := good
		f(&bad)
		if _, _, err := p.Offices[xa].Accounts.Register(t.Context(), bad); err == nil ||
			directory.CodeOf(err) == directory.Internal {
			t.Errorf("%s: %v", name, err)
		}
	}
}
