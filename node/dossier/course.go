package dossier

import (
	"maps"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue/course"
)

// State.Done is a cursor: the steps up to it are behind the chain. A step that is done in parallel, or by an outside
// body, does not move it. Such a step has a mark, which follows from the requests and referrals of the chain.

// mark is where a step stands that another was asked for.
type mark uint8

const (
	unasked  mark = iota
	away          // the answer is expected
	answered      // it is done
	undone        // it came back undone, and is to be asked for again
)

// marks has the mark of each step, by its index. Serial says whether requests that move the cursor count when they
// are closed.
func (p Plan) marks(s State, serial bool) map[int]mark {
	if len(s.Children)+len(s.Referrals)+len(s.Granted) == 0 {
		return nil
	}
	out := map[int]mark{}
	for _, r := range s.Referrals {
		if !r.Void {
			out[p.index(r.Step)] = r.mark()
		}
	}
	for _, c := range s.Children {
		if c.Consults() || c.Void || c.Noted && !c.Parallel && !serial {
			continue
		}
		for i, last := p.index(c.First), p.index(c.Last); i <= last; i++ {
			switch {
			case !c.Noted:
				out[i] = away
			case c.Unfinished && i > p.index(c.Done):
				out[i] = undone
			default:
				out[i] = answered
			}
		}
	}
	p.markLetters(s, out)
	for _, f := range s.Steps { // after a merger, an office does itself what came back undone
		if i := p.index(f.Step); out[i] == undone {
			delete(out, i)
		}
	}
	for _, step := range s.Granted {
		if i := p.index(step); out[i] != away {
			out[i] = answered
		}
	}
	return out
}

// How is how step i runs.
func (p Plan) How(i int) course.Step { return p.Course.Step(p.Procedure.Route[i].ID) }

// span is the first and the last step that a chain answers for.
func (p Plan) span(s State) (first, last int) {
	if s.IsChild {
		return p.index(s.First), p.index(s.Last)
	}
	return 0, len(p.Procedure.Route) - 1
}

// Next is the index of the step that a chain has come to; false when none is left on this chain, or it is no dossier
// yet. Among parallel steps it is the first that can be begun, or else the first that is waited for. After a
// rejection only the return is left.
func (p Plan) Next(s State) (int, bool) {
	first, last := p.span(s)
	done := p.index(s.Done)
	switch {
	case s.Ended(), s.Status == StatusSubmitted, s.Question != "", first < 0, done >= len(p.Procedure.Route)-1,
		s.Done != "" && done < 0, s.IsChild && s.Outcome == Rejected:
		return 0, false
	case s.Outcome == Rejected:
		return last, true
	}
	marks, awaited := p.marks(s, false), -1
	for i := first; i <= last; i++ {
		switch m := marks[i]; {
		case m == away && awaited < 0:
			awaited = i
		case m == away, m == answered, m == unasked && i <= done:
		case awaited < 0, s.free() == nil && p.together(awaited, i):
			return i, true
		default:
			return awaited, true
		}
	}
	return max(awaited, 0), awaited >= 0
}

// together tells whether step j begins without waiting for the earlier step i. It does if it is in another branch of
// the same group.
func (p Plan) together(i, j int) bool {
	for k := i + 1; k < j; k++ {
		if !p.How(k).Parallel && !p.Course.InBranch(p.Procedure.Route, k) {
			return false
		}
	}
	return p.How(j).Parallel
}

// Away tells whether another office or an outside body has step i.
func (p Plan) Away(s State, i int) bool { return p.marks(s, false)[i] == away }

// Waits tells whether the chain's office can do nothing for the route until somebody answers. It checks on while it
// waits for opinions, but neither decides nor passes the dossier on.
func (p Plan) Waits(s State) bool {
	if s.Ended() || !expectsAnswer(s) {
		return false
	}
	i, left := p.Next(s)
	switch {
	case !left, p.Away(s, i), owesDuty(s), p.Procedure.Route[i].Kind == directory.StepReturn:
		return true
	case p.Procedure.Route[i].Kind == directory.StepCheck && len(p.Places) > i && p.Places[i] == s.Office:
		return false
	}
	return len(openQuestions(s)) > 0
}

// Reach is the last step of the request that a chain makes for step i. Beyond the [Plan.Stretch] it takes in nested
// steps. An office that only received the dossier asks for all up to its own next step.
func (p Plan) Reach(s State, i int) int {
	_, last := p.span(s)
	last = min(last, len(p.Places)-2)
	j, whole := p.Stretch(i), s.Submission.ForAnother() != "" && p.Places[0] != s.Office
	for j < last && (whole || p.How(j+1).Nested) && p.Places[j+1] != s.Office {
		j = p.Stretch(j + 1)
	}
	return max(i, min(j, last))
}

// request is the body that asks for the step at hand.
func (p Plan) request(s State) Requested {
	i, _ := p.Next(s)
	j, route := p.Reach(s, i), p.Procedure.Route

	marks, again := p.marks(s, false), false
	for k := i; k <= j; k++ { // a letter that came back undone has marked only its last step
		again = again || marks[k] == undone
	}
	return Requested{
		Child: ChildID(s.Chain, len(s.Children)), To: p.Places[i], First: route[i].ID, Last: route[j].ID,
		Parallel: p.How(i).Parallel || p.How(j+1).Parallel || again,
		Nests:    slices.ContainsFunc(p.Places[i:j+1], func(place string) bool { return place != p.Places[i] }),
	}
}

// reached is the last step up to which a child has done all; "" for none.
func (p Plan) reached(child State) (step string) {
	first, last := p.span(child)
	marks, done := p.marks(child, false), p.index(child.Done)
	for i := first; i <= last && (marks[i] == answered || marks[i] == unasked && i <= done); i++ {
		step = p.Procedure.Route[i].ID
	}
	return step
}

// standsApart tells whether the rejection of a step leaves the rest of the dossier as it is: the step has a result of
// its own, and another part was approved or still may be.
func (p Plan) standsApart(s State, step string) bool {
	others := slices.ContainsFunc(Pending(s), func(c Child) bool { return !c.Consults() && c.Last != step }) ||
		slices.ContainsFunc(s.Referrals, func(r Referral) bool { return r.Open() && r.Step != "" && r.Step != step })
	return p.Course.Step(step).Result.VI != "" && (s.Outcome == Approved || len(s.Granted) > 0 || others)
}

// passed is the last step that a chain has done, or has had done; -1 for none.
func (p Plan) passed(s State) int {
	last := p.index(s.Done)
	for i, m := range p.marks(s, false) {
		if m == answered {
			last = max(last, i)
		}
	}
	return last
}

// repeating has steps be asked for, and their results given and handed out, again.
func repeating(s State, steps []string) State {
	s.Children, s.Referrals = slices.Clone(s.Children), slices.Clone(s.Referrals)
	for i, c := range s.Children {
		s.Children[i].Void = c.Void || c.Noted && !c.Consults() && slices.Contains(steps, c.Last)
		s.Children[i].Repeated = slices.Concat(c.Repeated, steps)
	}
	s.Issues = slices.Clone(s.Issues)
	for i, is := range s.Issues {
		s.Issues[i].Undone = is.Undone || slices.Contains(steps, is.Step)
	}
	for i, r := range s.Referrals {
		s.Referrals[i].Void = r.Void || !r.Open() && slices.Contains(steps, r.Step)
	}
	s.PartsReturned = maps.Clone(s.PartsReturned)
	for _, step := range steps {
		delete(s.PartsReturned, step)
	}
	return s
}
