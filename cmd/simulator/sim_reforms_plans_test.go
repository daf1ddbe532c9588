package simulator_test

import (
	"slices"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/reform"
)

// A toldPlan closes the office of its told.
type toldPlan struct {
	told
	on    directory.Date
	to    []directory.OfficeCode // the first keeps the books
	stage planStage
}

type planStage int

const (
	planAhead planStage = iota
	planInForce
	planTakenBack
)

func (p *toldPlan) isAhead() bool { return p.stage == planAhead }

const reformDecision = "12/NQ-HĐND"

func (t *turn) mergeCommune() { t.awaitClosing(t.publishClosing(1)) }

func (t *turn) splitCommune() { t.awaitClosing(t.publishClosing(2)) }

// publishClosing closes a commune from tomorrow. A second successor gets two procedures.
func (t *turn) publishClosing(successors int) *toldPlan {
	code := t.someCommune()
	others := slices.DeleteFunc(slices.Clone(t.offices), func(other directory.OfficeCode) bool {
		return other == code || other == landDepartment || t.isClosed(other)
	})
	if len(others) < successors || slices.ContainsFunc(t.reforms.plans, (*toldPlan).isAhead) {
		t.pass("too few communes are open, or tomorrow has its plan")
	}
	if t.oneIn(2) {
		slices.Reverse(others)
	}
	p := &toldPlan{told: t.toldAt(code), on: today().AddDays(1), to: others[:successors]}
	plan := reform.Plan{
		On:      p.on,
		Offices: []reform.Change{{Office: code, Decision: reformDecision, Closes: true, To: p.to}},
	}
	for _, to := range p.to[1:] {
		for _, procedure := range []string{oneOf(t, counterProcedures...), oneOf(t, "2.000815", "2.000884")} {
			plan.Shares = append(plan.Shares, reform.Share{Office: code, To: to, Procedure: procedure})
		}
	}
	t.decideReform(reform.Publish, p, plan)
	t.reforms.plans = append(t.reforms.plans, p)
	return p
}

// decideReform has the registrar enter a decision, and waits until every node knows it.
func (t *turn) decideReform(act reform.Act, p *toldPlan, plan reform.Plan) {
	t.hits(p.office)
	t.say("%s the closing in favour of %v", act, p.to)
	for _, code := range p.to {
		t.touched[code] = true
	}
	t.repairAll()
	decision := command.Reform{Act: act, Decision: reformDecision, Plans: []reform.Plan{plan}}
	askAdmin[struct{}](t.world, "dir-1", "/reform", decision)
	t.repairAll()
}

// awaitClosing mostly lets the day come at once. An outage may keep the hand-over from ending.
func (t *turn) awaitClosing(p *toldPlan) {
	switch t.IntN(6) {
	case 0:
		t.say("from the next morning")
		return
	case 1:
		t.cutOffice()
	case 2:
		t.spoilWeather()
	}
	t.sleepUntil(p.on)
}

func (t *turn) noteClosings() {
	for _, p := range t.reforms.plans {
		if p.isAhead() && p.on <= today() {
			p.stage = planInForce
			t.successors[p.office] = p.to[0]
			t.handingOver[p.office] = true
		}
	}
}

// cancelReform takes a plan back before its day. A disk image may still know it.
func (t *turn) cancelReform() {
	if !slices.ContainsFunc(t.reforms.plans, (*toldPlan).isAhead) {
		t.publishClosing(1)
	}
	p := pick(t, t.reforms.plans, (*toldPlan).isAhead)
	t.repairAll()
	t.try(func() { t.takeImage(p.office) })
	t.decideReform(reform.Cancel, p, reform.Plan{On: p.on})
	p.stage = planTakenBack
	t.sleepUntil(p.on)
	t.checkCounter(p.office)
}

// hasClosedMachine tells whether a plan has closed an office that still has its machine.
func (s *simulation) hasClosedMachine(p *toldPlan) bool {
	return p.stage == planInForce && !s.isRetired(p.office)
}

// undoReform opens a closed office again. Its books come back. The dossiers stay where they are.
func (t *turn) undoReform() {
	if len(t.reforms.plans) == 0 {
		t.mergeCommune()
		t.finishHandOvers()
	}
	p := pick(t, t.reforms.plans, t.hasClosedMachine)
	t.decideReform(reform.Undo, p, reform.Plan{On: p.on})
	p.stage = planTakenBack
	delete(t.successors, p.office)
	t.handingOver[p.office] = true
}
