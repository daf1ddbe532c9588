package dossier

import (
	"fmt"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/course"
	"motcua/directory/catalogue/tariff"
	"motcua/node/dossier/action"
	"motcua/node/dossier/localterms"
)

// Plan is a procedure with the office of each step of its route, as it is for one root office.
type Plan struct {
	Procedure directory.Procedure
	Case      *Case         // for which Procedure is adjusted
	Places    []string      // office of step i
	Tariffs   tariff.Book   // of the day of filing
	Course    course.Course // of the day of acceptance
	Register  Register      // of that day too
	// WithoutNode has the names of the places that have no node today, by their codes. Their steps go by letter.
	WithoutNode map[string]string
	// OwnCounter tells [Accept] that the root office is the counter of the office in charge, so the clock starts at once.
	OwnCounter bool
	// Local tells [Accept] the entry of Procedure, where the submission has no terms.
	Local *localterms.Entry
}

// NewPlan places the steps of a procedure for a root office. Ancestor returns the office above the root at a level; a
// step at a level that the root office itself has is done at the root.
func NewPlan(p directory.Procedure, root string, ancestor func(directory.LevelID) (string, error)) (Plan, error) {
	pl := Plan{Procedure: p, Places: make([]string, len(p.Route))}
	for i, st := range p.Route {
		pl.Places[i] = root
		if st.Office != "" {
			pl.Places[i] = string(st.Office)
		} else if st.Level != "" {
			place, err := ancestor(st.Level)
			if err != nil {
				return Plan{}, fmt.Errorf("procedure %s, step %s: %w", p.Code, st.ID, err)
			}
			pl.Places[i] = place
		}
	}
	return pl, nil
}

// Asked is the plan with each step that a chain has asked for, or was asked for, at the office that it was asked of:
// offices may have changed since, and the request stands. What was to be done where the chain was before it was handed
// over is done where it is. A step that came back undone, or is to be repeated, goes to who is in charge today.
func (p Plan) Asked(s State) Plan {
	p.Places = slices.Clone(p.Places)
	for i, place := range p.Places {
		if !s.IsChild && slices.Contains(s.Former, place) {
			p.Places[i] = s.Office
		}
	}
	for _, f := range s.Steps { // a corrected plot moves no step that is done
		i := p.index(f.Step)
		isDone := i >= 0 && i <= p.index(s.Done)
		if isDone && p.Case.OfficeOf(f.Step) != "" {
			p.Places[i] = s.Office
		}
	}
	if s.IsChild && s.Question == "" {
		p.settle(Child{First: s.First, Last: s.Last, To: s.Office, Nests: s.Nests})
	}
	if len(s.Children) == 0 {
		return p
	}
	today := slices.Clone(p.Places)
	for _, c := range s.Children {
		if !c.Consults() {
			p.settle(c)
		}
	}
	marks, done := p.marks(s, false), p.index(s.Done)
	for i := range p.Places {
		if !s.Ended() && (marks[i] == undone || marks[i] == unasked && i > done) {
			p.Places[i] = today[i]
		}
	}
	return p
}

// settle places the steps of a request, but for those that its office is to ask others for.
func (p Plan) settle(c Child) {
	first := p.index(c.First)
	for i := p.index(c.Last); first >= 0 && i >= first; i-- {
		if !c.Nests || p.Places[i] == p.Places[first] {
			p.Places[i] = c.To
		}
	}
}

// index is the place of a step in the route, -1 if it is not there.
func (p Plan) index(step string) int {
	return slices.IndexFunc(p.Procedure.Route, func(s directory.Step) bool { return s.ID == step })
}

// StatusIn is the status of a chain with the procedure at hand: supplement, where it waits for its applicant, and
// resubmitted after that; done, where only the return is left.
func (p Plan) StatusIn(s State) Status {
	switch {
	case s.Paused():
		return StatusSupplement
	case s.Status == StatusSubmitted && len(s.Supplements) > 0:
		return StatusResubmitted
	case p.Waits(s):
		return StatusWaiting
	}
	if i, ok := p.Next(s); ok && !s.IsChild && p.Procedure.Route[i].Kind == directory.StepReturn {
		return StatusDone
	}
	return s.Status
}

// Stretch is the last of the consecutive steps from i on that are done at the same office: they are one request.
func (p Plan) Stretch(i int) int {
	j := i
	for j+1 < len(p.Places) && p.Places[j+1] == p.Places[i] && p.Procedure.Route[j+1].Kind != directory.StepReturn {
		j++
	}
	return j
}

// quarterDay is the unit of [directory.Step.Budget].
const quarterDay = 2 * time.Hour

// Budget is [Plan.Time] in quarters of a working day, rounded up.
func (p Plan) Budget(i, j int) int { return int((p.Time(i, j) + quarterDay - 1) / quarterDay) }

// Time is the working time of the steps from i to j, at eight hours a day. It is 0 if any has none.
func (p Plan) Time(i, j int) (sum time.Duration) {
	for _, s := range p.Procedure.Route[i : j+1] {
		if s.Time() == 0 {
			return 0
		}
		sum += s.Time()
	}
	return sum
}

// finalDecision tells whether step i is the last that decides: its approval carries the result.
func (p Plan) finalDecision(i int) bool { return !hasDecision(p.Procedure.Route[i+1:]) }

func hasDecision(steps []directory.Step) bool {
	return slices.ContainsFunc(steps, func(s directory.Step) bool { return s.Kind == directory.StepDecide })
}

// fits tells whether the plan is that of the chain.
func (p Plan) fits(s State) bool {
	return len(p.Places) == len(p.Procedure.Route) && p.Procedure.Code == s.Procedure &&
		p.Procedure.Version == s.ProcVersion
}

// completes checks that a child chain has done the steps it was asked for, each once, in the order of the route and by
// the kind of act that the step calls for, up to the last or a rejection, or as far as it came before it was sent
// back. Where they are done was fixed by the request. A step counts too that it has had another office or an outside
// body do.
func (p Plan) completes(root, child State) *Rule {
	i, last := p.index(child.First), p.index(child.Last)
	if !p.fits(root) || i < 0 || last < i {
		return rule(RuleProcedure)
	}
	if child.Question != "" {
		return unless(len(child.Steps)+len(child.Issues) == 0, RuleOpinion)
	}
	marks := p.marks(child, true)
	for _, f := range child.Steps {
		for i < p.index(f.Step) && (marks[i] == answered || marks[i] != unasked && !finishedAll(child)) {
			i++
		}
		if i > last || p.Procedure.Route[i].ID != f.Step {
			return rule(RuleKind)
		}
		if r := p.finished(i, f); r != nil {
			return r
		}
		i++
		if f.Outcome == Rejected {
			last = i - 1 // nothing may follow
		}
	}
	for marks[i] == answered {
		i++
	}
	if i <= last && finishedAll(child) {
		return rule(RuleStepsLeft)
	}
	return nil
}

// finishedAll tells whether a child says that it has come to the end of its steps.
func finishedAll(child State) bool {
	return len(child.Wished) == 0 && child.Outcome != Rejected && child.Cause == 0 && !child.MemoReturned
}

// finished checks how step i was done.
func (p Plan) finished(i int, f Finished) *Rule {
	switch want := p.Procedure.Route[i].Kind; {
	case want == directory.StepCheck && f.Kind == action.StepDone:
		return nil
	case want != directory.StepDecide || f.Kind != action.Decided:
		return rule(RuleKind)
	case f.Outcome == Approved && f.Results == 0 && p.finalDecision(i):
		return rule(RuleResult)
	}
	return nil
}
