package office_test

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
	"motcua/replication/storage/disk"
)

// TestOneSubmissionAcceptedByMany: of many officers who accept at once, one does, and no code is given twice.
func TestOneSubmissionAcceptedByMany(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	c, officer := p.Citizen("anh"), p.Officer(xa)
	var aliases []string
	for range 4 {
		aliases = append(aliases, p.Submit(xa, c))
	}
	codes := make([]string, 40)
	errs := make([]error, 40)
	var wg sync.WaitGroup
	for i := range codes {
		wg.Go(func() {
			codes[i], errs[i] = n.Acts.Accept(ctx, officer, aliases[i%4], fmt.Sprint("token ", i))
		})
	}
	wg.Wait()
	given := map[string]int{}
	for i, code := range codes {
		if errs[i] == nil {
			given[code]++
		} else if directory.CodeOf(errs[i]) != directory.Conflict {
			t.Errorf("officer %d: %v", i, errs[i])
		}
	}
	if len(given) != 4 {
		t.Errorf("codes given: %v", given)
	}
	for code, n := range given {
		if n != 1 || !strings.HasPrefix(code, "H32.22327-261125-000") {
			t.Errorf("code %s was given %d times", code, n)
		}
	}
}

// TestOneFormSentByMany: the same form, sent many times at once, is one act with one answer.
func TestOneFormSentByMany(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n, officer := t.Context(), p.Offices[xa], p.Officer(xa)
	alias := p.Submit(xa, p.Citizen("anh"))
	codes, errs := make([]string, 16), make([]error, 16)
	var wg sync.WaitGroup
	for i := range codes {
		wg.Go(func() {
			if codes[i], errs[i] = n.Acts.Accept(ctx, officer, alias, "one form"); errs[i] == nil {
				errs[i] = n.Acts.FinishStep(ctx, officer, n.ChainOf(codes[i]), "", "another form")
			}
		})
	}
	wg.Wait()
	must(t, errs...)
	h, err := n.Ledger.Load("test", n.ChainOf(codes[0]))
	if err != nil || h.State.Length != 2 || slices.ContainsFunc(codes, func(c string) bool { return c != codes[0] }) {
		t.Errorf("%d events, codes %v: %v", h.State.Length, codes, err)
	}
}

func TestRefusedSubmission(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx := t.Context()
	c, officer := p.Citizen("anh"), p.Officer(xa)
	alias := p.Submit(bien, c)
	p.Carry()
	if err := p.Offices[xa].Acts.Refuse(ctx, officer, alias, " ", "a"); !officetest.Forbidden(err, dossier.RuleReason) {
		t.Errorf("refused without a reason: %v", err)
	}
	must(t, p.Offices[xa].Acts.Refuse(ctx, officer, alias, "Không thuộc thẩm quyền", "b"))
	p.Carry()
	p.Report()
	r, err := p.Offices[bien].Portal.Receipt(ctx, c, alias)
	if err != nil || r.Status != dossier.StatusRefused || r.Reason != "Không thuộc thẩm quyền" {
		t.Errorf("receipt: %+v %v", r, err)
	}
	v, err := p.Offices[huyen].Portal.MyDossier(p.As(c), c, alias)
	if err != nil || v.Status != dossier.StatusRefused || v.Reason == "" {
		t.Errorf("at a third office: %+v %v", v, err)
	}
	if _, err := p.Offices[xa].Acts.Accept(ctx, officer, alias, "c"); directory.CodeOf(err) != directory.Conflict {
		t.Errorf("accepted after all: %v", err)
	}
}

// TestWhoMay: no use case of the desk serves an account without a role in this office.
func TestWhoMay(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	c := p.Citizen("anh")
	alias := p.Submit(xa, c)
	chain := n.ChainOf(alias)
	other, clerk := p.Officer(huyen), p.Staff("cl", xa, directory.Specialist)
	for _, a := range []directory.Account{c.Account, other, {}} {
		_, e1 := n.Acts.Accept(ctx, a, alias, "x")
		_, e2 := n.Desk.Submission(ctx, a, alias)
		_, e3 := n.Desk.Dossier(ctx, a, chain)
		_, e4 := n.Lists.Today(ctx, a)
		_, e5 := n.Lists.List(ctx, a, query.Filter{Search: alias})
		_, _, e6 := n.Desk.File(ctx, a, chain, chain)
		_, _, e7 := n.Sendings.ForDesk(a)
		_, e8 := n.Desk.Slip(ctx, a, alias)
		all := []error{
			e1, e2, e3, e4, e5, e6, e7, e8, n.Acts.Refuse(ctx, a, alias, "x", "y"), n.Acts.FinishStep(ctx, a, chain, "", "z"),
		}
		for i, err := range all {
			if directory.CodeOf(err) != directory.Denied {
				t.Errorf("use case %d for %s: %v", i, a, err)
			}
		}
	}
	elsewhere := p.Submit(bien, c)
	if _, err := p.Offices[bien].Desk.Submission(ctx, p.Officer(bien),
		elsewhere); directory.CodeOf(err) != directory.Denied {
		t.Errorf("the portal's desk reads what was handed in for another office: %v", err)
	}
	if _, err := p.Offices[bien].Desk.Dossier(ctx, p.Officer(bien),
		p.Offices[bien].ChainOf(elsewhere)); directory.CodeOf(err) != directory.NotFound {
		t.Errorf("the portal's desk reads what was handed in for another office: %v", err)
	}
	if _, err := n.Acts.Accept(ctx, clerk, alias, "q"); !officetest.Forbidden(err, dossier.RuleRole) {
		t.Errorf("a specialist accepts: %v", err)
	}
}

// TestAnAcceptanceIsOneCommit holds where no directory is asked. The count goes on after a restart.
func TestAnAcceptanceIsOneCommit(t *testing.T) {
	p := officetest.NewProvince(t)
	c, officer, n := p.Citizen("anh"), p.Officer(xa), p.Offices[xa]
	for _, want := range []string{"H32.22327-261125-0001", "H32.22327-261125-0002"} {
		alias, commits := p.Submit(xa, c), 0
		stop := disk.Watch(n.Store.Dir(), func(_ string, err error) error { commits++; return err })
		code, err := n.Acts.Accept(t.Context(), officer, alias, want)
		if stop(); err != nil || code != want || commits != 1 {
			t.Fatalf("accepted as %q in %d commits, want %s: %v", code, commits, want, err)
		}
		must(t, n.Store.View(func(tx *store.Tx) error {
			if last, err := tx.LastNumber(string(xa), "2026-11-25"); !strings.HasSuffix(code, fmt.Sprint("000", last)) {
				return fmt.Errorf("the stored count is %d after %s: %v", last, code, err)
			}
			return nil
		}))
		n.Close()
		n.Open(xa)
	}
}

// TestEventsUnderOneSignatureAreProvedAlone: desks that accept at once share signatures. Each dossier still verifies
// at another office, and for an outsider.
func TestEventsUnderOneSignatureAreProvedAlone(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // so that the desks surely meet
	p := officetest.NewProvince(t)
	c, officer, n := p.Citizen("anh"), p.Officer(xa), p.Offices[xa]
	codes, errs := make([]string, 6), make([]error, 6)
	for i := range codes {
		codes[i] = p.Submit(xa, c)
	}
	var desks sync.WaitGroup
	for i, alias := range codes {
		desks.Go(func() { codes[i], errs[i] = n.Acts.Accept(t.Context(), officer, alias, alias) })
	}
	desks.Wait()
	must(t, errs...)
	for _, code := range codes {
		id := n.ChainOf(code)
		chain, _, err := n.Ledger.ChainHere(id)
		if must(t, err); chain[0].Record.Size == 1 {
			continue
		}
		must(t, n.Acts.FinishStep(t.Context(), officer, id, "", "step"))
		must(t, n.Acts.Forward(t.Context(), officer, id, "", "forward"))
		p.Carry()
		if length, _ := p.Offices[officetest.District].LengthAt(id); length != 3 {
			t.Errorf("the district has %d events", length)
		}
		p.SameEverywhere(id)
		return
	}
	t.Error("no two acceptances share a signature")
}
