package province_test

import (
	"testing"
	"time"

	"motcua/cmd/bench/census"
	"motcua/node/act"
	"motcua/node/dossier"
)

// The acts by short names, as the stories use them.
const (
	accepts  = act.Accepted
	finishes = act.StepDone
	forwards = act.Requested
	receives = act.Received
	decides  = act.Decided
	reports  = act.Reported
	returns  = act.Returned
)

// TestMainJob is the main job across three offices. What is left of it also shows that the checks are not blind.
func TestMainJob(t *testing.T) {
	inProvince(t, func(w *world) {
		w.tell(funeral).
			submits(locTho, dienAn).
			does(dienAn, accepts, finishes, forwards).
			does(dienKhanh, receives, decides, reports).
			does(dienAn, returns).
			sees(centre, dossier.StatusReturned, true).
			downloads(centre).
			end()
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
		w.tell(funeral).
			submits(locTho, dienAn).
			does(dienAn, accepts).
			waiting(dienAn, 0).
			cut(dienAn).
			does(dienAn, finishes, forwards).
			writesStick(dienAn, dienKhanh).
			readsStick(dienKhanh, 1).
			readsStick(dienKhanh, 0).
			does(dienKhanh, receives, decides, reports).
			waiting(dienKhanh, 1).
			writesStick(dienKhanh, dienAn).
			readsStick(dienAn, 1).
			waiting(dienAn, 1). // what the portal is told; the stick had the receipt of the request
			readsStick(dienAn, 0).
			does(dienAn, returns).
			heal(dienAn).
			waiting(dienKhanh, 0).
			sees(centre, dossier.StatusReturned, true).
			downloads(centre).
			end()
		w.lawsHold()
	})
}
