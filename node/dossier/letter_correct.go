package dossier

import (
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/dossier/action"
)

// An answer that was recorded wrongly is corrected in one commit, by events that every release reads. Its result is
// recalled, its steps are reopened, and a correction stands for the letter and takes the right answer.

// correctionLead begins the question of such a correction, before the reason. It is stored, so it never changes.
const correctionLead = "Sửa trả lời ghi nhầm, không gửi lại văn bản. Lý do: "

// CorrectsAnswer tells by its question whether a letter is the correction of the same body's answer before it.
func CorrectsAnswer(question string) bool { return strings.HasPrefix(question, correctionLead) }

// CorrectableAnswers are the letters whose answers an actor can correct: the last to each body, unless the dossier has
// gone on from it. It takes the role that reopens a dossier.
func CorrectableAnswers(s State, pl Plan, a Act) (out []Referral) {
	t := attempt{s, pl, a}
	needs := []action.Need{action.ClockRuns, action.NotAway, action.NotStopping, action.SameProcedure}
	entry := action.Entry{Place: action.InProgress, Roles: action.Of(action.Reopened).Roles, Needs: needs}
	if t.permit(entry) != nil || len(s.Issues) >= maxIssues || s.Length > maxUndoLength {
		return nil
	}
	for i, r := range s.Referrals {
		askedAgain := slices.ContainsFunc(s.Referrals[i+1:], func(later Referral) bool { return later.Body == r.Body })
		if !askedAgain && t.canCorrect(r) {
			out = append(out, r)
		}
	}
	return out
}

func (t *attempt) canCorrect(r Referral) bool {
	step := t.plan.index(r.Step)
	switch {
	case r.AnsweredAt == 0, r.Void, r.Duty:
		return false
	case r.Step == "":
		return worthAsking(t)
	case r.Answer.Step == "":
		return worthAsking(t) && t.plan.marks(t.State, false)[step] == undone
	}
	_, handedOver := t.PartsReturned[r.Step]
	return !t.IsChild && !handedOver && !t.waits() && t.plan.passed(t.State) == step
}

// AnswerCorrection takes back the answer to one of the [CorrectableAnswers].
type AnswerCorrection struct {
	Referral digest.Digest
	Reason   string
	Kids     map[digest.Digest][]Signed // as for [Reopen]
}

// TakeBackAnswer makes the events that precede the right answer. Add appends one, and returns the state after it. The
// last letter of the chain then waits for that answer.
func TakeBackAnswer(s State, pl Plan, a Act, in AnswerCorrection, add func(Event) (State, error)) error {
	all := CorrectableAnswers(s, pl, a)
	i := slices.IndexFunc(all, func(r Referral) bool { return r.ID == in.Referral })
	switch {
	case i < 0:
		return notLast()
	case strings.TrimSpace(in.Reason) == "":
		return rule(RuleReason)
	}
	write := func(e Event, err error) error {
		if err == nil {
			s, err = add(e)
		}
		return err
	}
	r := all[i]
	if r.Answer.Step != "" {
		for _, is := range ResultsOfAnswer(s, r) {
			if err := write(a.event(s, action.Recalled, Recalled{is.Ref, in.Reason})); err != nil {
				return err
			}
		}
		first := pl.FirstStepOf(s, r)
		again := Reopened{Reason: in.Reason, Due: s.Due, From: pl.Procedure.Route[first].ID}
		if err := write(reopen(s, pl, a, again, in.Kids, s.Issues)); err != nil {
			return err
		}
	}
	correction := Letter{Body: r.Body, Step: r.Step, Question: correctionLead + in.Reason, Due: r.Due}
	if r.IsDispatch() {
		correction.Question += dispatchAgain
	}
	return write(a.event(s, action.Referred, correction))
}

// ResultsOfAnswer are the results that hold of the step that an answer has approved.
func ResultsOfAnswer(s State, r Referral) (out []Issue) {
	if r.Void || r.Answer.Outcome != Approved {
		return nil
	}
	for _, is := range s.Issues {
		if is.Step == r.Step && is.Amended.IsZero() {
			out = append(out, is)
		}
	}
	return out
}
