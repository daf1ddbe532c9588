package dossier

import (
	"slices"
	"testing"

	"motcua/node/act"
)

func TestEveryActHasItsRule(t *testing.T) {
	for e := range act.All() {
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
	for e := range act.All() {
		if e.On == 0 || e.Place == act.Admission {
			continue
		}
		for chains, bars := range map[act.Chains][]act.Need{
			act.Submission: {act.Admitted, act.HasCode, act.IsChild},
			act.Root:       {act.IsChild},
			act.Child:      {act.IsRoot, act.MayForward, act.IsConsulted},
		} {
			barred := slices.ContainsFunc(bars, func(n act.Need) bool { return slices.Contains(e.Needs, n) })
			if e.On&chains == 0 && !barred {
				t.Errorf("act %s lacks the need that %s", e.Event, bars[0])
			}
		}
	}
}
