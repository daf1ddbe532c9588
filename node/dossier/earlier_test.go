package dossier

import (
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/golden"
)

func sampleEarlier() *Earlier {
	return &Earlier{
		System: "s", Code: "118/2026", By: "b", Accepted: 1, Done: "decide", DoneAt: 2, Outcome: Approved, Note: "n",
		History: []EarlierAct{{At: 1, By: "o", What: "w"}},
	}
}

func TestEarlierKeepsItsBytesAndAlias(t *testing.T) {
	alias, _ := EarlierAlias(" 118/2026.")
	b, err := cbor.Marshal([]any{Submission{Code: alias, Earlier: sampleEarlier()}, Asked{Since: 2}})
	if err != nil {
		t.Fatal(err)
	}
	golden.Check(t, "earlier", b)
}

func TestEarlierComesFromNoOtherOffice(t *testing.T) {
	for in, valid := range map[*Intake]bool{{}: true, nil: false, {InCharge: "H32.02"}: false} {
		if err := (Submission{At: 3, Intake: in, Earlier: sampleEarlier()}).validEarlier(); (err == nil) != valid {
			t.Errorf("%+v: %v", in, err)
		}
	}
}

func TestAMoveDoesNotBeginTheStepAgain(t *testing.T) {
	was := sampleEarlier()
	if got := AtStepSince(was.resume(State{Begun: 9, Submission: Submission{Earlier: was}})); got != was.DoneAt {
		t.Errorf("at the step since %d, want %d", got, was.DoneAt)
	}
}

func TestOnlyTheFirstRequestOfAMigratedDossierIsDatedBack(t *testing.T) {
	migrated := Submission{Earlier: sampleEarlier()}
	asked := migrated.Earlier.DoneAt

	for name, c := range map[string]struct {
		state State
		since int64
		valid bool
	}{
		"the first request": {State{Submission: migrated}, asked, true},
		"to another moment": {State{Submission: migrated}, asked - 1, false},
		"a second request":  {State{Submission: migrated, Asks: 1}, asked, false},
		"not migrated":      {State{}, asked, false},
	} {
		if _, err := foldAsked(c.state, Signed{}, Asked{Since: c.since}); (err == nil) != c.valid {
			t.Errorf("%s: error = %v, want valid = %v", name, err, c.valid)
		}
	}
}
