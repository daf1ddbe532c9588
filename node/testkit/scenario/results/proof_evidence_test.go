package results_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/evidence"
	"motcua/node/result/proof"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

// TestEvidenceOfAWholeLife is good at every office, names the result, and says when the directory had seen each event.
func TestEvidenceOfAWholeLife(t *testing.T) {
	p := officetest.NewProvince(t)
	known := p.Chart()
	c := p.Citizen("anh")
	alias := p.HandedIn(c)

	info, r, err := p.Offices[bien].Prover.MyEvidence(p.As(c), c, alias) // of a submission that waits
	v := officetest.CheckEvidence(t, known, info, r, err)
	if !v.Good || v.Submission != alias || v.Status != dossier.StatusSubmitted || len(v.Files) != 1 ||
		v.Maker.Code != xa {
		t.Errorf("of a submission: %+v", v)
	}

	code := p.Accepted(alias)
	chain := p.Offices[xa].ChainOf(code)
	must(t, p.Offices[xa].Prover.ShowLog(t.Context(), 0))
	accepted := p.Now
	p.Now = p.Now.Add(3 * time.Hour)
	p.ForwardedWhileCutOff(c, code, chain)
	kid := p.DecidedAtTheDistrict(code)
	must(t, p.Offices[xa].Acts.Return(t.Context(), p.Officer(xa), chain, dossier.Electronic, "t5"))

	for at, n := range p.Offices {
		info, r, err := n.Prover.MyEvidence(p.As(c), c, code)
		v := officetest.CheckEvidence(t, known, info, r, err)
		if !v.Good || !v.Known || v.Code != code || v.Status != dossier.StatusReturned || len(v.Events) != 8 ||
			info.Name != code+".motcua" {
			t.Fatalf("asked for at %s: %+v", at, v)
		}
		for i, e := range v.Events {
			if want := p.Now; !e.Good || i > 0 && !e.Seen.Equal(want) || i == 0 && !e.Seen.Equal(accepted) {
				t.Errorf("event %d: %+v", i, e)
			}
		}
		f, ok := v.FileOf(digest.Of(officetest.PDF))
		if !ok || !f.Result || v.Events[f.Event].Kind != action.Decided || v.Events[f.Event].Office.Code != huyen {
			t.Errorf("the result: %+v %v", f, ok)
		}
	}

	info, r, err = p.Offices[huyen].Prover.Evidence(t.Context(), p.Officer(huyen), kid)
	if v := officetest.CheckEvidence(t, known, info, r, err); !v.Good || v.Maker.Code != huyen ||
		v.Status == dossier.StatusReturned {
		t.Errorf("as the district has it: %+v", v)
	}
	if _, _, err := p.Offices[xa].Prover.Evidence(t.Context(), p.Officer(huyen),
		chain); directory.CodeOf(err) != directory.Denied {
		t.Errorf("for staff of another office: %v", err)
	}
	looks, err := p.Offices[xa].Desk.Dossier(t.Context(), p.Officer(xa), chain)
	if err != nil ||
		!slices.ContainsFunc(looks.Looks, func(l query.Look) bool { return l.Purpose == ledger.LookApplicant }) {
		t.Errorf("looks: %+v %v", looks.Looks, err)
	}
}

// TestEvidenceWithTheLineCut is of what the portal has, and says that no server has seen the last events.
func TestEvidenceWithTheLineCut(t *testing.T) {
	p := officetest.NewProvince(t)
	known := p.Chart()
	c := p.Citizen("anh")
	alias := p.Submit(xa, c)
	code, err := p.Offices[xa].Acts.Accept(t.Context(), p.Officer(xa), alias, "t1")
	must(t, err)
	p.Cut[xa] = true
	info, r, err := p.Offices[xa].Prover.MyEvidence(p.As(c), c, code)
	v := officetest.CheckEvidence(t, known, info, r, err)
	if i := slices.IndexFunc(v.Notes,
		func(n evidence.Finding) bool { return n.Code == evidence.NoteUnseen }); !v.Good || i < 0 || v.Notes[i].Count != 1 {
		t.Errorf("unseen events: %+v", v)
	}
	p.Book.Remove(replication.Name(xa))
	if _, _, err := p.Offices[xa].Prover.MyEvidence(p.As(c), c, code); directory.CodeOf(err) != directory.NoLeader {
		t.Errorf("of an office whose key is in no edition yet: %v", err)
	}
}

// TestTheLogIsShownWithinTheHour, once for all that was signed in it, and not where nothing was. The clocks are
// compared by the way.
func TestTheLogIsShownWithinTheHour(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Chart()
	c, root := p.Citizen("anh"), p.Offices[xa]
	if p.Behind = 5 * time.Minute; root.Prover.ClockAhead() != nil {
		t.Error("the clocks are compared before a word has come")
	}
	for i, step := range []struct {
		after time.Duration
		act   bool
		want  int
	}{{0, false, 0}, {0, true, 1}, {time.Minute, true, 1}, {50 * time.Minute, true, 1}, {10 * time.Minute, false, 2},
		{5 * time.Hour, false, 2}, {0, true, 3}} {
		p.Now = p.Now.Add(step.after)
		if step.act {
			_, err := root.Acts.Accept(t.Context(), p.Officer(xa), p.Submit(xa, c), fmt.Sprint(i))
			must(t, err)
		}
		must(t, root.Prover.ShowLog(t.Context(), proof.ShowEvery))
		if p.LogsShown != step.want {
			t.Errorf("step %d: shown %d times, want %d", i, p.LogsShown, step.want)
		}
	}
	if ahead := root.Prover.ClockAhead(); ahead == nil || *ahead != p.Behind {
		t.Errorf("this clock is said to be %v ahead, it is %v", ahead, p.Behind)
	}
}
