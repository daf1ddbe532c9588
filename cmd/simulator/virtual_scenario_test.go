package simulator_test

import (
	"testing"
	"time"

	"motcua/cmd/internal/demo/invariants"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// TestMainJob is the main job across three offices. What is left of it also shows that the checks are not blind.
func TestMainJob(t *testing.T) {
	inProvince(t, func(w *world) {
		a := w.apply(funeral, locTho, dienAn)
		w.process(a, dienAn, action.Accepted, action.StepDone, action.Requested)
		w.process(a, dienKhanh, action.Received, action.Decided, action.Reported)
		w.process(a, dienAn, action.Returned)
		w.awaitStatus(a, centre, dossier.StatusReturned, true)
		w.checkResult(a, centre)

		c := w.lawsHold()
		see(w.t, c, faults)
		w.seesWrongDates(c)
	})
}

// lawsHold waits for the province to come to rest and asserts every law.
func (w *world) lawsHold() *invariants.Census {
	w.t.Helper()
	w.fatal(w.rest(time.Hour))
	c := w.census()
	for law, check := range invariants.Checks() {
		if err := check(c); err != nil {
			w.t.Errorf("%s: %v", law, err)
		}
	}
	w.nothingIsDamaged()
	return c
}

// TestStick: with the commune cut off, a stick carries the request there and the report back; what it brought arrives
// once, also when the same stick is read twice and when the line brings it again.
func TestStick(t *testing.T) {
	inProvince(t, func(w *world) {
		a := w.apply(funeral, locTho, dienAn)
		w.process(a, dienAn, action.Accepted)
		w.awaitOutbox(dienAn, 0)

		w.cut(string(dienAn))
		w.process(a, dienAn, action.StepDone, action.Requested)

		bundle := w.writeBundle(dienAn, dienKhanh)
		w.readBundle(bundle, dienKhanh, 1)
		w.readBundle(bundle, dienKhanh, 0)
		w.process(a, dienKhanh, action.Received, action.Decided, action.Reported)
		w.awaitOutbox(dienKhanh, 1)

		bundle = w.writeBundle(dienKhanh, dienAn)
		w.readBundle(bundle, dienAn, 1)
		w.awaitOutbox(dienAn, 1) // what the portal is told; the stick had the receipt of the request
		w.readBundle(bundle, dienAn, 0)
		w.process(a, dienAn, action.Returned)

		w.heal(string(dienAn))
		w.awaitOutbox(dienKhanh, 0)
		w.awaitStatus(a, centre, dossier.StatusReturned, true)
		w.checkResult(a, centre)
		w.lawsHold()
	})
}
