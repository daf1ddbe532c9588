package dossier

import (
	"cmp"
	"slices"

	"motcua/directory"
	"motcua/node/dossier/action"
)

// The rules of working with other offices and outside bodies.
const (
	RuleWhom      RuleCode = "whom"       // who is asked must be named
	RuleQuestion  RuleCode = "question"   // what is asked must be said
	RuleTwice     RuleCode = "twice"      // that office is being consulted already
	RuleMany      RuleCode = "many"       // see MaxAsked
	RuleOpinion   RuleCode = "opinion"    // a consulted office gives an opinion, and no other does
	RuleOutside   RuleCode = "outside"    // the step is an outside body's
	RuleSource    RuleCode = "source"     // an answer or payment is recorded with what shows it
	RuleDuty      RuleCode = "duty"       // tax office or applicant have the dossier
	RuleNoDuty    RuleCode = "no_duty"    // there is no financial duty
	RuleNoPart    RuleCode = "no_part"    // no such partial result waits
	RuleNoPosting RuleCode = "no_posting" // nothing is posted
	RuleRemarks   RuleCode = "remarks"    // a posting ends with how its remarks were settled
)

// needing makes the check of a need from its condition.
func needing(otherwise RuleCode, condition func(*attempt) bool) needCheck {
	return func(t *attempt) *Rule { return unless(condition(t), otherwise) }
}

func routeFree(t *attempt) *Rule {
	if owesDuty(t.State) {
		return rule(RuleDuty)
	}
	return cmp.Or(unless(!t.plan.Waits(t.State), RuleWaiting), notStopping(t))
}

func notAway(t *attempt) bool     { return t.free() == nil }
func mayForward(t *attempt) bool  { return !t.IsChild || t.Nests }
func consulted(t *attempt) bool   { return t.Question != "" }
func hasSteps(t *attempt) bool    { return t.Question == "" }
func stepInside(t *attempt) bool  { return t.plan.OutsideAct(t.State) == 0 }
func fewAsked(t *attempt) bool    { return len(t.Children)+len(t.Referrals) < MaxAsked }
func letterOut(t *attempt) bool   { return slices.ContainsFunc(t.Referrals, Referral.Answerable) }
func mayLapse(t *attempt) bool    { return len(Lapsable(t.State)) > 0 }
func noDuty(t *attempt) bool      { return Stands(t.State) == 0 }
func dutyOpen(t *attempt) bool    { return owesDuty(t.State) }
func partWaits(t *attempt) bool   { return slices.ContainsFunc(t.plan.Parts(t.State), Part.Waits) }
func worthAsking(t *attempt) bool { return consulted(t) || t.stepLeft() && !atReturn(t) }

func atReturn(t *attempt) bool { return stepIs(directory.StepReturn, RuleKind)(t) == nil }

// hasDuty allows a duty at its step. Only a route without such a step leaves the moment to the officer.
func hasDuty(t *attempt) bool {
	for i := range t.plan.Procedure.Route {
		if t.plan.How(i).Duty {
			return t.plan.OutsideAct(t.State) == action.DutyAsked
		}
	}
	return t.plan.Course.Duty
}

// roomToWrite bounds the letters of a kind, but for the one without which the route cannot go on.
func roomToWrite(k action.Kind) needCheck {
	return func(t *attempt) *Rule { return unless(fewAsked(t) || t.plan.OutsideAct(t.State) == k, RuleMany) }
}
