package office_test

import (
	"bytes"
	"io"
	"testing"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

// TestJourney is the main job: handed in at one commune, accepted at another, decided at the district, returned, with
// the root commune cut off between forward and report, a lost receipt and every parcel coming twice.
func TestJourney(t *testing.T) {
	p := officetest.NewProvince(t)
	c := p.Citizen("anh")
	alias := p.HandedIn(c)
	code := p.Accepted(alias)
	chain := p.Offices[xa].ChainOf(code)
	p.ForwardedWhileCutOff(c, code, chain)
	kid := p.DecidedAtTheDistrict(code)
	ready := p.Offices[xa].Only(ledger.BucketReturn)
	if ready.Chain != chain || ready.Status != dossier.StatusDone {
		t.Fatalf("ready: %+v", ready)
	}
	must(t, p.Offices[xa].Acts.Return(t.Context(), p.Officer(xa), chain, dossier.Electronic, "t5"))
	p.Carry()
	p.Report()
	seenByCitizen(p, c, code, alias)
	p.SameEverywhere(chain)
	p.SameEverywhere(kid)
}

// seenByCitizen checks what the applicant sees at every node, signed in and not, after the end.
func seenByCitizen(p *officetest.Province, c env.Citizen, code, alias string) {
	ctx, t := p.T.Context(), p.T
	for at, n := range p.Offices {
		v, err := n.Portal.MyDossier(p.As(c), c, code)
		if err != nil || !v.Fresh || v.Status != dossier.StatusReturned || len(v.Results) != 1 || len(v.History) < 7 {
			t.Fatalf("at %s: %+v %v", at, v, err)
		}
		info, body, err := n.Portal.File(p.As(c), c, code, v.Results[0].Blob)
		if err != nil {
			t.Fatalf("at %s: %v", at, err)
		}
		got, err := io.ReadAll(body)
		body.Close()
		if err != nil || !bytes.Equal(got, officetest.PDF) || info.Name != "quyết định.pdf" ||
			info.MediaType != "application/pdf" {
			t.Errorf("at %s, the result: %q %+v %v", at, got, info, err)
		}
		for _, s := range v.Steps {
			if s.State != overview.StepDone {
				t.Errorf("at %s, step %s is %s", at, s.Step.ID, s.State)
			}
		}
		for _, typed := range []string{code, alias} {
			tr, err := n.Portal.Track(ctx, typed, "4567")
			if err != nil || tr.Status != dossier.StatusReturned || !tr.Fresh || tr.Code != code {
				t.Errorf("at %s, track %s: %+v %v", at, typed, tr, err)
			}
			if _, err := n.Portal.Track(ctx, typed, "0000"); directory.CodeOf(err) != directory.Denied {
				t.Errorf("at %s, track %s with wrong digits: %v", at, typed, err)
			}
		}
		list, complete, err := n.Portal.MyDossiers(p.As(c), c)
		if err != nil || !complete || len(list) != 1 || list[0].Status != dossier.StatusReturned || !list[0].Fresh ||
			list[0].Procedure.VI == "" {
			t.Errorf("at %s, my dossiers: %+v %v", at, list, err)
		}
		stranger := env.Citizen{ID: "stranger", SignedInAt: at}
		if _, err := n.Portal.MyDossier(ctx, stranger, code); directory.CodeOf(err) != directory.NotFound {
			t.Errorf("at %s, a stranger sees it: %v", at, err)
		}
		if _, _, err := n.Portal.File(ctx, stranger, code,
			v.Results[0].Blob); directory.CodeOf(err) != directory.NotFound {
			t.Errorf("at %s, a stranger reads it: %v", at, err)
		}
	}
	v, err := p.Offices[xa].Portal.MyDossier(p.As(c), c, code)
	if err != nil || len(v.Looks) < 2 {
		t.Errorf("looks: %+v %v", v.Looks, err)
	}
}

// TestPowerCuts: with every folder closed and opened again between any two acts, the same life ends the same way.
func TestPowerCuts(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx := t.Context()
	officer, leader := p.Officer(xa), p.Officer(huyen)
	c := p.Citizen("anh")
	restart := func() {
		for code, n := range p.Offices {
			n.Close()
			n.Open(code)
		}
	}
	alias := p.Submit(xa, c)
	restart()
	code, err := p.Offices[xa].Acts.Accept(ctx, officer, alias, "a")
	must(t, err)
	restart()
	chain := p.Offices[xa].ChainOf(code)
	must(t, p.Offices[xa].Acts.FinishStep(ctx, officer, chain, "", "b"))
	restart()
	must(t, p.Offices[xa].Acts.Forward(ctx, officer, chain, "", "c"))
	restart()
	p.Carry()
	restart()
	kid := p.Offices[huyen].Only(ledger.BucketArrived).Chain
	must(t, p.Offices[huyen].Acts.Receive(ctx, leader, kid, "d"))
	restart()
	must(t, p.Offices[huyen].Acts.Decide(ctx, leader, kid, dossier.Rejected, "Chưa đủ tuổi", nil, "e"))
	must(t, p.Offices[huyen].Acts.Report(ctx, leader, kid, "", "f"))
	restart()
	p.Carry()
	restart()
	must(t, p.Offices[xa].Acts.Return(ctx, officer, chain, dossier.AtDesk, "g"))
	p.Report()
	v, err := p.Offices[bien].Portal.MyDossier(p.As(c), c, code)
	if err != nil || v.Outcome != dossier.Rejected || v.Status != dossier.StatusReturned {
		t.Errorf("%+v %v", v, err)
	}
	p.SameEverywhere(chain)
}
