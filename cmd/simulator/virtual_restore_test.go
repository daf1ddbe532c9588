//go:build e2e

package simulator_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"motcua/crypto/escrow"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	node "motcua/node/server"
	"motcua/node/store"
)

// streamed waits until everything that an office has is with its guardian.
func (w *world) streamed(code directory.OfficeCode) {
	w.t.Helper()
	begin := time.Now()
	w.fatal(eventually(4*time.Hour, "the backup of "+string(code), func() error {
		s, err := w.machines[string(code)].node.Status()
		if err == nil && (s.Backup.Until.Before(begin.Truncate(time.Second)) || s.Backup.Files.Before(begin)) {
			err = fmt.Errorf("%+v", s.Backup)
		}
		return err
	}))
}

// touch has an office write something, so that there is a segment with everything before it.
func (w *world) touch(code directory.OfficeCode) {
	w.fatal(w.node(code).Store.Update(w.t.Context(), func(t *store.Tx) error {
		return t.Set("touched", []byte(time.Now().String()))
	}))
}

// restore brings an office back on its new machine, by the steps of province IT and of the officials.
func (w *world) restore(code directory.OfficeCode, shares []escrow.Share) node.Restored {
	w.t.Helper()
	return w.restoreTo(time.Time{}, code, shares)
}

func (w *world) restoreTo(at time.Time, code directory.OfficeCode, shares []escrow.Share) node.Restored {
	w.t.Helper()
	out := w.openBackup(at, code, shares)
	w.start(w.machines[string(code)])
	return out
}

// openBackup fills the folder of an office's new machine from its guardian, and leaves the machine off.
func (w *world) openBackup(at time.Time, code directory.OfficeCode, shares []escrow.Share) node.Restored {
	w.t.Helper()
	m := w.machines[string(code)]
	r := w.replacement(code)
	r.At = at
	f, err := r.Fetch(w.t.Context())
	w.fatal(err)
	if _, err := w.open(m, w.net.Listen(m.addr)); !errors.Is(err, node.ErrRestoring) {
		w.t.Errorf("opened while it is being restored: %v", err)
	}
	return w.finishRestore(m.dir, f.Request, shares)
}

// TestBurntDown: a commune's machine burns with a dossier on its desk, one at the district and one whose request is
// still in the outbox. Brought back from its guardian on a new machine with new keys, it goes on with all three; what
// others had packed for the old keys arrives, what arrives twice has one effect, and no code is given twice.
func TestBurntDown(t *testing.T) {
	inProvince(t, func(w *world) {
		atDesk := w.apply(funeral, locTho, dienAn)
		w.process(atDesk, dienAn, action.Accepted)

		away := w.apply(funeral, dienAn, dienAn)
		w.process(away, dienAn, action.Accepted, action.StepDone, action.Requested)
		w.process(away, dienKhanh, action.Received)

		w.off(w.machines[string(dienKhanh)]) // the office above: a server of the directory becomes the guardian
		shares := w.ceremony()

		waits := w.apply(funeral, dienAn, dienAn)
		w.process(waits, dienAn, action.Accepted, action.StepDone, action.Requested)
		w.awaitOutbox(dienAn, 1)

		w.touch(dienAn)
		w.streamed(dienAn)
		before := w.rowCodes(dienAn)
		w.burn(dienAn)
		w.start(w.machines[string(dienKhanh)])
		w.process(away, dienKhanh, action.Decided, action.Reported)
		time.Sleep(5 * time.Minute) // its report is packed for keys that are no more, and a relay has it

		out := w.restore(dienAn, shares)
		if out.Missing != 0 || time.Since(out.Until) > 2*time.Hour {
			t.Errorf("restored %+v", out)
		}
		if after := w.rowCodes(dienAn); after != before {
			t.Errorf("dossiers before %s, after %s", before, after)
		}
		w.process(atDesk, dienAn, action.StepDone, action.Requested)
		w.process(atDesk, dienKhanh, action.Received, action.Decided, action.Reported)
		w.process(atDesk, dienAn, action.Returned)
		w.awaitStatus(atDesk, centre, dossier.StatusReturned, true)
		w.checkResult(atDesk, centre)

		w.process(away, dienAn, action.Returned)
		w.awaitStatus(away, centre, dossier.StatusReturned, true)
		w.process(waits, dienKhanh, action.Received, action.Decided, action.Reported)
		w.process(waits, dienAn, action.Returned)
		w.awaitStatus(waits, centre, dossier.StatusReturned, true)

		fresh := w.apply(funeral, dienAn, dienAn)
		w.process(fresh, dienAn, action.Accepted)
		if strings.Contains(before, fresh.code) {
			t.Errorf("the code %s was given twice", fresh.code)
		}
		w.process(fresh, dienAn, action.StepDone, action.Requested)
		w.process(fresh, dienKhanh, action.Received, action.Decided, action.Reported)
		w.process(fresh, dienAn, action.Returned)

		w.touch(dienAn)
		w.streamed(dienAn)
		w.lawsHold()
	})
}

// rowCodes are the codes in an office's lists.
func (w *world) rowCodes(code directory.OfficeCode) string {
	lines, err := w.toDo(w.t.Context(), code)
	w.fatal(err)
	var out []string
	for _, l := range lines {
		out = append(out, l.Code)
	}
	return strings.Join(out, " ")
}
