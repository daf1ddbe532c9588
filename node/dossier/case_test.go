package dossier

import (
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/action"
)

func init() {
	moved := Rescheduled{Child: digest.Of([]byte("child")), Due: 1798400000}
	sampleBodies[action.Rescheduled] = moved
	sampleBodies[action.Apologised] = apologised{Due: 1798500000, Reason: "Chờ xác minh", Was: 1798400000}
	sampleBodies[action.ScanAdded] = Scanned{
		File: paper(9), Paper: Particulars{Title: "Biên bản", Owner: "Sáu"}, Source: FromFile, Pages: 1,
	}

	sampleBodies[action.ProcedureChanged] = procedureChanged{Code: "H32.22327-261125-0002"}
	sampleBodies[action.EndedInError] = Stopped{Cause: WrongPerson, Reason: "Quét nhầm thẻ"}
	sampleBodies[action.ReceivedAgain] = receivedAgain{Code: "H32.22327-261125-0002"}

	limit := directory.Limit{Amount: 13, Unit: directory.WorkingDay}
	sampleBodies[action.CaseCorrected] = CaseCorrected{Due: 1798500000, Reason: "Chọn nhầm", Case: Case{
		Answers: []CaseAnswer{{"again", "yes", directory.Text{VI: "Cấp lại?"}, directory.Text{VI: "Có"}}},
		Place:   directory.Text{VI: "Hải đảo"}, Limit: limit, Parts: map[string]directory.Limit{"decide": limit},
		Needs: []string{"report"}, RulesOut: []string{"first"}, Owes: 2, Spared: 1, Undecided: 4,
		Uses: map[string]string{"card": "shown"},
	}, Requests: []Rescheduled{moved}}
}

func TestTheCaseSelectsTheFee(t *testing.T) {
	pl := Plan{Procedure: directory.Procedure{Fees: []directory.Fee{{Amount: 40_000}, {Amount: 20_000}}}}
	for _, c := range []struct {
		selected *Case
		said     bool
		total    uint64
	}{
		{nil, false, 0},
		{&Case{Owes: 1, Spared: 2}, true, 40_000},
		{&Case{Owes: 2, Spared: 1}, true, 20_000},
		{&Case{Spared: 3}, true, 0},
		{&Case{Spared: 1, Undecided: 2}, false, 0},
	} {
		if b := pl.Bill(State{Case: c.selected}); b.Said != c.said || b.Total() != c.total {
			t.Errorf("%+v: bill = %v, %d, want %v, %d", c.selected, b.Said, b.Total(), c.said, c.total)
		}
	}
}
