package handover_test

import (
	"slices"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/testkit/officetest"
)

// A closing is corrected while a dossier is on its way to the successor. Then the successor closes and hands it back.
func TestADossierKeepsAWriterWhenAClosingIsCorrected(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h, _ := p.UnderWay()
	heldBy := func(want directory.OfficeCode) {
		t.Helper()
		for i := 0; i < 10 && p.Carry() > 0; i++ {
		}
		if who := holders(p, h.State.Chain); !slices.Equal(who, []directory.OfficeCode{want}) {
			t.Fatalf("it is written by %v, want %s", who, want)
		}
	}
	heldBy(xa)
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	p.HandOver(xa, moi)
	p.Reopened, p.Closed = p.Closed, nil
	heldBy(moi)
	must(t, p.Offices[xa].Giver.GiveAll(t.Context()))
	if v, err := p.Offices[xa].Giver.Ordered(); err != nil || v.To != "" || v.Listed {
		t.Errorf("the order outlives the closing: %+v, %v", v, err)
	}
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{moi: xa})
	p.HandOver(moi, xa)
	heldBy(xa)
	p.SameEverywhere(h.State.Chain)
}

func TestAnEndedDossierStaysWhenItsOfficeWasNeverClosed(t *testing.T) {
	p := officetest.NewProvince(t)
	_, code, _ := p.Returned()
	n := p.Offices[xa]
	p.Cut[xa] = true
	closeByPlan(p)
	_ = n.Giver.GiveAll(t.Context()) // the successor does not answer
	bucket := func() string { return officetest.MustOf(n.Ledger.Load("test", n.ChainOf(code))).Row.Bucket }
	if got := bucket(); got != "ended" {
		t.Fatalf("list while the office is closed = %q, want ended", got)
	}

	p.Closed = nil
	must(t, n.Giver.GiveAll(t.Context()))
	if got := bucket(); got != "" {
		t.Errorf("list after the closing was cancelled = %q, want none", got)
	}
}

// keepers are the offices whose lists say that they answer for a chain.
func keepers(p *officetest.Province, chain digest.Digest) (all []directory.OfficeCode) {
	for code, n := range p.Offices {
		if h, err := n.Ledger.Load("test", chain); err == nil && n.Ledger.AnswersFor(h.Row) {
			all = append(all, code)
		}
	}
	return all
}

func wantKeeper(t *testing.T, p *officetest.Province, chain digest.Digest, want directory.OfficeCode) {
	t.Helper()
	if got := keepers(p, chain); !slices.Equal(got, []directory.OfficeCode{want}) {
		t.Fatalf("keepers = %v, want %s", got, want)
	}
}

func TestAnEndedDossierStaysWithItsKeeperAfterALoss(t *testing.T) {
	for name, c := range map[string]struct {
		then   func(*officetest.Province)
		keeper directory.OfficeCode
	}{
		"reopened":  {func(p *officetest.Province) { p.UndoMerger(xa) }, moi},
		"handed on": {func(p *officetest.Province) { p.Merge(moi, bien) }, bien},
	} {
		t.Run(name, func(t *testing.T) {
			p := officetest.NewProvince(t)
			_, _, h := p.Returned()
			rollBack := p.Offices[xa].DiskImage()
			p.Merge(xa, moi)
			c.then(p)
			rollBack()
			if got := keepers(p, h.State.Chain); len(got) != 2 {
				t.Fatalf("keepers with the old disk = %v, want two", got)
			}
			p.Now = p.Now.Add(time.Minute)
			if p.Offices[xa].HasClosed() {
				p.HandOver(xa, c.keeper)
			}
			p.FinishHandOvers()
			wantKeeper(t, p, h.State.Chain, c.keeper)
		})
	}
}

func TestADossierThatHasComeBackLeavesAtTheNextClosing(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h := p.Returned()
	p.Merge(xa, moi)
	p.UndoMerger(xa)
	p.Merge(moi, xa)
	wantKeeper(t, p, h.State.Chain, xa)
	p.Merge(xa, bien)
	wantKeeper(t, p, h.State.Chain, bien)
	c, _, err := p.Offices[xa].Giver.Closure()
	must(t, err)
	if c.Ended != 0 {
		t.Errorf("ended dossiers left = %d, want 0", c.Ended)
	}
}
