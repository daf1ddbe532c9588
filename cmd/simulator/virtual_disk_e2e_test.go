//go:build e2e

package simulator_test

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/replication/replicationtest"
	"motcua/replication/storage/disk"
)

// tellsOf waits until an office's status has a damage with these codes.
func (w *world) tellsOf(office directory.OfficeCode, k damage.Kind, state damage.State, codes ...string) {
	w.t.Helper()
	w.fatal(eventually(5*time.Minute, fmt.Sprint(k, " ", state, codes), func() error {
		r := w.stored(office)
		for _, g := range r.Damage {
			lacks := func(code string) bool { return !slices.Contains(g.Codes, code) }
			if g.Kind == k && g.State == state && !slices.ContainsFunc(codes, lacks) {
				return nil
			}
		}
		return fmt.Errorf("%+v", r)
	}))
}

// spoil changes what is written in the newest file of a kind in a machine's database.
func (w *world) spoil(m *machine, kind string, change func(written []byte)) {
	w.t.Helper()
	paths, err := filepath.Glob(filepath.Join(m.dir, "store", "db", "*"+kind))
	w.fatal(err)
	f, err := os.OpenFile(paths[len(paths)-1], os.O_RDWR, 0)
	w.fatal(err)
	b := make([]byte, 2<<20)
	n, _ := f.ReadAt(b, 0) // it may be shorter
	b = bytes.TrimRight(b[:n], "\x00")
	change(b)
	_, err = f.WriteAt(b, 0)
	w.fatal(errors.Join(err, f.Close()))
}

// failAtStep has one sync of a machine fail while work goes on, and returns its path; empty if the work had fewer.
// With kill, the machine is left with what its folder held at that instant. Either way it is off then.
func (w *world) failAtStep(m *machine, step int, kill bool, work func() error) (path string) {
	w.t.Helper()
	var mu sync.Mutex
	left, kept := -1, filepath.Join(w.t.TempDir(), "node")
	w.off(m)
	defer disk.Watch(m.dir, func(synced string, err error) error { // before the node's own watcher
		mu.Lock()
		defer mu.Unlock()
		if left--; left != 0 {
			return err
		}
		path = strings.TrimPrefix(synced, m.dir)
		if kill {
			w.cut(m.name)
			if err := freezeRunning(m.dir, kept); err != nil {
				w.t.Error(err)
			}
		}
		return syscall.EIO
	})()
	arm := func(steps int) { mu.Lock(); left = steps; mu.Unlock() }
	w.start(m)
	time.Sleep(time.Second)
	arm(step)
	err := work()
	if arm(-1); path == "" {
		w.fatal(err)
		return ""
	}
	select {
	case err = <-m.done:
		m.stop()
		m.stop = nil
	case <-time.After(time.Minute):
		err = errors.New("it goes on")
	}
	if !errors.Is(err, store.ErrFailed) {
		w.t.Fatalf("the node after a failed sync of %s: %v", path, err)
	}
	if kill {
		w.fatal(keepIdentity(m.dir, kept))
		m.dir = kept
		w.heal(m.name)
	}
	return path
}

// sendAgain has people repeat their unanswered forms, as the error page tells them to. The node may have stored those.
func (w *world) sendAgain() {
	w.t.Helper()
	for _, send := range w.unanswered {
		w.fatal(send())
	}
	w.unanswered = nil
}

// freezeRunning copies a folder whose writers are held at their next sync. Values are written before the rows that
// point at them, so they are copied after those.
func freezeRunning(from, to string) error {
	err := fs.ErrNotExist
	for errors.Is(err, fs.ErrNotExist) { // a file was renamed meanwhile
		err = errors.Join(os.RemoveAll(to), replicationtest.Freeze(from, to))
	}
	logs, _ := fs.Glob(os.DirFS(to), "store/db/*.vlog")
	from, to = filepath.Join(from, logs[len(logs)-1]), filepath.Join(to, logs[len(logs)-1])
	return errors.Join(err, os.Remove(to), replicationtest.Freeze(from, to))
}

// TestFaultsAtEveryDurableStep takes a dossier from its draft to the district and back. At each sync of the commune's
// machine in turn, that sync fails; then the machine is killed there, and a byte of each of its logs is changed. All
// that anybody was told is done stays done, what they send again is done once, and no alarm is raised.
func TestFaultsAtEveryDurableStep(t *testing.T) {
	for name, kill := range map[string]bool{"failed sync": false, "kill and changed bytes": true} {
		t.Run(name, func(t *testing.T) { inProvince(t, func(w *world) { w.faultAtEveryStep(kill) }) })
	}
}

func (w *world) faultAtEveryStep(kill bool) {
	m, ctx, dice := w.machines[string(dienAn)], w.t.Context(), rand.New(rand.NewPCG(1, 2))
	carryOn := func() (err error) {
		for _, at := range []directory.OfficeCode{dienAn, dienKhanh, dienAn} {
			for done := 1; done > 0 && err == nil; {
				done, err = w.work(ctx, at)
			}
			time.Sleep(time.Second / 4)
		}
		return err
	}
	journey := func() error {
		if _, err := w.submit(ctx, 0, dienAn, dienAn, funeral); err != nil {
			return err
		}
		return carryOn()
	}
	flip := func(b []byte) { b[dice.IntN(len(b))] ^= byte(1 + dice.IntN(255)) }
	folders := map[string]int{}
	for step := 1; ; step++ {
		path := w.failAtStep(m, step, kill, journey)
		if path == "" {
			break
		}
		folders[strings.Split(path+"/", "/")[1]]++
		if kill {
			w.spoil(m, ".mem", flip)
			w.spoil(m, ".vlog", flip)
		}
		w.start(m)
		w.sendAgain()
		w.fatal(carryOn())
		if d := w.stored(dienAn).Damage; len(d) > 0 && (!kill || d[0].State == damage.Open) {
			w.t.Fatalf("after step %d, %s: %+v", step, path, d)
		}
	}
	if w.t.Log(folders); len(folders) < 3 {
		w.t.Error("the steps do not reach store, papers and spool")
	}
	w.finish()
	w.lawsHold()
}

// TestAFailedSyncForOthersEndsAServer: the same holds for backups and parcels that a machine keeps for other offices.
func TestAFailedSyncForOthersEndsAServer(t *testing.T) {
	inProvince(t, func(w *world) {
		// firstToEnd has syncs in a folder fail at some machines, and waits until one of them has ended for it.
		firstToEnd := func(folder string, cause func(), names ...string) {
			for _, name := range names {
				m := w.machines[name]
				w.off(m)
				defer disk.Watch(filepath.Join(m.dir, folder), func(string, error) error { return syscall.EIO })()
				w.start(m)
			}
			cause()
			w.fatal(eventually(time.Hour, "a failed sync in "+folder, func() error {
				err := errors.New("all go on")
				for _, name := range names {
					if m := w.machines[name]; len(m.done) > 0 && errors.Is(<-m.done, store.ErrFailed) {
						m.stop()
						m.stop, err = nil, nil
					}
				}
				return err
			}))
		}
		firstToEnd("guardian", func() { w.ceremony() }, string(dienKhanh))
		firstToEnd("relay", func() {
			a := w.apply(funeral, dienAn, dienAn)
			w.process(a, dienAn, action.Accepted, action.StepDone, action.Requested)
		}, servers...)
		for _, name := range servers { // others may be ending for the same reason
			if m := w.machines[name]; m.on() {
				m.stop()
				<-m.done
				m.stop = nil
			}
		}
	})
}

// TestEventsComeBackFromNeighbours: a whole value log is lost, and there is no backup. What another office keeps comes
// back. What nobody keeps is told with its code, over a restart, until it is settled; the office works on.
func TestEventsComeBackFromNeighbours(t *testing.T) {
	inProvince(t, func(w *world) {
		m := w.machines[string(dienAn)]

		sent := w.apply(funeral, dienAn, dienAn)
		w.process(sent, dienAn, action.Accepted, action.StepDone, action.Requested)
		w.awaitOutbox(dienAn, 0)

		district := w.machines[string(dienKhanh)] // first it loses its copy
		w.off(district)
		w.spoil(district, ".vlog", func(b []byte) { clear(b) })
		w.start(district)
		w.tellsOf(dienKhanh, damage.Events, damage.Mended, sent.code)
		w.process(sent, dienKhanh, action.Received)

		fresh := w.apply(funeral, locTho, dienAn)
		w.awaitOutbox(locTho, 0)

		alone := w.apply(funeral, dienAn, dienAn)
		w.process(alone, dienAn, action.Accepted, action.StepDone)
		w.cut(string(dienAn))
		w.process(alone, dienAn, action.Requested)

		lost := w.said.Appended[len(w.said.Appended)-1].Chain
		w.off(m)
		w.spoil(m, ".vlog", func(b []byte) { clear(b) })
		w.start(m)
		w.tellsOf(dienAn, damage.Events, damage.Open, sent.code, fresh.alias, alone.code)
		w.heal(m.name)
		w.tellsOf(dienAn, damage.Events, damage.Mended, sent.code, fresh.alias)
		w.process(sent, dienKhanh, action.Decided, action.Reported)
		w.process(sent, dienAn, action.Returned)
		w.checkResult(sent, dienAn)

		w.process(fresh, dienAn, action.Accepted, action.StepDone, action.Requested)
		w.process(fresh, dienKhanh, action.Received)
		w.off(m)
		w.start(m)
		w.tellsOf(dienAn, damage.Events, damage.Open, alone.code)
		if _, err := w.node(dienAn).Desk.Dossier(w.t.Context(), w.staff[dienAn], lost); !errors.Is(err, store.ErrDamaged) {
			t.Errorf("the lost dossier: %v", err)
		}
		askAdmin[any](w, m.name, "/settle", map[string]string{"kind": "events", "reason": "filed again"})
		w.tellsOf(dienAn, damage.Events, damage.Settled, alone.code)
	})
}

// TestDamageIsMendedFromTheGuardian: each kind of file loses much, of dossiers that no other office has seen.
func TestDamageIsMendedFromTheGuardian(t *testing.T) {
	inProvince(t, func(w *world) {
		m := w.machines[string(dienAn)]
		w.ceremony()
		garble := func(b []byte) { rand.NewChaCha8([32]byte{}).Read(b[:len(b)*3/4]) }
		for _, c := range []struct {
			file   string
			change func([]byte)
		}{
			{".vlog", garble}, {".sst", garble}, {".mem", garble}, {".mem", func(b []byte) { clear(b[len(b)/3:]) }},
		} {
			t.Log(c.file)

			a := w.apply(funeral, dienAn, dienAn)
			w.process(a, dienAn, action.Accepted, action.StepDone)
			w.streamed(dienAn)
			if c.file == ".mem" {
				w.powerCut(m.name)
			}
			w.off(m)
			w.spoil(m, c.file, c.change)
			w.start(m)
			if c.file == ".vlog" {
				w.tellsOf(dienAn, damage.Events, damage.Mended, a.code)
			} else {
				w.tellsOf(dienAn, damage.Database, damage.Open)
				askAdmin[any](w, m.name, "/settle", map[string]string{"kind": "database", "reason": "compared"})
			}
			time.Sleep(10 * time.Second)
			w.process(a, dienAn, action.Requested)
			w.process(a, dienKhanh, action.Received, action.Decided, action.Reported)
			w.process(a, dienAn, action.Returned)
		}
		w.lawsHold()
	})
}

// TestReadingThroughFindsWhatNobodyOpens: a signature and a paper are damaged, and come back.
func TestReadingThroughFindsWhatNobodyOpens(t *testing.T) {
	inProvince(t, func(w *world) {
		m, care := w.machines[string(dienAn)], w.node(dienAn).Store.Care()

		a := w.apply(funeral, dienAn, dienAn)
		w.process(a, dienAn, action.Accepted, action.StepDone, action.Requested)
		w.awaitOutbox(dienAn, 0)

		w.fatal(w.node(dienAn).Store.View(func(tx *store.Tx) error {
			events, err := tx.Chain(w.said.Appended[0].Chain)
			w.fatal(err)
			whole := store.EntriesOf(events)[0]
			events[len(events)-1].Signature[100] ^= 1
			_, err = care.Replace(w.t.Context(), whole, store.EntriesOf(events)[0])
			return err
		}))
		w.fatal(filepath.WalkDir(filepath.Join(m.dir, "blobs"), func(path string, _ fs.DirEntry, err error) error {
			if b, _ := os.ReadFile(path); len(b) > 80_000 {
				b[50_000] ^= 1
				return os.WriteFile(path, b, 0o600)
			}
			return err
		}))
		askAdmin[any](w, m.name, "/check", nil)
		w.tellsOf(dienAn, damage.Signature, damage.Mended, a.code)
		w.tellsOf(dienAn, damage.Paper, damage.Mended, a.code)
		if r := w.stored(dienAn); time.Since(r.Read) > time.Minute || len(r.Damage) != 2 {
			t.Errorf("after the reading: %+v", r)
		}
		w.finish()
		w.lawsHold()
	})
}
