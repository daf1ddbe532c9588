package dossier

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/dossier/action"
)

// A dispatch is the letter with which the root office hands the paper dossier to an office without a node. It covers
// all consecutive steps of such offices, and names the last. Its events are those of any letter, so that every release
// reads the chain.
//
//	[StepDone] Referred ── [DutyAsked Answered ── DutySettled] ── Answered

// These texts are stored in the questions of letters, so they never change.
const (
	dispatchLead = "Bàn giao hồ sơ giấy – giấy tờ kèm theo:"
	relayedDuty  = "Thông báo thuế do cơ quan giải quyết chuyển về."
	// dispatchAgain ends the question of a correction that stands for a dispatch.
	dispatchAgain = "\n" + dispatchLead + " như đã giao."
)

// DispatchList returns the documents that a letter's question lists, one a line. It is false for any other letter
// than a dispatch.
func DispatchList(question string) (string, bool) {
	_, list, ok := strings.Cut(question, dispatchLead)
	return strings.TrimSpace(list), ok
}

// IsSent tells by its question whether a letter goes out on paper. Any other only takes an answer.
func IsSent(question string) bool { return !CorrectsAnswer(question) && question != relayedDuty }

// IsDispatch tells whether the paper dossier has gone with the letter.
func (r Referral) IsDispatch() bool {
	_, ok := DispatchList(r.Question)
	return ok && r.Step != "" && !r.Duty
}

// OpenDispatch is the dispatch from which the dossier has not come back, false for none.
func OpenDispatch(s State) (Referral, bool) {
	for _, r := range s.Referrals {
		if r.Open() && r.IsDispatch() {
			return r, true
		}
	}
	return Referral{}, false
}

// OriginalsAt names the office without a node that got the paper dossier and has not sent it back, "" for none. That
// stays so when the dossier ends.
func OriginalsAt(s *State) string {
	for _, r := range slices.Backward(s.Referrals) {
		if r.IsDispatch() && r.AnsweredAt == 0 && !r.Void {
			return r.Body
		}
	}
	return ""
}

// IsDeskCheck tells whether a route gives a check to the one-stop desk. A route says so only by the step's name.
func IsDeskCheck(st directory.Step) bool {
	return st.Kind == directory.StepCheck && strings.HasPrefix(st.Name.VI, "Bộ phận Một cửa")
}

// DispatchSteps are the first and the last step that a dispatch would cover. It is false unless they are at hand, or
// only the desk's own check comes before them.
func (p Plan) DispatchSteps(s State) (first, last int, ok bool) {
	first, left := p.Next(s)
	_, requested := s.Open()
	written := slices.ContainsFunc(s.Referrals, func(r Referral) bool { return r.Open() && (r.Step != "" || r.Duty) })
	if !left || s.IsChild || requested || written || len(p.WithoutNode) == 0 {
		return 0, 0, false
	}

	if p.Places[first] == s.Office && IsDeskCheck(p.Procedure.Route[first]) {
		first++
	}

	marks := p.marks(s, false)
	last = first - 1
	for p.ByLetter(last+1) != "" && marks[last+1] != answered {
		last++
	}
	return first, last, last >= first
}

// Dispatch hands the dossier over for its [Plan.DispatchSteps], once the desk's check is done. The text of q lists the
// documents, one a line. Whoever is addressed, such as a branch, stands for the office of those steps.
func Dispatch(s State, pl Plan, a Act, q Question) (Event, error) {
	if r := permit(action.Referred, s, pl, a); r != nil {
		return Event{}, r
	}

	next, _ := pl.Next(s)
	first, last, ok := pl.DispatchSteps(s)
	if !ok || first != next {
		return Event{}, rule(RuleKind)
	}
	if r := q.refused(a); r != nil {
		return Event{}, r
	}

	if dayStart(q.Due) == dayStart(s.Due) && s.Due > a.At/1000 {
		q.Due = min(q.Due, s.Due)
	}
	return a.event(s, action.Referred, Letter{
		Body: strings.TrimSpace(q.To), Step: pl.Procedure.Route[last].ID, Due: q.Due,
		Question: dispatchLead + "\n" + strings.TrimSpace(q.Text),
	})
}

// RelayDuty stops the clock of a dispatched dossier, because a tax notice has come. That notice is then recorded as
// the answer to this event. Whoever records answers may do it.
func RelayDuty(s State, pl Plan, a Act, taxOffice string) (Event, error) {
	entry := action.Of(action.Answered)
	entry.Needs = append([]action.Need{action.ClockRuns, action.NoDuty, action.FewAsked}, entry.Needs...)
	if r := (&attempt{s, pl, a}).permit(entry); r != nil {
		return Event{}, r
	}

	sent, ok := OpenDispatch(s)
	if !ok || !pl.MayOweDuty() {
		return Event{}, rule(RuleNoDuty)
	}

	e, err := a.event(s, action.Answered, Letter{Body: taxOffice, Question: relayedDuty, Due: sent.Due})
	e.Kind = action.DutyAsked
	return e, err
}

// FirstStepOf is the first step that a letter covers, -1 for none.
func (p Plan) FirstStepOf(s State, r Referral) int {
	first := p.index(r.Step)
	if !r.IsDispatch() {
		first, _ = p.LetterSteps(s, first)
		return first
	}

	for first > 0 && !doneApart(s, p.Procedure.Route[first-1].ID) {
		first--
	}
	return first
}

// doneApart tells whether this office's own work, a request or a letter has ended with a step.
func doneApart(s State, step string) bool {
	here := func(f Finished) bool { return f.Step == step }
	asked := func(c Child) bool {
		return !c.Void && !c.Consults() && (c.Last == step && !c.Unfinished || c.Done == step)
	}
	written := func(r Referral) bool { return r.Step == step && !r.Void && r.mark() == answered }

	return s.Done == step || slices.ContainsFunc(s.Steps, here) || slices.ContainsFunc(s.Children, asked) ||
		slices.ContainsFunc(s.Referrals, written)
}

// decidedBy tells whether a letter covers a decision.
func (p Plan) decidedBy(s State, r Referral) bool {
	return hasDecision(p.Procedure.Route[p.FirstStepOf(s, r) : p.index(r.Step)+1])
}

// approvedByLetter tells whether the approval in answer to a letter covers step i.
func (p Plan) approvedByLetter(s State, i int) bool {
	return slices.ContainsFunc(s.Referrals, func(r Referral) bool {
		return !r.Void && r.Answer.Outcome == Approved && p.FirstStepOf(s, r) <= i && i <= p.index(r.Step)
	})
}

// followDispatch has the desk ask the applicant for what a dispatch came back for, until the next one goes.
func followDispatch(s State, r Referral) State {
	if !r.IsDispatch() {
		return s
	}

	s.Wished = nil
	if o := r.Answer.Opinion; o.Verdict == Lacks {
		s.Wished = []Want{{Title: "Giấy tờ do cơ quan giải quyết yêu cầu", Reason: o.Text}}
	}
	return s
}
