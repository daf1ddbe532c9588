package intake_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

// limited is a member of staff of the commune whose one role is limited.
func limited(p *officetest.Province, login string, g directory.Grant) directory.Account {
	a := p.Staff(login, g.Office)
	a.Grants = []directory.Grant{g}
	p.Accounts[login] = a
	return a
}

// TestRolesByFieldAndStep: each sees the dossiers of his field, works on what his role and step allow, and reads in a
// refusal who may.
func TestRolesByFieldAndStep(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	alias := p.Submit(xa, p.Citizen("anh"))
	accepts := limited(p, "hoa", directory.Grant{
		Office: xa, Role: directory.DeskOfficer, Fields: []string{"social"}, Steps: []string{"accept"},
	})
	returns := limited(p, "lan", directory.Grant{Office: xa, Role: directory.DeskOfficer, Steps: []string{"return"}})
	checks := limited(p, "nam", directory.Grant{
		Office: xa, Role: directory.Specialist, Fields: []string{"social"}, Steps: []string{"check"},
	})
	land := limited(p, "dat", directory.Grant{Office: xa, Role: directory.DeskOfficer, Fields: []string{"land"}})
	late := limited(p, "moi", directory.Grant{
		Office: xa, Role: directory.DeskOfficer, Valid: directory.Period{From: "2027-01-01"},
	})
	p.Report()

	for name, c := range map[string]struct {
		who  directory.Account
		new  int
		sees bool
	}{"accepts": {accepts, 1, true}, "returns": {returns, 0, true}, "checks": {checks, 0, true},
		"land": {land, 0, false}} {
		v, err := n.Lists.Today(ctx, c.who)
		must(t, err)
		mine, err := n.Lists.List(ctx, c.who, query.Filter{Bucket: ledger.BucketNew})
		must(t, err)
		found, err := n.Lists.List(ctx, c.who, query.Filter{Search: "Ánh"})
		must(t, err)
		all, err := n.Lists.List(ctx, c.who, query.Filter{Bucket: ledger.BucketNew, All: true})
		must(t, err)
		if v.Groups[0].Count != c.new || len(mine.Lines) != c.new || (len(found.Lines) == 1) != c.sees ||
			(len(all.Lines) == 1) != c.sees {
			t.Errorf("%s: today %d, listed %d, found %d, all %d", name, v.Groups[0].Count, len(mine.Lines),
				len(found.Lines), len(all.Lines))
		}
		_, err = n.Desk.Submission(ctx, c.who, alias)
		_, other := errors.AsType[*account.NotMine](err)
		if c.sees && err != nil || !c.sees && (!other || directory.CodeOf(err) != directory.Denied) {
			t.Errorf("%s looks: %v", name, err)
		}
	}
	if _, err := n.Lists.Today(ctx, late); directory.CodeOf(err) != directory.Denied {
		t.Errorf("before the role begins: %v", err)
	}
	_, err := n.Acts.Accept(ctx, returns, alias, "t1")
	rule, ok := errors.AsType[*dossier.Rule](err)
	if !ok || !strings.Contains(rule.Message.VI, "Cán bộ Một cửa") ||
		!strings.Contains(rule.Message.VI, "Cán bộ hoa") || strings.Contains(rule.Message.VI, "dat") {
		t.Errorf("who may is not named: %v", err)
	}
	if _, err := n.Acts.Accept(ctx, land, alias, "t2"); directory.CodeOf(err) != directory.Denied {
		t.Errorf("in another field: %v", err)
	}
	code, err := n.Acts.Accept(ctx, accepts, alias, "t3")
	must(t, err)
	chain := n.ChainOf(code)
	err = n.Acts.FinishStep(ctx, accepts, chain, "", "t4")
	if !officetest.Forbidden(err, dossier.RuleRole) {
		t.Errorf("who accepts checks too: %v", err)
	} else if rule, _ := errors.AsType[*dossier.Rule](err); !strings.Contains(rule.Message.EN, "who only receives") {
		t.Errorf("a desk officer is not told why that role is not enough: %s", rule.Message.EN)
	}
	must(t, n.Acts.FinishStep(ctx, checks, chain, "đủ", "t5"))
}

// TestActsOnBehalf: a delegation lets its bearer act within it, and what is signed says for whom; it ends with its
// last day, with the delegator's account, and wherever one may act oneself it is not used.
func TestActsOnBehalf(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	chief := p.Staff("truong", xa, directory.Specialist)
	deputy := p.Staff("pho", xa, directory.DeskOfficer)
	delegation := directory.Delegation{
		ID: "d1", From: chief.ID, To: deputy.ID, Decision: "QĐ 12/QĐ-UBND",
		Grant: directory.Grant{
			Office: xa, Role: directory.Specialist, Fields: []string{"social"},
			Valid: directory.Period{From: "2026-11-20", To: "2026-11-30"},
		},
	}
	deputy.Grants[0].Steps = []string{"accept", "return"}
	deputy.Acting, deputy.Version = []directory.Delegation{delegation}, 2
	p.Accounts["pho"] = deputy
	p.Report()
	alias := p.Submit(xa, p.Citizen("anh"))
	code, err := n.Acts.Accept(ctx, deputy, alias, "t1")
	must(t, err)
	chain := n.ChainOf(code)
	must(t, n.Acts.FinishStep(ctx, deputy, chain, "đủ", "t2"))
	v, err := n.Desk.Dossier(ctx, deputy, chain)
	must(t, err)
	accepted, checked := v.History[0], v.History[1]
	if accepted.For != "" || checked.For != chief.Name || checked.Decision != "QĐ 12/QĐ-UBND" ||
		checked.Role != "specialist" {
		t.Errorf("history: %+v", v.History[:2])
	}
	over := p.Now
	p.Now = p.Now.AddDate(0, 0, 6)
	if roles := n.Roles(deputy); slices.Contains(roles, directory.Specialist) {
		t.Error("it goes on after its last day")
	}
	p.Now = over
	chief.Disabled, chief.Version = true, 2
	p.Accounts["truong"] = chief
	p.Report()
	if act := n.Rights.ActOn(deputy, directory.Work{Field: "social", Kind: directory.StepCheck}); len(act.Acting) > 0 {
		t.Error("it goes on after its maker is disabled")
	}
}

func TestStaffStandInVietnameseOrder(t *testing.T) {
	p := officetest.NewProvince(t)
	want := []string{"Vũ An", "Đỗ Thị Ánh", "Lê Thị Ánh", "Bùi Ân", "Trần Dũng", "Cao Đạt", "Âu Văn Em"}
	for i, name := range want {
		a := p.Staff(fmt.Sprint("cb", 9-i), xa, directory.Specialist)
		a.Name = name
		p.Accounts[a.Login] = a
	}
	p.Report()
	staff, err := p.Offices[xa].Rights.Staff()
	var got []string
	for _, a := range staff {
		got = append(got, a.Name)
	}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("%q: %v", got, err)
	}
}
