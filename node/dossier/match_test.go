package dossier

import (
	"errors"
	"testing"
)

func TestAChildMustBeTheOneThatWasAskedFor(t *testing.T) {
	s := story(t).run("xa accept\nxa step\nxa forward\nhuyen receive\nhuyen step\nhuyen approve\nhuyen report")
	for what, c := range map[string]struct {
		change func(*State)
		want   RuleCode
	}{
		"nothing":   {func(*State) {}, ""},
		"procedure": {func(c *State) { c.Procedure = "9.999999" }, RuleProcedure},
		"version":   {func(c *State) { c.ProcVersion++ }, RuleProcedure},
		"request":   {func(c *State) { c.Request[0]++ }, RuleNoRequest},
		"root":      {func(c *State) { c.Root[0]++ }, RuleNoRequest},
		"office":    {func(c *State) { c.Origin = xa }, RuleAddressee},
	} {
		child := s.kids[s.root.Children[0].ID]
		c.change(&child)
		if got := noted(s.root, child, s.plan); got != c.want {
			t.Errorf("with %s changed: %q, want %q", what, got, c.want)
		}
	}
}

func TestASubmissionIsAcceptedUnderItsOwnVersion(t *testing.T) {
	s := story(t)
	s.plan.Procedure.Version++
	_, _, err := s.begin(Act{Office: xa}, Child{}, "accept")
	if r, ok := errors.AsType[*Rule](err); !ok || r.Code != RuleProcedure {
		t.Errorf("under the next version: %v", err)
	}
}
