package overview

import (
	"testing"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

func TestWhoServesIsNotNamedAsTheSigner(t *testing.T) {
	route := []directory.Step{{ID: "sign", Kind: directory.StepDecide}, {ID: "return", Kind: directory.StepReturn}}
	plan := dossier.Plan{Procedure: directory.Procedure{Route: route}}
	served := dossier.Event{Kind: action.Served, At: 1, Actor: dossier.Actor{Name: "Lan"}}

	done := doneSteps(plan, []dossier.Signed{{Event: served}}, nil)
	if done["sign"].At != 1 || done["sign"].By != "" || done["return"].By != "Lan" {
		t.Errorf("the steps are %+v", done)
	}
}
