package dossier

import (
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
)

// An office without a node takes part like an outside body: it gets a letter, and its answer is recorded. One letter
// covers its consecutive steps up to a decision, and names the last of them. What a letter covers does not depend on
// who has a node, so it stands when that office gets one. A dispatch covers more: see [Dispatch].

// ByLetter is the name of the office that does step i if it has no node, and otherwise "".
func (p Plan) ByLetter(i int) string {
	if i >= len(p.Places) {
		return ""
	}
	return p.WithoutNode[p.Places[i]]
}

// LetterSteps are the first and the last step that share a letter with step i. A child chain writes one for each
// step, because its asker may be of a release that counts only the step that a letter names.
func (p Plan) LetterSteps(s State, i int) (first, last int) {
	first, last = i, i
	if s.IsChild || i < 0 {
		return first, last
	}
	for first > 0 && p.sharesLetterWithNext(first-1) {
		first--
	}
	for p.sharesLetterWithNext(last) {
		last++
	}
	return first, last
}

func (p Plan) sharesLetterWithNext(i int) bool {
	route := p.Procedure.Route
	if i+1 >= len(p.Places) || p.Places[i] != p.Places[i+1] {
		return false
	}
	if p.How(i).Outside != "" || p.How(i+1).Outside != "" || p.How(i+1).Parallel {
		return false
	}
	return route[i].Kind == directory.StepCheck && route[i+1].Kind != directory.StepReturn
}

// markLetters gives a letter's mark to all steps that it covers. One that came back undone hides no later request.
func (p Plan) markLetters(s State, marks map[int]mark) {
	for _, r := range s.Referrals {
		last := p.index(r.Step)
		if r.Void || last < 0 || r.mark() == undone {
			continue
		}

		elsewhere := p.Procedure.Route[last].Elsewhere() || s.Submission.ForAnother() != "" && !s.IsChild
		atBranch := p.Case.OfficeOf(r.Step) != "" && p.Places[last] != s.Office
		if !elsewhere && !atBranch && !r.IsDispatch() {
			continue
		}
		for i := p.FirstStepOf(s, r); i <= last; i++ {
			if marks[i] == undone || i > p.index(s.Done) {
				marks[i] = r.mark()
			}
		}
	}
}

// stepOfLetter is the step a letter names, where the step at hand calls for one. It is "" for a letter to somebody
// else than the office without a node: that asks only for an opinion.
func (p Plan) stepOfLetter(s State, to string) string {
	i, _ := p.Next(s)
	if p.How(i).Outside != "" {
		return p.Procedure.Route[i].ID
	}
	typed, name := normalize.Fold(to), normalize.Fold(p.ByLetter(i))
	if !strings.Contains(typed, name) && !strings.HasPrefix(name, typed+" ") {
		return ""
	}
	_, last := p.LetterSteps(s, i)
	return p.Procedure.Route[last].ID
}

// NeedsScan tells whether an approval in answer to a letter must bring its file, which is the dossier's result.
// That of a dispatch may stay on paper.
func (p Plan) NeedsScan(r Referral) bool {
	if r.IsDispatch() {
		return false
	}

	i := p.index(r.Step)
	return i >= 0 && p.Procedure.Route[i].Kind == directory.StepDecide && p.How(i).Outside == "" && p.finalDecision(i)
}
