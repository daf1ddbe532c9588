package dossier

import (
	"testing"

	"motcua/directory"
)

func TestAnOfficeGainsNoTimeByStoppingAndReopening(t *testing.T) {
	withdrawn := story(t).run("xa accept\nxa withdraw")
	stopped := story(t).run("xa accept")
	stopped.do(Discontinue(stopped.root, stopped.plan, stopped.by(xa), Duplicate, "Trùng"))

	for s, want := range map[*scenario]int{withdrawn: 1, stopped: 0} {
		cause := s.root.Cause
		s.run("xa late")
		s.do(Reopen(s.root, s.plan, s.by(xa), Reopened{Reason: "Nhầm", Due: s.root.Due}, nil, nil))

		if got := len(Uncounted(s.root)); got != want {
			t.Errorf("cause %d: pauses = %d, want %d", cause, got, want)
		}
	}
}

func TestAReopeningDoesNotSkipTheStepThatRejected(t *testing.T) {
	s := story(t)
	s.plan.Procedure.Route[0].Kind = directory.StepDecide
	s.run("xa accept\nxa reject")

	// The district has answered for a later step.
	s.root.Children = []Child{{To: huyen, First: "appraise", Last: "appraise", Parallel: true, Noted: true}}

	for from, want := range map[string]RuleCode{"check": "", "appraise": RuleReopenStep} {
		_, err := Reopen(s.root, s.plan, s.by(xa), Reopened{Reason: "Nhầm", Due: s.root.Due, From: from}, nil, nil)
		if got := refusal(err); got != want {
			t.Errorf("from %s: rule = %q, want %q", from, got, want)
		}
	}
}
