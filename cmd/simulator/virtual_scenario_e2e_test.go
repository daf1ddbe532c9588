//go:build e2e

package simulator_test

import (
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// TestCutBetween: the commune loses every peer between accept and forward. Both sides work on, the request waits in
// the outbox, and arrives once when the line is back.
func TestCutBetween(t *testing.T) {
	inProvince(t, func(w *world) {
		first := w.apply(funeral, locTho, dienAn)
		w.process(first, dienAn, action.Accepted)
		time.Sleep(time.Minute)

		w.cut(string(dienAn))
		w.process(first, dienAn, action.StepDone, action.Requested)
		w.awaitOutbox(dienAn, 1)
		time.Sleep(time.Minute)
		w.checkNotListed(first, dienKhanh)
		w.awaitStatus(first, centre, dossier.StatusAccepted, false)

		elsewhere := w.apply(funeral, suoiHiep, suoiHiep)
		w.process(elsewhere, suoiHiep, action.Accepted, action.StepDone, action.Requested)
		w.process(elsewhere, dienKhanh, action.Received, action.Decided, action.Reported)
		w.process(elsewhere, suoiHiep, action.Returned)

		second := w.apply(funeral, dienAn, dienAn)
		w.process(second, dienAn, action.Accepted, action.StepDone, action.Requested)
		w.awaitOutbox(dienAn, 2)
		w.heal(string(dienAn))
		w.process(second, dienKhanh, action.Received, action.Decided, action.Reported)

		w.awaitOutbox(dienAn, 0)
		w.process(first, dienKhanh, action.Received, action.Decided, action.Reported)
		w.process(first, dienAn, action.Returned)
		w.awaitStatus(first, centre, dossier.StatusReturned, true)
		w.checkResult(first, centre)

		w.finish()
		w.lawsHold()
	})
}

// checkNotListed checks that an application is in none of an office's lists.
func (w *world) checkNotListed(a *application, at directory.OfficeCode) {
	w.t.Helper()
	if line, err := w.lineOf(a, at); err == nil {
		w.t.Fatalf("%s is listed at %s: %s", a.alias, at, line.Status)
	}
}

// finish has everybody work until nothing is left to do.
func (w *world) finish() {
	w.t.Helper()
	w.fatal(eventually(time.Hour, "work is finished", func() error {
		for _, code := range w.running() {
			if _, err := w.work(w.t.Context(), code); err != nil {
				return err
			}
		}
		return w.rest(0)
	}))
}
