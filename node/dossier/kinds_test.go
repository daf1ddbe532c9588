package dossier

import (
	"slices"
	"testing"

	"motcua/node/dossier/action"
)

func TestEveryActHasItsRule(t *testing.T) {
	for e := range action.All() {
		if _, ok := bodies[e.Kind]; !ok {
			t.Errorf("act %s lacks a body and its fold: add them to bodies", e.Event)
		}
		for _, n := range slices.Concat(e.Needs, e.Lastly) {
			if checks[n] == nil {
				t.Errorf("act %s lacks the check that %s: add it to checks", e.Event, n)
			}
		}
	}
	for k, b := range bodies {
		if !k.Known() {
			t.Errorf("%T lacks an entry in the table of acts", b.zero)
		}
	}
}

// TestEveryActIsRefusedWhereItIsNotOffered: a form can be sent without its button, so On alone forbids nothing.
func TestEveryActIsRefusedWhereItIsNotOffered(t *testing.T) {
	for e := range action.All() {
		if e.On == 0 || e.Place == action.Admission {
			continue
		}
		for chains, bars := range map[action.Chains][]action.Need{
			action.Submission: {action.Admitted, action.HasCode, action.IsChild},
			action.Root:       {action.IsChild},
			action.Child:      {action.IsRoot, action.MayForward, action.IsConsulted},
		} {
			barred := slices.ContainsFunc(bars, func(n action.Need) bool { return slices.Contains(e.Needs, n) })
			if e.On&chains == 0 && !barred {
				t.Errorf("act %s lacks the need that %s", e.Event, bars[0])
			}
		}
	}
}
