//go:build e2e

package province_test

import (
	"testing"
	"time"

	"motcua/node/dossier"
)

// TestCutBetween: the commune loses every peer between accept and forward. Both sides work on, the request waits in
// the outbox, and arrives once when the line is back.
func TestCutBetween(t *testing.T) {
	inProvince(t, func(w *world) {
		s := w.tell(funeral).
			submits(locTho, dienAn).
			does(dienAn, accepts).
			passes(time.Minute).
			cut(dienAn).
			does(dienAn, finishes, forwards).
			waiting(dienAn, 1).
			passes(time.Minute).
			notYet(dienKhanh).
			sees(centre, dossier.StatusAccepted, false)
		w.tell(funeral).
			submits(suoiHiep, suoiHiep).
			does(suoiHiep, accepts, finishes, forwards).
			does(dienKhanh, receives, decides, reports).
			does(suoiHiep, returns).
			end()
		w.tell(funeral).
			submits(dienAn, dienAn).
			does(dienAn, accepts, finishes, forwards).
			waiting(dienAn, 2).
			heal(dienAn).
			does(dienKhanh, receives, decides, reports).
			end()
		s.waiting(dienAn, 0).
			does(dienKhanh, receives, decides, reports).
			does(dienAn, returns).
			sees(centre, dossier.StatusReturned, true).
			downloads(centre).
			end()
		w.finish()
		w.lawsHold()
	})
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
