package results_test

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/records/selfaudit"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	ot "motcua/node/testkit/officetest"
)

// probedOffice is an office whose only check remembers its scope.
type probedOffice struct {
	*ot.Node
	t       *testing.T
	citizen env.Citizen
	find    func(*consistency.Findings) error

	runs   int
	scope  consistency.Scope
	chains []digest.Digest
}

func newProbe(t *testing.T) *probedOffice {
	p := ot.NewProvince(t)
	return &probedOffice{Node: p.Offices[ot.Commune], t: t, citizen: p.Citizen("binh"), find: nothing}
}

func nothing(*consistency.Findings) error { return nil }

func (p *probedOffice) auditor(others ...consistency.Check) selfaudit.Auditor {
	checks := append(others, consistency.Check{Name: "probe", Run: p.run})
	return selfaudit.Auditor{Env: p.Env, Checks: func() []consistency.Check { return checks }}
}

func (p *probedOffice) run(_ context.Context, s consistency.Scope, f *consistency.Findings) error {
	p.runs++
	p.scope = s
	p.chains = nil
	ot.Must(p.t, s.Chains(func(id digest.Digest) error {
		p.chains = append(p.chains, id)
		return nil
	}))
	return p.find(f)
}

func (p *probedOffice) audit() { ot.MustOf(p.auditor().Changes(p.t.Context())) }

func (p *probedOffice) pass(days int) { p.Province.Now = p.Province.Now.AddDate(0, 0, days) }

// work accepts a dossier and ends it.
func (p *probedOffice) work() digest.Digest {
	ctx := p.t.Context()
	officer := p.Province.Officer(p.Code)
	chain := p.ChainOf(ot.MustOf(p.Acts.Accept(ctx, officer, p.Province.Filed(p.citizen), "")))
	ot.Must(p.t, p.Endings.Discontinue(ctx, officer, chain, dossier.InError, "Nhầm", ""))
	return chain
}

// reads audits the changes, and asserts their scope.
func (p *probedOffice) reads(from, to directory.Date, chains ...digest.Digest) {
	p.t.Helper()
	p.audit()
	if p.scope.Whole {
		p.t.Error("the audit is whole")
	}
	if p.scope.From != from || p.scope.To != to {
		p.t.Errorf("days = %v, want %s to %s", p.scope.Period, from, to)
	}
	if !slices.Equal(p.chains, chains) {
		p.t.Errorf("chains = %v, want %v", p.chains, chains)
	}
}

func TestTheScopeIsTheWorkSinceTheLastAudit(t *testing.T) {
	p := newProbe(t)
	p.work()
	p.audit()
	first := p.Today()
	later := p.work()
	p.pass(9)
	p.reads(first, p.Today(), later)
	p.reads(p.Today(), p.Today())

	p.pass(3) // the clock is wrong between two audits
	misdated := p.work()
	p.pass(-3)
	p.reads(p.Today(), p.Today().AddDays(3), misdated)
}

func TestAWholeAuditHasTheDestroyedDossiers(t *testing.T) {
	p := newProbe(t)
	row := ot.MustOf(p.Ledger.Load("test", p.work())).Row
	accepted := p.Today()
	p.pass(400)
	ot.Must(t, p.Store.Update(t.Context(), func(t *store.Tx) error { return t.Bury(row, store.Grave{}) }))
	p.audit()
	if !slices.Contains(p.chains, row.Chain) || p.scope.From != accepted {
		t.Errorf("chains %v from %s on, want %v from %s on", p.chains, p.scope.From, row.Chain, accepted)
	}
}

func TestADifferenceIsReadUntilItIsGone(t *testing.T) {
	p := newProbe(t)
	d := consistency.Difference{Chain: p.work(), Day: p.Today()}
	p.find = func(f *consistency.Findings) error {
		f.Add(d)
		return nil
	}
	p.pass(5)
	p.audit()
	p.reads(d.Day, p.Today(), d.Chain)
	p.find = nothing
	p.reads(d.Day, p.Today(), d.Chain)
	p.reads(p.Today(), p.Today())
}

func TestEverythingIsReadWhereTheChangesAreNotKnown(t *testing.T) {
	finding := func(find func(*consistency.Findings) error) func(*probedOffice) {
		return func(p *probedOffice) {
			p.find = find
			p.audit()
		}
	}
	for name, upheaval := range map[string]func(*probedOffice){
		"the date goes back": func(p *probedOffice) { p.pass(-1) },
		"the date jumps":     func(p *probedOffice) { p.pass(3650) },
		"a restore": func(p *probedOffice) {
			ot.Must(p.t, p.Store.Update(p.t.Context(), func(t *store.Tx) error { return ledger.SetRestored(t, p.Now()) }))
		},
		"inherited books": func(p *probedOffice) {
			ot.Must(p.t, p.Store.Update(p.t.Context(), func(t *store.Tx) error {
				return store.Book[int]("certify/billed").Put(t.Inherited(string(ot.Island)), "one", 1)
			}))
		},
		"a failed check": finding(func(*consistency.Findings) error { return errors.New("failed") }),
		"too many differences": finding(func(f *consistency.Findings) error {
			f.More++
			return nil
		}),
	} {
		t.Run(name, func(t *testing.T) {
			p := newProbe(t)
			p.audit()
			p.reads(p.Today(), p.Today())
			upheaval(p)
			p.audit()
			if !p.scope.Whole {
				t.Error("the audit is not whole")
			}
		})
	}
}

func TestAFailedCheckHidesNoOtherAndDoesNotAgree(t *testing.T) {
	p := newProbe(t)
	if !ot.MustOf(p.auditor().Whole(t.Context())).Agrees() {
		t.Fatal("a sound office does not agree")
	}
	fails := func(context.Context, consistency.Scope, *consistency.Findings) error { return errors.New("failed") }
	panics := func(context.Context, consistency.Scope, *consistency.Findings) error { panic("no such row") }
	a := p.auditor(consistency.Check{Name: "fails", Run: fails}, consistency.Check{Name: "panics", Run: panics})
	ot.MustOf(a.Whole(t.Context()))
	if p.runs != 2 {
		t.Errorf("runs of the last check = %d, want 2", p.runs)
	}
	stored := ot.MustOf(a.Summary())
	if stored.Failed != 2 {
		t.Errorf("failed checks = %d, want 2", stored.Failed)
	}
	if line := stored.Verdict(i18n.EN); !strings.HasPrefix(line, "Not all records could be audited") {
		t.Errorf("verdict = %q", line)
	}
}

func TestAnAuditOfChangesKeepsWhatAWholeOneFoundMeanwhile(t *testing.T) {
	p := newProbe(t)
	p.audit()
	p.find = func(*consistency.Findings) error {
		p.find = func(f *consistency.Findings) error {
			f.Add(consistency.Difference{})
			return nil
		}
		_, err := p.auditor().Whole(t.Context())
		return err
	}
	p.audit()
	if n := ot.MustOf(p.auditor().Summary()).Differences; n != 1 {
		t.Errorf("differences = %d, want 1", n)
	}
}

func TestTheLongestReportIsStored(t *testing.T) {
	p := newProbe(t)
	p.find = func(f *consistency.Findings) error {
		for range consistency.MaxListed {
			f.Add(consistency.Difference{What: directory.Text{EN: strings.Repeat("x", 700)}})
		}
		return nil
	}
	a := p.auditor(slices.Repeat([]consistency.Check{{Run: p.run}}, 19)...)
	ot.MustOf(a.Whole(t.Context()))
	if n := ot.MustOf(a.Last()).Differences; n != 20*consistency.MaxListed {
		t.Errorf("stored differences = %d, want %d", n, 20*consistency.MaxListed)
	}
}

func TestTheJobAuditsOnceADay(t *testing.T) {
	p := newProbe(t)
	nightly := p.auditor().Module().Jobs()[0].Do
	for day := 1; day <= 2; day++ {
		ot.Must(t, nightly(t.Context()), nightly(t.Context()))
		if p.runs != day {
			t.Errorf("audits after %d days = %d", day, p.runs)
		}
		p.pass(1)
	}
}

func TestAnAuditChangesNoRecord(t *testing.T) {
	p := newProbe(t)
	p.Province.Busy(3)
	before := ot.MustOf(p.Store.Census())
	ot.MustOf(p.SelfAudit().Whole(t.Context()))
	if !maps.Equal(before, ot.MustOf(p.Store.Census())) {
		t.Error("the records have changed")
	}
}

// It runs the checks of all services. With -v it prints the times.
func TestTheNightlyCostFollowsTheDaysWork(t *testing.T) {
	const aDay = 10
	earlier := 6 * aDay
	if testenv.Long() {
		earlier = 200 * aDay
	}
	small := comparedAtNight(t, aDay, aDay)
	large := comparedAtNight(t, earlier, aDay)
	if small < aDay || large != small {
		t.Errorf("compared records = %d in a small office and %d in a large one", small, large)
	}
}

func comparedAtNight(t *testing.T, earlier, aDay int) (compared int) {
	p := newProbe(t)
	p.Province.WithFields() // or the export fails, and its check comes back to every dossier
	oneDay := func() {
		for range aDay {
			p.work()
		}
		p.pass(1)
	}
	for range earlier / aDay {
		oneDay()
	}
	p.pass(70) // beyond the month whose statistics are still open
	begun := time.Now()
	ot.MustOf(p.SelfAudit().Whole(t.Context()))
	whole := time.Since(begun)
	oneDay()
	begun = time.Now()
	report := ot.MustOf(p.SelfAudit().Changes(t.Context()))
	t.Logf("%d earlier dossiers: whole audit %v, nightly audit of %d more %v", earlier, whole, aDay, time.Since(begun))
	for _, check := range report.Checks {
		compared += check.Compared
	}
	return compared
}
