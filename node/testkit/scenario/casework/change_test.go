package casework_test

import (
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator/published"
	"motcua/node/integration/national"
	ot "motcua/node/testkit/officetest"
)

// changeProcedure receives a dossier of the commune again, under a procedure with a longer time limit.
func changeProcedure(p *ot.Province, chain digest.Digest) (dossier.State, error) {
	n := p.Offices[commune]
	wrong := of(n.Ledger.Load("test", chain))
	longer := wrong.Plan.Procedure
	longer.Code, longer.Limit.Amount = "1.009999", 60
	p.Procedures = append(p.Procedures, longer)

	v := counter.Visit{Procedure: longer.Code, Applicant: wrong.State.Submission.Applicant, Replaces: chain}
	return n.Reception.Receive(p.T.Context(), p.Officer(commune), v, "")
}

func TestAChangedProcedureCountsOnceAndStaysOverdue(t *testing.T) {
	p := ot.NewProvince(t)
	p.Chart()
	p.Now = day(time.November, 16)
	o, wrong := p.Offices[commune], accepted(p, 1)[0]
	p.Now = day(time.December, 15)
	must(t, o.Public.Sign(t.Context()))

	p.Now = day(time.December, 16)
	right := of(changeProcedure(p, wrong))
	p.Now = day(time.December, 17)
	must(t, o.Public.Sign(t.Context()))

	equal(t, "received online", atTheDesk(t, o, december)["online"], 1)
	equal(t, "overdue", atTheDesk(t, o, december)["overdue"], 1)
	equal(t, "received in the month of the change", atTheDesk(t, o, january)["received"], 0)
	equal(t, "settled", atTheDesk(t, o, january)["settled"], 0)

	for _, chain := range []digest.Digest{wrong, right.Chain} {
		equal(t, "by receipt", of(o.Public.Check(byReceipt(o, chain))).Verdict, published.Right)
		equal(t, "by evidence", of(o.Public.Check(byEvidence(o, chain))).Verdict, published.Right)
	}

	if _, err := changeProcedure(p, wrong); !ot.Forbidden(err, dossier.RuleEnded) {
		t.Errorf("a second change: %v", err)
	}
	err := o.Endings.Reopen(t.Context(), p.Officer(commune), wrong, "", "Nhầm", "")
	if !ot.Forbidden(err, dossier.RuleEnded) {
		t.Errorf("reopening: %v", err)
	}
}

func TestNoChangedProcedureOnceWorkHasBegun(t *testing.T) {
	p := ot.NewProvince(t)
	_, _, sent, _ := p.UnderWay()
	if _, err := changeProcedure(p, sent.State.Chain); !ot.Forbidden(err, dossier.RuleFixed) {
		t.Errorf("a dossier that is with another office: %v", err)
	}
}

func TestAChangedProcedureIsNotSolvedForTheNation(t *testing.T) {
	w := newWorld(t)
	wrong := accepted(w.Province, 1)[0]
	w.agree()

	right := of(changeProcedure(w.Province, wrong))
	equal(t, "dossiers that differ", len(w.pass(10).Dossiers), 0) // the mock's catalogue lacks the procedure

	held := w.nation.Dossiers()[right.Submission.Changed.Code]
	equal(t, "state", held.State, national.Refused)
	equal(t, "settled", held.Settled, "")
}
