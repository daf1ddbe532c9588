package intake_test

import (
	"testing"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/store/env"
	"motcua/node/testkit/officetest"
)

// registered registers a citizen at an office whose line is cut.
func registered(n *officetest.Node, login, password string) env.Citizen {
	n.Province.T.Helper()
	a, provisional, err := n.Accounts.Register(n.Province.T.Context(), account.Registration{
		Kind: directory.Citizen, Login: login, Password: password, Name: "Lê Văn Bình", Identity: "056199000002",
		Phone: "0901234568",
	})
	if err != nil || !provisional {
		n.Province.T.Fatal(provisional, err)
	}
	return env.Citizen{Account: a, SignedInAt: n.Code}
}

// TestTakenLogin: who registered with the line cut under a login that is another's is not locked out when the line is
// back: the password tells who signs in, with the line up and cut, and what was handed in stays theirs.
func TestTakenLogin(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	other := p.Citizen("anh")
	p.Cut[xa] = true
	c := registered(n, "anh", "sóng vỗ bờ 2")
	alias := p.Submit(xa, c)
	if n.Accounts.Conflicted(ctx, c.ID) {
		t.Error("a conflict before the directory was asked")
	}
	p.Cut[xa] = false
	p.Report()
	if !n.Accounts.Conflicted(ctx, c.ID) || n.Accounts.Conflicted(ctx, other.ID) ||
		n.Accounts.Conflicted(ctx, "nobody") {
		t.Error("the wrong accounts are in conflict")
	}
	for _, v := range []struct {
		password string
		cut      bool
		want     directory.AccountID
	}{
		{"sóng vỗ bờ 1", false, other.ID}, // which moves the login to the directory's account
		{"sóng vỗ bờ 2", false, c.ID}, {"sóng vỗ bờ 2", true, c.ID}, {"sóng vỗ bờ 1", true, other.ID},
		{"mật khẩu 3", false, ""}, {"mật khẩu 3", true, ""},
	} {
		p.Cut[xa] = v.cut
		a, err := n.Accounts.Authenticate(ctx, "Anh", v.password, false)
		if a.ID != v.want || (err == nil) != (v.want != "") || err != nil && directory.CodeOf(err) != directory.Denied {
			t.Errorf("%q, cut %v: %q %v, want %q", v.password, v.cut, a.ID, err, v.want)
		}
		if _, err := n.Accounts.Authenticate(ctx, "anh", v.password, true); directory.CodeOf(err) != directory.Denied {
			t.Errorf("%q, cut %v, at the desk's door: %v", v.password, v.cut, err)
		}
	}
	p.Cut[xa] = false
	a, err := n.Accounts.Account(ctx, c.ID)
	must(t, err)
	list, _, err := n.Portal.MyDossiers(ctx, env.Citizen{Account: a, SignedInAt: xa})
	if err != nil || len(list) != 1 || list[0].Alias != alias {
		t.Errorf("dossiers: %+v %v", list, err)
	}
	if _, err := n.Portal.Receipt(ctx, env.Citizen{Account: a, SignedInAt: xa}, alias); err != nil {
		t.Error(err)
	}
}

// TestNotWrongWhereNobodyCanTell: with the line cut, staff whose login a citizen has taken here are not told that
// their password is wrong.
func TestNotWrongWhereNobodyCanTell(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	p.Staff("canbo", xa, directory.DeskOfficer)
	p.Cut[xa] = true
	c := registered(n, "canbo", "sóng vỗ bờ 2")
	if _, err := n.Accounts.Authenticate(ctx, "canbo", "mật khẩu", true); directory.CodeOf(err) != directory.NoLeader {
		t.Errorf("with the line cut: %v", err)
	}
	p.Cut[xa] = false
	p.Report()
	if _, err := n.Accounts.Authenticate(ctx, "canbo", "mật khẩu", true); err != nil {
		t.Errorf("with the line up: %v", err)
	}
	if _, err := n.Accounts.Authenticate(ctx, "canbo", "sóng vỗ bờ 2", true); directory.CodeOf(err) != directory.Denied {
		t.Errorf("a citizen at the desk's door: %v", err)
	}
	if a, err := n.Accounts.Authenticate(ctx, "canbo", "sóng vỗ bờ 2", false); err != nil || a.ID != c.ID {
		t.Errorf("the citizen: %v %v", a, err)
	}
}
