//go:build e2e

package simulator_test

import (
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/replication/relay"
)

// kept is what a machine keeps for offices that are away.
func (w *world) kept(name string) (l relay.List, err error) {
	b, err := w.ask(name, "GET", "/relay", nil)
	if err == nil {
		err = json.Unmarshal(b, &l)
	}
	return l, err
}

// awaitRelayed waits until the directory's servers keep so many transfers.
func (w *world) awaitRelayed(want int) {
	w.t.Helper()
	w.fatal(eventually(patientFor, "the relays", func() error {
		have := 0
		for _, name := range servers {
			l, err := w.kept(name)
			if err != nil {
				return err
			}
			have += l.Parcels
		}

		if have != want {
			return fmt.Errorf("transfers = %d, want %d", have, want)
		}
		return nil
	}))
}

// TestNeverUpTogether: commune and district are never on at the same time, and the dossier goes there and back all the
// same.
func TestNeverUpTogether(t *testing.T) {
	inProvince(t, func(w *world) {
		time.Sleep(10 * time.Second)
		a := w.apply(funeral, dienAn, dienAn)
		w.process(a, dienAn, action.Accepted, action.StepDone)

		w.off(w.machines[string(dienKhanh)])
		w.process(a, dienAn, action.Requested)
		w.awaitRelayed(1)

		w.off(w.machines[string(dienAn)])
		w.start(w.machines[string(dienKhanh)])
		w.process(a, dienKhanh, action.Received, action.Decided, action.Reported)
		w.awaitRelayed(1)

		w.off(w.machines[string(dienKhanh)])
		w.start(w.machines[string(dienAn)])
		w.awaitOutbox(dienAn, 0)
		w.process(a, dienAn, action.Returned)
		w.start(w.machines[string(dienKhanh)])
		w.awaitStatus(a, centre, dossier.StatusReturned, true)
		w.checkResult(a, centre)
		w.lawsHold()
	})
}
