package casework_test

import (
	"encoding/json"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/oversight/escalation/stall"
	ot "motcua/node/testkit/officetest"
)

// passes lets working hours go by, and a minute. Then the nodes of some offices sweep.
func passes(p *ot.Province, hours int, offices ...directory.OfficeCode) (parcels int) {
	p.Now = ot.MustOf(p.Offices[ot.Commune].Days()).Add(p.Now, hours/2).Add(time.Minute)
	for _, o := range offices {
		ot.Must(p.T, p.Offices[o].Watch.Sweep(p.T.Context()))
	}
	return p.Carry()
}

func above(p *ot.Province) []stall.Case {
	return ot.MustOf(p.Offices[ot.District].Watch.FromBelow(p.Officer(ot.District)))
}

func TestASubmissionClimbsOnceAndGoesWhenItIsAccepted(t *testing.T) {
	p := ot.NewProvince(t)
	alias, n := p.HandedIn(p.Citizen("anh")), p.Offices[ot.Commune]
	desk, head := p.Staff("quay", ot.Commune, directory.DeskOfficer), p.Staff("ct", ot.Commune, directory.Signatory)
	hear := func() [3]int {
		return [3]int{len(ot.MustOf(n.Watch.To(desk))), len(ot.MustOf(n.Watch.To(head))), len(above(p))}
	}
	for i, want := range [][3]int{{}, {1}, {1, 1}, {1, 1}, {1, 1, 1}} {
		if passes(p, 4, ot.Commune, ot.Island); hear() != want {
			t.Fatalf("after %d hours, officer, head and district hear %v, want %v", 4*(i+1), hear(), want)
		}
	}
	raised := above(p)[0]
	n.Close()
	n.Open(ot.Commune)
	if sent := passes(p, 8, ot.Commune, ot.Island); sent != 0 || n.Watch.Here(alias)[0] != raised {
		t.Errorf("after a restart, %d parcels and %+v; before %+v", sent, n.Watch.Here(alias), raised)
	}
	if got := p.Offices[ot.Island].Watch.Of(t.Context(), alias, ot.Commune); len(got) != 1 || got[0] != raised {
		t.Errorf("the applicant's portal shows %+v", got)
	}
	ot.MustOf(n.Acts.Accept(t.Context(), desk, alias, ""))
	if p.Carry(); hear() != [3]int{0, 0, 1} {
		t.Errorf("right after the acceptance: %v", hear())
	}
	if passes(p, 0, ot.Commune, ot.Island); hear() != [3]int{} {
		t.Errorf("a minute later: %v", hear())
	}
}

func TestThePortalRaisesForAnOfficeWhoseNodeIsOff(t *testing.T) {
	p := ot.NewProvince(t)
	p.HandedIn(p.Citizen("anh"))
	passes(p, 20, ot.Island)
	if got := above(p); len(got) != 1 || got[0].By != string(ot.Island) || got[0].Stall.Office != string(ot.Commune) {
		t.Errorf("%+v", got)
	}
}

func TestARequestIsRaisedAtBothEnds(t *testing.T) {
	p := ot.NewProvince(t)
	_, code, _, _ := p.UnderWay()
	kindAt := func(o directory.OfficeCode) (k stall.Kind) {
		for _, c := range p.Offices[o].Watch.Here(code) {
			k += c.Stall.Kind
		}
		return k
	}
	p.Cut[ot.District] = true
	if passes(p, 4, ot.Commune); kindAt(ot.Commune) != stall.Unreceived {
		t.Errorf("with the line cut: %q", kindAt(ot.Commune))
	}
	clear(p.Cut)
	p.Carry()
	if passes(p, 0, ot.Commune, ot.District); kindAt(ot.Commune) != "" || kindAt(ot.District) != stall.Unreceived {
		t.Errorf("once it has arrived: %q and %q", kindAt(ot.Commune), kindAt(ot.District))
	}
	if passes(p, 200, ot.Commune); kindAt(ot.Commune) != stall.Unanswered {
		t.Errorf("past its date: %q", kindAt(ot.Commune))
	}
}

func TestOneListWaitsBehindACutLine(t *testing.T) {
	p := ot.NewProvince(t)
	p.Annexes = []directory.Annex{{Name: stall.Annex, Body: ot.MustOf(json.Marshal(
		stall.Hours{Accept: 1, Receive: 1, PassOn: 1, ToHead: 1, ToAbove: 1}))}}
	c := p.Citizen("anh")
	p.Cut[ot.District] = true
	for range 3 {
		p.Submit(ot.Commune, c)
		passes(p, 4, ot.Commune)
	}
	waiting := ot.MustOf(p.Offices[ot.Commune].Store.Waiting())
	clear(p.Cut)
	p.Carry()
	if passes(p, 0, ot.Commune); waiting != 1 || len(above(p)) != 3 {
		t.Errorf("%d parcels waited, and brought %d cases", waiting, len(above(p)))
	}
}

func TestAHeadHearsOnlyOfTheirField(t *testing.T) {
	p := ot.NewProvince(t)
	p.HandedIn(p.Citizen("anh"))
	for range 5 {
		passes(p, 4, ot.Commune, ot.Island)
	}
	for field, want := range map[string]int{"land": 0, "social": 1} {
		head := ot.OnlyIn(p.Officer(ot.District), directory.Signatory, field)
		if got := ot.MustOf(p.Offices[ot.District].Watch.FromBelow(head)); len(got) != want {
			t.Errorf("the head for %s hears of %d, want %d", field, len(got), want)
		}
	}
}
