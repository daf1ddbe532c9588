package server

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"motcua/node/base/clock"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

func (m *machine) awaitLaterWork() {
	m.w.t.Helper()
	m.w.until("the later work is back", func() bool {
		g := m.openLoss()
		return g != nil && g.Replayed
	})
	time.Sleep(5 * time.Second)
}

func (m *machine) change(f func(*store.Tx) error) { m.w.must(m.node.store.Update(m.w.t.Context(), f)) }

func (m *machine) nextSheet() (n uint32) {
	m.change(func(t *store.Tx) (err error) {
		n, err = t.Prints().Next(string(m.node.self()), "receipt", time.Now().UnixMilli())
		return err
	})
	return n
}

func (m *machine) doubt() (d store.Doubt) {
	m.w.must(m.node.store.View(func(t *store.Tx) (err error) { d, err = store.DoubtOf(t); return err }))
	return d
}

func TestALateTargetBringsDocumentsSettingsAndDeletions(t *testing.T) {
	withOldImage(t, func(t *testing.T, m *machine, image string) {
		m.w.must(os.WriteFile(filepath.Join(m.dir, "limits.json"), []byte("{}"), 0o600))
		m.change(func(tx *store.Tx) error { return acts.Delete(tx, "sent") })
		m.work("third")
		given := m.nextSheet()
		time.Sleep(2 * time.Second)

		// The image is put back in place, so nothing shows that it is one.
		m.stop()
		m.w.must(os.Rename(filepath.Join(m.dir, "store", "store.key"), filepath.Join(image, "store", "store.key")))
		m.dir = image
		m.serveOffline()
		m.work("offline")
		if n := m.nextSheet(); n <= given {
			t.Errorf("number %d is given twice", n)
		}

		m.cut(false)
		m.awaitLaterWork()
		m.mustHave("second", "third", "offline")
		if m.has("sent") {
			t.Error("a row that was deleted later is still there")
		}
		_, err := os.Stat(filepath.Join(m.dir, "limits.json"))
		m.w.must(err)
	})
}

func TestALaterBackupOutlivesFailuresAndFurtherStreams(t *testing.T) {
	withOldImage(t, func(t *testing.T, m *machine, image string) {
		obstacle := filepath.Join(image, "backup", "later")
		m.w.must(os.WriteFile(obstacle, nil, 0o600))
		m.rollBack(image)
		m.serveOffline()
		m.work("offline")
		m.cut(false)
		m.w.until("the doctor is told", func() bool {
			g := m.openLoss()
			return g != nil && strings.Contains(g.Detail, "is not back")
		})

		var err error
		for range 5 {
			time.Sleep(2 * time.Second)
			m.node.backup.BeginAnew()
			err = errors.Join(m.node.backup.Round(t.Context()), m.node.backup.Move(t.Context()))
		}
		if err == nil {
			t.Error("further streams have pushed the later one out")
		}

		m.stop()
		m.w.must(os.Remove(obstacle), m.serve())
		m.awaitLaterWork()
		m.mustHave("second", "offline")
	})
}

func TestADoubtGrowsWhenAnOfficerTellsTheTime(t *testing.T) {
	withOldImage(t, func(t *testing.T, m *machine, _ string) {
		m.stop()
		m.cut(true)
		const stop = clock.LongestStop + 48*time.Hour // the node does not believe that
		m.serveAhead(stop)
		before := m.doubt().Gap

		m.w.must(m.node.clock.Confirm(time.Now().Add(stop), "Hoa"))
		if after := m.doubt().Gap; after <= before {
			t.Errorf("skipped numbers = %d, want more than %d", after, before)
		}
	})
}

func TestAnOfflineRestartIsNoLoss(t *testing.T) {
	withOldImage(t, func(t *testing.T, m *machine, _ string) {
		m.stop()
		m.serveOffline()
		m.cut(false)
		m.w.until("the target has answered", func() bool { return m.doubt().Gap == 0 })
		if n := m.nextSheet(); n != 1 {
			t.Errorf("after the answer, number = %d, want 1", n)
		}

		m.stop()
		m.serveOffline()
		if first, second := m.nextSheet(), m.nextSheet(); first != 22 || second != 23 {
			t.Errorf("offline, numbers = %d and %d, want 22 and 23", first, second)
		}
		m.change(func(tx *store.Tx) error {
			loss, err := ledger.LastLoss(tx)
			if loss != 0 {
				t.Error("a restart counts as a loss")
			}
			return err
		})
	})
}
