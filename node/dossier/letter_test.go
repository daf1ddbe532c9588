package dossier

import (
	"testing"

	"motcua/directory"
	"motcua/node/dossier/action"
)

func TestOnlyTheLastApprovalByLetterNeedsItsFile(t *testing.T) {
	s := story(t).run("xa accept\nxa step")
	s.plan.WithoutNode = map[string]string{huyen: "UBND huyện", tinh: "UBND tỉnh"}
	approve := func(office string) (Event, error) {
		q := Question{To: s.plan.WithoutNode[office], Text: "Đề nghị duyệt", Due: s.root.Due}
		s.do(Refer(action.Referred, s.root, s.plan, s.by(xa), q))

		in := Answered{Referral: s.root.Head, Opinion: Opinion{Verdict: Agrees, Number: "12/UBND"}}
		return Answer(s.root, s.plan, s.by(xa), in)
	}

	s.do(approve(huyen))
	if _, err := approve(tinh); refusal(err) != RuleResult {
		t.Errorf("error = %v, want the rule %s", err, RuleResult)
	}
}

func TestADispatchCoversNoStepThatIsDone(t *testing.T) {
	dispatch := Referral{Step: "issue", Question: dispatchLead}
	for done, want := range map[string]int{"": 0, "check": 1, "approve": 3} {
		if got := planFor(t).FirstStepOf(State{Done: done}, dispatch); got != want {
			t.Errorf("after %q: first step = %d, want %d", done, got, want)
		}
	}
}

func TestALetterCoversTheCheckOfABranchButNotTheOfficesOwn(t *testing.T) {
	p := directory.Procedure{Route: []directory.Step{
		{ID: "check", Kind: directory.StepCheck},
		{ID: "decide", Kind: directory.StepDecide},
		{ID: "hand", Kind: directory.StepReturn},
	}}
	branch := &Case{Offices: map[string]directory.OfficeCode{"check": huyen, "decide": huyen}}
	atBranch := Plan{Procedure: p, Places: []string{huyen, huyen, xa}, Case: branch}
	own := Plan{Procedure: p, Places: []string{xa, xa, xa}}

	for name, c := range map[string]struct {
		plan   Plan
		office string
		want   bool
	}{
		"a branch's":              {atBranch, xa, true},
		"its own":                 {own, xa, false},
		"its own, after a merger": {own, moi, false},
	} {
		s := State{Office: c.office, Referrals: []Referral{{Step: "decide"}}}
		if got := c.plan.Away(s, 0); got != c.want {
			t.Errorf("%s: covered = %v, want %v", name, got, c.want)
		}
	}
}
