package casework_test

import (
	"slices"
	"testing"

	"motcua/directory"
	"motcua/node/account/entrypoint"
	"motcua/node/casework/notify"
	"motcua/node/store/env"
	"motcua/node/testkit/officetest"
)

// changePhone changes an account at the directory, as another portal would.
func changePhone(p *officetest.Province, login, phone string, confirmed bool) {
	a := p.Accounts[login]
	a.Phone, a.Proofs.Phone = phone, confirmed
	a.Version++
	p.Accounts[login] = a
}

// askAndTell has the commune ask for a supplement, and send its notices.
func askAndTell(p *officetest.Province, code, token string) {
	p.T.Helper()
	root, ctx := p.Offices[xa], p.T.Context()
	must(p.T, root.Acts.Ask(ctx, p.Officer(xa), root.ChainOf(code), officetest.Demand(officetest.NoForm), token))
	tellAll(root, ctx)
}

func TestANoticeGoesToThePresentNumberAndNamesTheOneAddress(t *testing.T) {
	p := officetest.NewProvince(t)
	b, root, c := tells(p), p.Offices[xa], p.Citizen("anh")
	p.Annexes = append(p.Annexes, directory.Annex{Name: entrypoint.Annex, Body: []byte(`{"address": "https://tinh.vn"}`)})
	first, second := p.Submit(bien, c), p.Submit(bien, c)
	p.Carry()

	changePhone(p, "anh", "0907777777", false)
	askAndTell(p, first, "a")
	b.says()
	if untold := officetest.MustOf(root.Lists.Untold(p.Officer(xa))); len(untold) != 1 {
		t.Errorf("applicants to call = %d, want 1", len(untold))
	}
	told := officetest.MustOf(root.Desk.Submission(t.Context(), p.Officer(xa), first)).Told
	if !slices.ContainsFunc(told, func(v notify.ToldView) bool { return v.Call == "0907777777" }) {
		t.Errorf("notices = %+v, want one with the present number to call", told)
	}

	changePhone(p, "anh", "0907777777", true)
	askAndTell(p, second, "b")
	sent := b.got
	b.says("84907777777")
	b.got = sent
	b.says("https://tinh.vn/vi/track")
}

func TestAgentsAreToldWhileTheirMandatesLast(t *testing.T) {
	p := officetest.NewProvince(t)
	b, root, ctx := tells(p), p.Offices[xa], t.Context()
	account := func(name, identity, phone string) directory.Account {
		p.Accounts[name] = directory.Account{
			ID: directory.AccountID(name), Login: name, Kind: directory.KindOf(identity), Name: name,
			Identity: identity, Phone: phone, Version: 1, Proofs: directory.Proofs{Identity: directory.ByDesk},
		}
		return officetest.MustOf(root.Accounts.Account(ctx, directory.AccountID(name))) // as a sign-in keeps a copy
	}
	firm := account("firm", "4200000004", "0901111111")
	employ := func(a directory.Account) env.Citizen {
		must(t, root.Whom.Mandates.Give(ctx, firm, "", directory.Mandate{
			Agent: directory.Party{Name: a.Name, Identity: a.Identity}, Power: directory.MaySend,
			Valid: directory.Period{From: "2026-11-25", To: "2026-12-20"},
		}, a.Name))
		return root.Whom.Access.Roles(ctx, env.Citizen{Account: a, SignedInAt: xa})[0]
	}
	lan := employ(account("lan", "056190000001", "0902222222"))
	minh := employ(account("minh", "056090000002", "0903333333"))
	reached := func(step string, want ...string) {
		t.Helper()
		var got []string
		for _, m := range b.got {
			got = append(got, m.To)
		}
		slices.Sort(got)
		if !slices.Equal(got, want) {
			t.Errorf("%s: told %q, want %q", step, got, want)
		}
		b.got = nil
	}

	code := p.Submit(xa, lan)
	b.got = nil
	askAndTell(p, code, "a")
	reached("asked", "84901111111", "84902222222")

	must(t, root.Whom.Mandates.End(ctx, firm, lan.Agent.Mandate.Code))
	b.got = nil
	p.Replies(xa, minh, code)
	tellAll(root, ctx)
	reached("taken over", "84901111111", "84903333333")

	changePhone(p, "minh", firm.Phone, true)
	officetest.MustOf(root.Acts.Accept(ctx, p.Officer(xa), code, "b"))
	tellAll(root, ctx)
	reached("one phone for both", "84901111111")
}
