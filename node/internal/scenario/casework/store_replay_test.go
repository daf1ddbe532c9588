package casework_test

import (
	"errors"
	"reflect"
	"testing"

	"motcua/node/act"
	"motcua/node/dossier"
	ot "motcua/node/office/officetest"
	"motcua/node/people"
	"motcua/node/store"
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
	by := w.office.Rights.ActOn(w.Officer(ot.Commune), people.WorksFor(act.StepDone, held.Plan, held.State)...)
	event := ot.MustOf(dossier.Record(act.StepDone, held.State, held.Plan, by, ""))
	signed, _, err := w.office.Ledger.Sign(held.State, event)
	ot.Must(t, err)

	undone := errors.New("undone")
	err = w.office.Store.Update(t.Context(), func(tx *store.Tx) error {
		errAppend := tx.Append(w.chain, held.State.Head, []dossier.Signed{signed})
		_, _, errReplay := store.Replay(tx, w.chain)
		if err := errors.Join(errAppend, errReplay); err != nil {
			return err
		}
		return undone
	})
	if !errors.Is(err, undone) {
		t.Fatal(err)
	}

	w.ask(ot.NoForm) // another event in the same place
	if got, want := w.state(), w.freshState(); !reflect.DeepEqual(got, want) {
		t.Errorf("state = %+v, want %+v", got, want)
	}
}
