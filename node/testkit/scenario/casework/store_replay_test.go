package casework_test

import (
	"cmp"
	"errors"
	"reflect"
	"testing"

	"motcua/node/account"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	ot "motcua/node/testkit/officetest"
)

// freshState replays a dossier from its records, past the store's memory.
func (w *copyWorld) freshState() (s dossier.State) {
	ot.Must(w.T, w.office.Store.View(func(t *store.Tx) error {
		s = ot.MustOf(dossier.Replay(ot.MustOf(dossier.ReadChain(ot.MustOf(t.Chain(w.chain))))))
		return nil
	}))
	return s
}

func TestAChainIsReplayedOnceForEachChange(t *testing.T) {
	w := newCopyWorld(t)
	w.state()
	before := store.Replays(w.office.Store)

	w.ask(ot.NoForm)
	for range 3 {
		if got, want := w.state(), w.freshState(); !reflect.DeepEqual(got, want) {
			t.Fatalf("state = %+v, want %+v", got, want)
		}
	}
	if got := store.Replays(w.office.Store) - before; got != 1 {
		t.Errorf("replays = %d, want 1", got)
	}
}

func TestAReplayedStateIsTheReadersOwn(t *testing.T) {
	w := newCopyWorld(t)
	changed := w.state()
	changed.Submission.Attachments[0].Name = "another"
	clear(changed.Submission.Answers)

	if got, want := w.state(), w.freshState(); !reflect.DeepEqual(got, want) {
		t.Errorf("state = %+v, want %+v", got, want)
	}
}

func TestAnEventThatWasNotCommittedIsNotReplayed(t *testing.T) {
	w := newCopyWorld(t)
	held := ot.MustOf(w.office.Ledger.Load("test", w.chain))
	by := w.office.Rights.ActOn(w.Officer(ot.Commune), account.WorksFor(action.StepDone, held.Plan, held.State)...)
	finishStep := func(tx *store.Tx, note string) error {
		event := ot.MustOf(dossier.Record(action.StepDone, held.State, held.Plan, by, note))
		signed := ot.MustOf(dossier.Sign(w.office.Key(), event))
		return tx.Append(w.chain, held.State.Head, []dossier.Signed{signed})
	}

	undone := errors.New("undone")
	err := w.office.Store.Update(t.Context(), func(tx *store.Tx) error {
		errAppend := finishStep(tx, "undone")
		_, _, errReplay := store.Replay(tx, w.chain)
		return cmp.Or(errAppend, errReplay, undone)
	})
	if !errors.Is(err, undone) {
		t.Fatal(err)
	}

	// Another event takes the same place. A read before that would replace what the store remembers.
	ot.Must(t, w.office.Store.Update(t.Context(), func(tx *store.Tx) error { return finishStep(tx, "committed") }))
	if got, want := w.state(), w.freshState(); !reflect.DeepEqual(got, want) {
		t.Errorf("state = %+v, want %+v", got, want)
	}
}
