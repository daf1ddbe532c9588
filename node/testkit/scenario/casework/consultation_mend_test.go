package casework_test

import (
	"slices"
	"testing"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office"
	ot "motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

func (d desk) state() dossier.State { return ot.MustOf(d.n.Ledger.Load("test", d.Chain)).State }

func (d desk) valid() []dossier.Attachment {
	return ot.MustOf(d.n.Ledger.ReadTree("test", d.root)).ValidResults()
}

func (d desk) reopens(from string) desk {
	d.T.Helper()
	return d.did(d.n.Endings.Reopen(d.ctx, d.Actor, d.Chain, from, words, ""))
}

func (d desk) stopsUnpaid() desk {
	d.T.Helper()
	return d.did(d.n.Endings.Discontinue(d.ctx, d.Actor, d.Chain, dossier.Unpaid, words, ""))
}

func (d desk) recalls() desk {
	d.T.Helper()
	return d.did(d.n.Results.Recall(d.ctx, d.Actor, d.Chain, d.state().Results[0].Blob, words, ""))
}

func (d desk) corrects() desk {
	d.T.Helper()
	old := d.state().Results[0].Blob
	return d.did(d.n.Results.Correct(d.ctx, d.Actor, d.Chain, old, words, office.Given{File: scan()}, ""))
}

func TestMendingALaterStepKeepsTheApproval(t *testing.T) {
	d := open(t).handsIn("2.001023", commune, commune).at(commune)
	d.checks().approves().writesOut().scansAnswer(insurance, dossier.Objects).reopens("health_card")
	d.inVain(dossier.RuleConcluded).did(d.n.Acts.Stop(d.ctx, d.Actor, d.Chain, dossier.Withdrawn, "", ""))
	d.writesOut().scansAnswer(insurance, dossier.Objects).expects("outcome", d.state().Outcome, dossier.Approved)
	d.recalls().reopens("birth").approves().inVain(dossier.RuleNoResult).corrects()
}

func TestMendingSkipsNoRejection(t *testing.T) {
	s := open(t).handsIn("2.001023", island, commune)
	s.at(commune).checks().rejects().reports()
	s.at(island).inVain(dossier.RuleReopenStep).reopens("health_card").reopens("birth")
}

func TestMendingLeavesOneResultOfAStep(t *testing.T) {
	s := open(t).handsIn("2.001023", island, commune)
	ward := s.at(commune).checks().approves().writesOut().typesAnswer(insurance, "TE1").reports().recalls()
	far := s.at(island).reopens("birth").inVain(dossier.RuleNoPart).handsOut("health_card")
	ward.corrects() // it has not heard of the reopening
	far.expects("results", len(far.valid()), 0).inVain(dossier.RuleNoPart).handsOut("birth")
}

func TestMendingAPartReachesTheRootThroughAnotherOffice(t *testing.T) {
	s := open(t).handsIn("2.002622", island, commune)
	s.at(commune).checks().approves().writesOut().forwards()
	town := s.at(district).receives().approves().corrects()
	town.expects("at the root", s.at(island).valid()[1].Blob, town.state().Results[1].Blob)
}

func TestMendingReachesTheRootPastAClosedOffice(t *testing.T) {
	s := nested(t)
	department := s.at(labour).receives().checks().approves().reports()
	s.at(district).reports().merge(district)
	department.recalls().expects("results", len(s.at(commune).valid()), 0)
}

func TestMendingThePapersRepeatsNoPart(t *testing.T) {
	s := open(t).handsIn("2.000986", island, commune)
	s.at(commune).checks().approves().writesOut().writesOut().
		scansAnswer(insurance, dossier.Agrees).scansAnswer(police, dossier.Lacks).sendsBack()
	far := s.at(island).forwards()
	d := s.at(commune).receives().writesOut()
	no := dossier.Opinion{Verdict: dossier.Objects, Text: words}
	d.did(d.n.Liaison.Answer(d.ctx, d.On, dossier.Answered{Referral: d.state().Referrals[0].ID, Opinion: no}, nil))
	d.reports()
	far.expects("outcome", far.state().Outcome, dossier.Approved).returns(2)
}

func TestEndingUnpaidAndGoingOnMonthsLater(t *testing.T) {
	for _, counter := range []directory.OfficeCode{district, island} {
		t.Run(string(counter), func(t *testing.T) {
			s := open(t, land).handsIn("1.013949", counter, district)
			town := s.at(district).checks().forwards()
			s.at(land).receives().checks().reports()
			town.approves().asksTax()
			root := s.on("2027-03-03").at(counter).stopsUnpaid()
			root.expects("status", root.state().Status, dossier.StatusStopped)
			if s.on("2027-06-02").at(counter).reopens(""); counter == island {
				root.forwards()
				town = s.at(district).receives().asksTax()
			}
			town.settles(dossier.DutyPaid)
			root.isDue("2027-06-23")
		})
	}
}

func TestMendingThePapersDuringADutyCostsNoTime(t *testing.T) {
	s := open(t, land).handsIn("1.013949", district, district)
	d := s.at(district).checks().forwards()
	s.at(land).receives().checks().reports()
	d.approves().asksTax().on("2027-03-03")
	in := office.Demand{Wants: []dossier.Want{ot.NoPlan}, Until: "2027-03-10"}
	d.did(d.n.Acts.Ask(d.ctx, d.Actor, d.Chain, in, ""))
	s.on("2027-06-02")
	d.did(d.takePaper()).settles(dossier.DutyPaid).isDue("2027-06-23")
}

// The report makes two events in the middle, and each is news for the root in the same commit.
func TestAReportRisesThroughOfficesThatHaveMerged(t *testing.T) {
	s := open(t).handsIn("2.002622", island, commune)
	ward := s.at(commune).checks().approves().writesOut().scansAnswer(police, dossier.Agrees).forwards()
	s.merge(island, commune)
	town := s.at(district).receives()
	s.Cut[district] = true
	town.approves().reports()
	for _, to := range []directory.OfficeCode{commune, ot.Successor} {
		waiting := replicationtest.Waiting(t, town.n.Post.Outbox(), replication.Name(to), 20)
		for _, p := range slices.Backward(waiting) {
			s.Deliver(town.n, s.Offices[to], p)
		}
	}
	heir := s.at(ot.Successor)
	heir.Chain, s.counter = ward.Chain, ot.Successor
	heir.reports().returns(3)
}

func TestTheLetterOfTheRouteGoesBeyondTheBound(t *testing.T) {
	d := open(t).handsIn("2.001023", commune, commune).at(commune).checks().approves()
	h := ot.MustOf(d.n.Ledger.Load("test", d.Chain))
	h.State.Referrals = slices.Repeat([]dossier.Referral{{ClosedAt: 1}}, dossier.MaxAsked)
	bounded := func() (out []action.Kind) {
		for _, a := range dossier.Allowed(h.State, h.Plan, d.n.System()) {
			if a.Why != nil && a.Why.Code == dossier.RuleMany {
				out = append(out, a.Kind)
			}
		}
		return out
	}
	d.expects("bounded", bounded(), []action.Kind{action.Consulted})
	h.State.Referrals = append(h.State.Referrals, d.writesOut().state().Referrals...)
	d.expects("bounded once it is out", bounded(), []action.Kind{action.Consulted, action.Referred})
}
