package approval

import (
	"testing"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

func TestWhoDoesTheHeadsStepOnOwnWorkIsNoticed(t *testing.T) {
	steps := []string{"Trưởng phòng phân công", "Thẩm định", "Lãnh đạo phòng xem xét"}
	for officers, want := range map[string]int{"aaa": 1, "baa": 1, "aab": 0, "bab": 0} {
		var c Case
		for i, name := range steps {
			body, err := cbor.Marshal(dossier.StepDone{Step: name})
			if err != nil {
				t.Fatal(err)
			}
			by := dossier.Actor{Account: directory.AccountID(officers[i : i+1])}
			c.Chain = append(c.Chain, dossier.Signed{Event: dossier.Event{Kind: action.StepDone, Actor: by, Body: body}})
			c.Plan.Procedure.Route = append(c.Plan.Procedure.Route, directory.Step{ID: name, Name: directory.Text{VI: name}})
		}

		if got := c.reviewWarnings(directory.Account{ID: "director"}); len(got) != want {
			t.Errorf("steps done by %s: warnings = %v, want %d", officers, got, want)
		}
	}
}
