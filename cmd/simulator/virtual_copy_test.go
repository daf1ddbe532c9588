//go:build e2e

package simulator_test

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/ledger"
	"motcua/replication/replicationtest"
)

// clone copies a machine's folder to another machine, which is off.
func (w *world) clone(m *machine, addr string) *machine {
	c := &machine{name: m.name, addr: addr, dir: filepath.Join(w.t.TempDir(), "node")}
	synctest.Wait()
	w.fatal(replicationtest.Freeze(m.dir, c.dir))
	w.machines[addr] = c
	return c
}

// stopsFor checks that a machine ends by itself and names the one that goes on.
func (w *world) stopsFor(second, first *machine, within time.Duration) {
	w.t.Helper()
	select {
	case err := <-second.done:
		second.stop()
		second.stop = nil
		if !errors.Is(err, directory.ErrFinal) || !strings.Contains(err.Error(), first.addr) {
			w.t.Errorf("the second machine ends with: %v", err)
		}
	case <-time.After(within):
		w.t.Fatalf("the second machine still runs after %v", within)
	}
	w.keepsRunning(first)
}

func (w *world) keepsRunning(m *machine) {
	w.t.Helper()
	if time.Sleep(10 * time.Second); len(m.done) > 0 {
		w.t.Fatalf("the machine at %s has stopped", m.addr)
	}
}

func TestTwoMachinesWithOneFolder(t *testing.T) {
	inProvince(t, func(w *world) {
		first := w.machines[string(dienAn)]
		w.keepsRunning(first)
		second := w.clone(first, "10.0.2.1:7400")
		w.start(second)
		w.stopsFor(second, first, 10*time.Second)

		w.powerCut(first.name)
		w.start(first)
		w.keepsRunning(first)
		w.powerCut(first.name)
		first.addr = "10.0.2.2:7400"
		w.start(first)
		w.keepsRunning(first)
		if lost := w.lostAt(dienAn); len(lost) > 0 {
			t.Errorf("after a crash and a move, said to be lost: %q", lost)
		}

		// With its line cut, nobody can tell that the first still runs. People work at the second meanwhile, so the first
		// becomes an old copy without a restart, as a running machine does that is put back to a snapshot.
		w.cut(first.name)
		w.start(second)
		w.machines[first.name], w.machines[second.addr] = second, first

		there := w.apply(funeral, dienAn, dienAn)
		w.process(there, dienAn, action.Accepted, action.StepDone, action.Requested)
		w.awaitOutbox(dienAn, 0)

		time.Sleep(5 * time.Second)
		w.machines[first.name], w.machines[second.addr] = first, second
		w.heal(first.name)
		w.stopsFor(second, first, 2*time.Minute)

		here := w.apply(funeral, dienAn, dienAn)
		w.process(here, dienAn, action.Accepted)
		time.Sleep(time.Minute)

		if here.code == there.code {
			t.Errorf("%s was given twice", here.code)
		}
		w.awaitStatus(there, dienAn, dossier.StatusWaiting, true)
	})
}

// lostAt are the codes that an office says it has lost; "" stands for the whole.
func (w *world) lostAt(code directory.OfficeCode) (codes []string) {
	w.fatal(w.node(code).Store.View(func(t *store.Tx) error {
		all, err := t.Damages()
		for _, d := range all {
			if d.Kind == damage.OldCopy && d.Open() {
				codes = append(codes, d.Code)
			}
		}
		return err
	}))
	return codes
}

// TestAnOldCopyNamesWhatItLacks: of two dossiers, one comes back from the district; the other never left the office.
func TestAnOldCopyNamesWhatItLacks(t *testing.T) {
	inProvince(t, func(w *world) {
		m := w.machines[string(dienAn)]
		old := w.clone(m, "10.0.2.1:7400")

		local := w.apply(funeral, dienAn, dienAn)
		w.process(local, dienAn, action.Accepted)

		away := w.apply(funeral, dienAn, dienAn)
		w.process(away, dienAn, action.Accepted, action.StepDone, action.Requested)
		time.Sleep(5 * time.Second)

		w.off(m)
		m.dir = old.dir
		w.start(m)
		time.Sleep(70 * time.Second)
		if lost := w.lostAt(dienAn); !slices.Equal(lost, []string{"", local.code}) {
			t.Errorf("said to be lost: %q, want the whole and %s", lost, local.code)
		}
		c, _ := w.citizen(0, centre)
		_, err := w.node(centre).Portal.MyDossier(w.signedIn(c), c, local.code)
		if _, ok := errors.AsType[*ledger.DossierLost](err); !ok {
			t.Errorf("its page at another portal: %v", err)
		}
	})
}
