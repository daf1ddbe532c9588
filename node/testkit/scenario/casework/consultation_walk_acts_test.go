package casework_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"motcua/node/casework/consultation"
	"motcua/node/casework/correction"
	"motcua/node/casework/outage"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office"
	"motcua/node/result/delivery"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	ot "motcua/node/testkit/officetest"
)

// The acts of a walk: those that bring a dossier to its end, and the others.
var (
	onward = []action.Kind{
		action.Received, action.Supplemented, action.DutySettled, action.StepDone, action.Decided, action.Requested,
		action.Reported,
		action.Opined, action.Returned, action.Answered, action.DutyAsked, action.Referred,
	}
	aside = []action.Kind{
		action.PartReturned, action.SentBack, action.Asked, action.Consulted, action.Lapsed, action.Extended, action.Stopped,
		action.Discontinued, action.Reopened, action.DeliveryChosen, action.Corrected, action.Recalled, action.StepUndone,
		action.DecisionUndone, action.Scanned, action.Rectified, action.PaperArrived, action.SlipRenewed,
		action.EndedInError,
	}
)

func TestTheWalkKnowsEveryAct(t *testing.T) {
	ofOtherProcedures := []action.Kind{action.Served, action.Remarked, action.Registered, action.CaseCorrected,
		action.MemoReturned}
	known := slices.Concat(onward, aside, ofOtherProcedures)
	for e := range action.All() {
		if (e.Group == action.Route || e.Group == action.Aside) && !slices.Contains(known, e.Kind) {
			t.Errorf("add %q to the walk", e.Name)
		}
	}
}

const words = "Theo biên bản"

// errNotNow is an act that the officer leaves undone.
var errNotNow = &dossier.Rule{}

// do does an act. Unless it is wild, all agree, and nobody writes a letter that the route does not call for.
func (w *walk) do(p part, k action.Kind, wild bool) error {
	n, s, odd := p.n, p.held.State, wild && w.IntN(5) == 0
	opinion, settlement := dossier.Opinion{Verdict: dossier.Agrees, Text: words}, dossier.DutyPaid
	if odd {
		opinion.Verdict, settlement = oneOf(w, dossier.Objects, dossier.Lacks), dossier.DutyDropped
	}
	switch k {
	case action.Received:
		return n.Acts.Receive(p.ctx, p.Actor, p.Chain, "")
	case action.Supplemented:
		return p.takePaper()
	case action.DutySettled:
		return n.Liaison.Settle(p.ctx, p.On, settlement, words, nil)
	case action.StepDone, action.Reported, action.PaperArrived:
		return n.Acts.Record(p.ctx, p.Actor, k, p.Chain, words, "")
	case action.Decided:
		if odd {
			return n.Acts.Decide(p.ctx, p.Actor, p.Chain, dossier.Rejected, words, nil, "")
		}
		return n.Acts.Decide(p.ctx, p.Actor, p.Chain, dossier.Approved, "", scan(), "")
	case action.Requested:
		return n.Acts.Forward(p.ctx, p.Actor, p.Chain, "", "")
	case action.Opined:
		return n.Liaison.Opine(p.ctx, p.On, opinion, nil)
	case action.Returned:
		if ot.Forbidden(ledger.CheckReturn(&n.Ledger, p.Chain), dossier.RuleAllRecalled) {
			return n.Endings.Reopen(p.ctx, p.Actor, p.Chain, p.held.Plan.Procedure.Route[0].ID, words, "")
		}
		return n.Returns.Return(p.ctx, p.Actor, p.Chain, delivery.Handing{Method: dossier.AtDesk, Unpaid: words}, "")
	case action.Answered:
		out := slices.DeleteFunc(slices.Clone(s.Referrals), func(r dossier.Referral) bool { return !r.Answerable() })
		in := dossier.Answered{Referral: oneOf(w, out...).ID, Opinion: opinion}
		return n.Liaison.Answer(p.ctx, p.On, in, oneOf(w, scan(), nil))
	case action.DutyAsked, action.Referred:
		if !odd && p.held.Plan.OutsideAct(s) != k {
			return errNotNow
		}
		return n.Liaison.Refer(p.ctx, p.On, k, consultation.Addressee{Name: police}, words)
	}
	return w.doAside(p, k)
}

func (w *walk) doAside(p part, k action.Kind) error {
	n, s, pl, other := p.n, p.held.State, p.held.Plan, oneOf(w, w.codes()...)
	switch k {
	case action.PartReturned:
		in := dossier.PartReturned{Step: oneOf(w, pl.Parts(s)...).Step, Method: dossier.AtDesk, Note: words}
		return n.Liaison.ReturnPart(p.ctx, p.On, in, "")
	case action.SentBack:
		return n.Acts.SendBack(p.ctx, p.Actor, p.Chain, []dossier.Want{ot.NoPlan}, "", "")
	case action.Asked:
		return n.Acts.Ask(p.ctx, p.Actor, p.Chain, ot.Demand(ot.NoPlan), "")
	case action.Consulted:
		return n.Liaison.Consult(p.ctx, p.On, words, by(other, ""))
	case action.Lapsed:
		return n.Liaison.Lapse(p.ctx, p.On, oneOf(w, dossier.Lapsable(s)...), words)
	case action.Extended:
		return n.Acts.Extend(p.ctx, p.Actor, p.Chain, "2027-03-01", words, "")
	case action.Stopped:
		return n.Acts.Stop(p.ctx, p.Actor, p.Chain, dossier.Withdrawn, "", "")
	case action.Discontinued:
		return n.Endings.Discontinue(p.ctx, p.Actor, p.Chain, oneOf(w, dossier.Grounds()...), words, "")
	case action.EndedInError:
		return n.Reception.EndInError(p.ctx, p.Actor, p.Chain, words, "")
	case action.SlipRenewed:
		return n.Acts.RenewSlip(p.ctx, p.Actor, p.Chain, words, true, "")
	case action.Reopened:
		return n.Endings.Reopen(p.ctx, p.Actor, p.Chain, oneOf(w, "", oneOf(w, pl.Repeatable(s)...).ID), words, "")
	case action.DeliveryChosen:
		there := dossier.Delivery{Method: dossier.AtDesk, Desk: string(other)}
		return n.Returns.Choose(p.ctx, p.Actor, p.Chain, there, "")
	case action.Corrected:
		old := oneOf(w, s.Results...).Blob
		return n.Results.Correct(p.ctx, p.Actor, p.Chain, old, words, office.Given{File: scan()}, "")
	case action.Rectified:
		e := correction.Edit{Was: p.held.Root.Details(), Now: p.held.Root.Details(), Reason: words}
		e.Now.Applicant.Name = oneOf(w, "Trần Thị Sáu", "Trần Thị Sáo", "Trần Thị Xáu", "Trần Thị Sáu Hai")
		return n.Corrections.Correct(p.ctx, p.Actor, p.Chain, e, "")
	case action.Recalled:
		return n.Results.Recall(p.ctx, p.Actor, p.Chain, oneOf(w, s.Results...).Blob, words, "")
	case action.StepUndone, action.DecisionUndone:
		return n.Results.Undo(p.ctx, p.Actor, k, p.Chain, dossier.LastUndoable(s).Step, words, "")
	case action.Scanned:
		if s.Ended() || len(s.Scans) > 0 {
			return errNotNow
		}
		return n.Acts.AddScan(p.ctx, p.Actor, p.Chain, dossier.Scanned{
			File: ot.MustOf(n.Liaison.Acts.Seal(p.ctx, *scan())), Source: dossier.FromFile, Pages: 1,
			Paper: dossier.Particulars{Title: words, Owner: "Trần Thị Sáu"},
		}, "")
	}
	return errors.New("the walk cannot do this act")
}

// outage orders that the last five minutes do not count.
func (w *walk) outage(d desk) error {
	in := outage.Outage{System: outage.National, From: w.Now.Add(-5 * time.Minute).UnixMilli(), To: w.Now.UnixMilli()}
	id, err := d.n.Outages.Declare(d.ctx, d.Actor, in, scan())
	return errors.Join(err, d.n.Outages.Order(d.ctx, d.Actor, id, outage.Order{Number: "12/TB"}, nil),
		d.n.Clocks.CarryOut(d.ctx))
}

// handOut empties every shelf.
func (w *walk) handOut() {
	in := delivery.Handing{Collector: dossier.Collector{Identity: "056150000123"}, Unpaid: words}
	for _, c := range w.codes() {
		d := w.at(c)
		for _, i := range ot.MustOf(d.n.Shelf.Waiting(d.Actor)) {
			w.done("hand out at "+string(c), d.n.Shelf.HandOut(d.ctx, d.Actor, i.Chain, i.Length, in, ""))
		}
	}
}

// takePaper records at the desk what the applicant was asked for.
func (d desk) takePaper() error {
	papers := []*blob.Upload{scan(), nil}
	next := func() (u *blob.Upload, _ error) { u, papers = papers[0], papers[1:]; return u, nil }
	return d.n.Acts.Complete(d.ctx, d.Actor, d.Chain, nil, next, "")
}
