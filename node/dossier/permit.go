package dossier

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier/action"
)

// Action is something a person may want to do to a chain. Why is nil where it is allowed.
type Action struct {
	Kind action.Kind
	Why  *Rule
}

// Allowed lists what can be done to a chain, and why not where it cannot. A zero state stands for a submission that
// has no chain.
func Allowed(s State, pl Plan, a Act) []Action {
	return AllowedOf(s, pl, a, func(action.Kind) bool { return true })
}

// AllowedOf is [Allowed] for the kinds that are wanted.
func AllowedOf(s State, pl Plan, a Act, wanted func(action.Kind) bool) (out []Action) {
	on, t := sortOf(s), attempt{s, pl, a}
	for e := range action.All() {
		if e.On&on != 0 && wanted(e.Kind) {
			out = append(out, Action{e.Kind, t.permit(e)})
		}
	}
	return out
}

func sortOf(s State) action.Chains {
	switch {
	case s.Length == 0 || s.Status == StatusSubmitted:
		return action.Submission
	case s.Question != "":
		return action.Consultation
	case s.Nests:
		return action.Child | action.Nesting
	case s.IsChild:
		return action.Child
	}
	return action.Root
}

// permit is the whole of the rules on who may do what when; what an act says is checked by its own function.
func permit(k action.Kind, s State, pl Plan, a Act) *Rule {
	return (&attempt{s, pl, a}).permit(action.Of(k))
}

// attempt is a chain, its plan, and who wants to act on it.
type attempt struct {
	State
	plan Plan
	by   Act
}

func (t *attempt) permit(e action.Entry) *Rule {
	if r := t.writable(e); r != nil {
		return r
	}
	if r := notStopping(t); r != nil && e.Group == action.Route {
		return r
	}
	if r := t.unmet(e.Needs); r != nil {
		return r
	}
	switch _, _, ok := t.by.role(e, t.State); {
	case ok:
		return t.unmet(e.Lastly)
	case again(e, t.State):
		return rule(RuleAgain)
	}
	return rule(RuleRole)
}

// writable checks that the actor's office may add an event of an act to the chain.
func (t *attempt) writable(e action.Entry) *Rule {
	switch p := e.Place; {
	case t.Length == 0:
		return unless(inPlace(t.State, p), RuleNotBegun)
	case p == action.First, p == action.Admission && t.Status != StatusSubmitted:
		return rule(RuleBegun)
	case t.Ended() && p < action.BeyondEnd, t.ChangedTo != "" && p < action.AnyTime:
		return rule(RuleEnded)
	case t.Keeper != "" && t.by.Office == t.Keeper:
		return unless(byKeeper(e.Kind), RuleEnded)
	case t.Answers() != t.Office && t.by.Office == t.Office:
		return rule(RuleHandedOver)
	}
	return unless(t.Holds(t.by.Office), RuleOffice)
}

// unmet is the rule of the first need that does not hold.
func (t *attempt) unmet(needs []action.Need) *Rule {
	for _, n := range needs {
		if r := checks[n](t); r != nil {
			return r
		}
	}
	return nil
}

// again tells whether the act takes other roles because the applicant was asked before.
func again(e action.Entry, s State) bool { return e.Again != nil && s.Asks > 0 }

// role is the role the actor does an act in, and on whose behalf; false if none of the actor's allows it. Nobody acts
// for another who may act himself.
func (a Act) role(e action.Entry, s State) (role string, behalf *Principal, ok bool) {
	may := e.Roles
	if again(e, s) {
		may = e.Again
	}
	if a.DeskAside && (e.Kind == action.StepDone || e.Kind == action.StepUndone) {
		may = slices.DeleteFunc(slices.Clone(may), func(r directory.Role) bool { return r == directory.DeskOfficer })
	}
	for _, r := range may {
		if slices.Contains(a.Roles, r) {
			return string(r), nil, true
		}
	}
	for _, r := range may {
		for _, d := range a.Acting {
			if d.Role == r {
				return string(r), &d.For, true
			}
		}
	}
	return SystemRole, nil, e.ByNode && (may == nil || a.Account == "")
}

// needCheck returns the rule that refuses an attempt, nil for none.
type needCheck func(*attempt) *Rule

// checks judge the needs of the table of acts.
var checks = map[action.Need]needCheck{
	action.IsRoot:        func(t *attempt) *Rule { return unless(!t.IsChild, RuleRootOnly) },
	action.IsChild:       func(t *attempt) *Rule { return unless(t.IsChild, RuleChildOnly) },
	action.Admitted:      func(t *attempt) *Rule { return unless(t.Status != StatusSubmitted, RuleNotBegun) },
	action.HasCode:       func(t *attempt) *Rule { return unless(t.Code != "", RuleNotBegun) },
	action.ClockRuns:     func(t *attempt) *Rule { return unless(!t.Paused(), RuleAsked) },
	action.NoRequest:     func(t *attempt) *Rule { return unless(!t.waits(), RuleWaiting) },
	action.OpenRequest:   func(t *attempt) *Rule { return unless(t.waits(), RuleNoRequest) },
	action.SameProcedure: func(t *attempt) *Rule { return unless(t.plan.fits(t.State), RuleProcedure) },
	action.WorkLeft:      func(t *attempt) *Rule { return unless(!t.concluded(), RuleConcluded) },
	action.Unsettled:     func(t *attempt) *Rule { return unless(!t.concluded() || Withheld(t.State), RuleConcluded) },
	action.NotExtended:   func(t *attempt) *Rule { return unless(!t.Extended, RuleExtended) },
	action.OnItsWay:      func(t *attempt) *Rule { return unless(t.OnItsWay(), RuleBegun) },
	action.ClockStarted:  clockStarted,
	action.AtOnce:        doneAtOnce,
	action.NotInError:    notInError,
	action.InError:       awaitsRightPerson,
	action.NotOverdue:    notOverdue,
	action.Rectifiable:   rectifiable,
	action.ReplyAwaited: func(t *attempt) *Rule {
		return unless(!t.LastAsk.IsZero() && (t.Paused() || t.by.Account == ""), RuleNotAsked)
	},
	action.Stoppable: func(t *attempt) *Rule {
		if t.Paused() {
			return nil
		}
		return unless(!t.concluded() && t.DecidedAt <= 0, RuleConcluded)
	},
	action.NotStopping: notStopping,
	action.WorkEnded:   workEnded,

	action.StepsDone:     func(t *attempt) *Rule { return unless(!t.stepLeft(), RuleStepsLeft) },
	action.StepLeft:      func(t *attempt) *Rule { return unless(t.stepLeft(), RuleNoStep) },
	action.StepHere:      atStep(stepHere),
	action.StepElsewhere: atStep(func(t *attempt, i int) *Rule { return unless(!t.here(i), RuleHere) }),
	action.CheckStep:     stepIs(directory.StepCheck, RuleKind),
	action.DecideStep:    stepIs(directory.StepDecide, RuleKind),
	action.ReturnStep:    stepIs(directory.StepReturn, RuleStepsLeft),
	action.PostingOver:   atStep(func(t *attempt, _ int) *Rule { return stillPosted(t.State, t.plan, t.by) }),

	action.RouteFree:   routeFree,
	action.NotAway:     needing(RuleWaiting, notAway),
	action.MayForward:  needing(RuleRootOnly, mayForward),
	action.IsConsulted: needing(RuleOpinion, consulted),
	action.HasSteps:    needing(RuleOpinion, hasSteps),
	action.StepInside:  needing(RuleOutside, stepInside),
	action.WorthAsking: needing(RuleConcluded, worthAsking),
	action.FewAsked:    needing(RuleMany, fewAsked),
	action.FewLetters:  roomToWrite(action.Referred),
	action.FewDuties:   roomToWrite(action.DutyAsked),
	action.LetterOut:   needing(RuleNoRequest, letterOut),
	action.MayLapse:    needing(RuleNoRequest, mayLapse),
	action.HasDuty:     needing(RuleNoDuty, hasDuty),
	action.NoDuty:      needing(RuleDuty, noDuty),
	action.DutyOpen:    needing(RuleNoDuty, dutyOpen),
	action.PartWaits:   needing(RuleNoPart, partWaits),
	action.IsPosted:    needing(RuleNoPosting, posted),

	action.EntryDue:    entryDue,
	action.Correctable: hasResultFor(action.Corrected),
	action.Recallable:  hasResultFor(action.Recalled),
	action.PaperDue:    paperDue,
	action.SentByPost:  sentByPost,
	action.CheckedLast: undoableBy(action.StepUndone),
	action.DecidedLast: undoableBy(action.DecisionUndone),

	action.HasFees:     func(t *attempt) *Rule { return unless(t.plan.mayCharge(t.State), RuleFree) },
	action.FeeSaid:     func(t *attempt) *Rule { return unless(t.plan.Bill(t.State).Said, RuleUncharged) },
	action.FeeLeft:     func(t *attempt) *Rule { return unless(t.plan.Bill(t.State).Left() > 0, RuleSettled) },
	action.FewPayments: func(t *attempt) *Rule { return unless(len(t.Bill.Payments) < MaxPayments, RuleOften) },
	action.HasPayment:  func(t *attempt) *Rule { return unless(t.Bill.Received() > 0, RuleNoPayment) },
}

func unless(holds bool, c RuleCode) *Rule {
	if holds {
		return nil
	}
	return rule(c)
}

// atStep checks the step at hand, by its index in the route.
func atStep(f func(t *attempt, i int) *Rule) needCheck {
	return func(t *attempt) *Rule {
		i, left := t.plan.Next(t.State)
		if !left {
			return rule(RuleNoStep)
		}
		return f(t, i)
	}
}

func stepIs(k directory.StepKind, otherwise RuleCode) needCheck {
	return atStep(func(t *attempt, i int) *Rule { return unless(t.plan.Procedure.Route[i].Kind == k, otherwise) })
}

// stepHere holds also for a step that this office has done by letter.
func stepHere(t *attempt, i int) *Rule {
	return unless(t.here(i) || t.plan.ByLetter(i) != "", RuleElsewhere)
}

func (t *attempt) here(step int) bool { return t.plan.Places[step] == t.Office }

func (t *attempt) concluded() bool { return t.plan.StatusIn(t.State) == StatusDone }

func (t *attempt) stepLeft() bool {
	_, left := t.plan.Next(t.State)
	return left
}

func (t *attempt) waits() bool { return expectsAnswer(t.State) }
