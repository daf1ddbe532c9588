package dossier

import (
	"testing"

	"motcua/crypto/digest"
	"motcua/node/dossier/action"
)

func TestAPausedRootRecordsTheApologyOfTheOfficeInCharge(t *testing.T) {
	id := digest.Of([]byte("chain"))
	root := State{Chain: id, Head: id, Length: 3, Due: 100, Pause: Pause{Ask: id, At: 5000}}
	child := State{Chain: ChildID(id, 0), Head: id, Length: 1, IsChild: true, Due: 200}
	by := Act{Office: "H32.01", At: 9000}
	apology, err := by.event(child, action.Apologised, apologised{Due: 200, Was: 100, Reason: "Chờ xác minh"})
	if err != nil {
		t.Fatal(err)
	}

	e, noted, err := NoteInCharge(root, child, Plan{}, by, Signed{Event: apology})
	if !noted {
		t.Fatalf("not recorded: %v", err)
	}
	body, _ := BodyOf[Extended](e)
	next, err := foldExtended(root, Signed{Event: e}, body)
	if err != nil {
		t.Fatal(err)
	}
	if want := (PutOff{At: root.Pause.At, Due: 100}); next.PutOff != want {
		t.Errorf("put off = %v, want %v", next.PutOff, want)
	}

	body.From = Asker{}
	if _, err := foldExtended(root, Signed{Event: e}, body); err == nil {
		t.Error("the counter's own apology was taken during the pause")
	}
}

func TestTheOfficeInChargePutsOffItsOwnDateOnce(t *testing.T) {
	for name, c := range map[string]struct {
		state State
		valid bool
	}{
		"once":             {State{IsChild: true, Due: 100}, true},
		"twice":            {State{IsChild: true, Due: 100, Extended: true}, false},
		"to the same date": {State{IsChild: true, Due: 200}, false},
		"on the root":      {State{Due: 100}, false},
	} {
		if _, err := foldApologised(c.state, Signed{}, apologised{Due: 200}); (err == nil) != c.valid {
			t.Errorf("%s: error = %v, want valid = %v", name, err, c.valid)
		}
	}
}
