package unpaid

import (
	"testing"

	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/sheet"
)

func TestOnlyAGrantThatWasNotHandedOutWaits(t *testing.T) {
	history := []sheet.Event{
		{Kind: act.Decided, StepID: "birth", Outcome: dossier.Approved},
		{Kind: act.Decided, StepID: "card", Outcome: dossier.Approved},
		{Kind: act.PartReturned, StepID: "card"},
		{Kind: act.Decided, StepID: "again", Outcome: dossier.Rejected},
		{Kind: act.Decided, StepID: "again", Outcome: dossier.Approved},
		{Kind: act.Decided, StepID: "residence", Outcome: dossier.Rejected},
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
