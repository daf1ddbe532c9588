package province_test

import (
	"testing"
	"time"

	"motcua/cmd/bench/census"
	"motcua/node/act"
	"motcua/node/dossier"
)

// TestMainJob is the main job across three offices. What is left of it also shows that the checks are not blind.
func TestMainJob(t *testing.T) {
	inProvince(t, func(w *world) {
		a := w.apply(funeral, locTho, dienAn)
		w.process(a, dienAn, act.Accepted, act.StepDone, act.Requested)
		w.process(a, dienKhanh, act.Received, act.Decided, act.Reported)
		w.process(a, dienAn, act.Returned)
		w.awaitStatus(a, centre, dossier.StatusReturned, true)
		w.checkResult(a, centre)

		c := w.lawsHold()
		see(w.t, c, faults)
		w.seesWrongDates(c)
	})
}

// lawsHold waits for the province to come to rest and asserts every law.
func (w *world) lawsHold() *census.Census {
	w.t.Helper()
	w.fatal(w.rest(time.Hour))
	c := w.census()
	for law, check := range census.Checks() {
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
		w.process(a, dienAn, act.Accepted)
		w.awaitOutbox(dienAn, 0)

		w.cut(string(dienAn))
		w.process(a, dienAn, act.StepDone, act.Requested)

		bundle := w.writeBundle(dienAn, dienKhanh)
		w.readBundle(bundle, dienKhanh, 1)
		w.readBundle(bundle, dienKhanh, 0)
		w.process(a, dienKhanh, act.Received, act.Decided, act.Reported)
		w.awaitOutbox(dienKhanh, 1)

		bundle = w.writeBundle(dienKhanh, dienAn)
		w.readBundle(bundle, dienAn, 1)
		w.awaitOutbox(dienAn, 1) // what the portal is told; the stick had the receipt of the request
		w.readBundle(bundle, dienAn, 0)
		w.process(a, dienAn, act.Returned)

		w.heal(string(dienAn))
		w.awaitOutbox(dienKhanh, 0)
		w.awaitStatus(a, centre, dossier.StatusReturned, true)
		w.checkResult(a, centre)
		w.lawsHold()
	})
}
