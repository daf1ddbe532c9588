package unpaid

import (
	"testing"

	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
)

func TestOnlyAGrantThatWasNotHandedOutWaits(t *testing.T) {
	history := []overview.Event{
		{Kind: action.Decided, StepID: "birth", Outcome: dossier.Approved},
		{Kind: action.Decided, StepID: "card", Outcome: dossier.Approved},
		{Kind: action.PartReturned, StepID: "card"},
		{Kind: action.Decided, StepID: "again", Outcome: dossier.Rejected},
		{Kind: action.Decided, StepID: "again", Outcome: dossier.Approved},
		{Kind: action.Decided, StepID: "residence", Outcome: dossier.Rejected},
	}
	for step, want := range map[string]bool{"birth": true, "card": false, "again": true, "residence": false} {
		if got := (Fee{Owed: 1}).Withholds(history, step); got != want {
			t.Errorf("%s waits = %t, want %t", step, got, want)
		}
		if (Fee{}).Withholds(history, step) {
			t.Errorf("%s waits without a fee", step)
		}
	}
}
