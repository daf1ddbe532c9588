package server

import (
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/escrow"
	"motcua/crypto/testenv"
	"motcua/directory"
	dirserver "motcua/directory/server"
	"motcua/node/server/update"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/replication/replicationtest"
	"motcua/replication/storage/disk"
)

// withOldImage runs a test on an office with a backup. Its image was made when "first" was stored and not yet sent.
func withOldImage(t *testing.T, test func(t *testing.T, m *machine, image string)) {
	withOffice(t, func(t *testing.T, w *twoMachines, m *machine) {
		key, _, errKey := escrow.NewKey(1, 3, 2, time.Now(), w.recovery)
		b, err := cbor.Marshal(key)
		q := dirserver.BackupKeyRequest{Record: b}
		w.must(errKey, err, w.order(w.directory, "/backup-key", q, nil), w.order(m.node.Admin(), "/backup-key", q, nil))
		m.awaitBackup()

		m.enter("sent")
		time.Sleep(time.Second / 2)
		m.enter("first")
		image := m.image()
		time.Sleep(2 * time.Second)
		m.work("second")
		test(t, m, image)
	})
}

func (m *machine) awaitBackup() {
	m.w.until("there is a backup", func() bool { return !m.node.backup.Status().Files.IsZero() })
}

func (m *machine) enter(name string) {
	_, err := act(m.node, name)
	m.w.must(err)
}

// work stores an action, and gives the backup its two seconds.
func (m *machine) work(name string) {
	m.enter(name)
	time.Sleep(2 * time.Second)
}

func (m *machine) image() string {
	dir := filepath.Join(m.w.t.TempDir(), "node")
	synctest.Wait()
	m.w.must(replicationtest.Freeze(m.dir, dir))
	return dir
}

func (m *machine) rollBack(image string) {
	m.kill()
	m.dir = image
}

func (m *machine) has(name string) (found bool) {
	m.w.must(m.node.store.View(func(t *store.Tx) (err error) { _, found, err = acts.Get(t, name); return err }))
	return found
}

// serveOffline starts a node that watches its clock.
func (m *machine) serveOffline() {
	m.cut(true)
	begun := time.Now()
	n, err := Open(Config{Dir: m.dir, Conn: m.w.network.Listen(m.addr()), Program: "motcua"})
	m.w.must(err)
	if took := time.Since(begun); took > 3*time.Second {
		m.w.t.Errorf("an offline start takes %v", took)
	}
	m.node = n
	m.process = m.w.run(n.Run)
}

func TestAnOldImageReplaysItsBackup(t *testing.T) {
	withOldImage(t, func(t *testing.T, m *machine, image string) {
		older := m.image()
		m.w.must(os.WriteFile(filepath.Join(m.dir, "limits.json"), []byte("{}"), 0o600))
		m.work("third")
		m.rollBack(image)
		m.w.must(m.serve())
		m.mustHave("first", "second", "third")
		if _, err := os.Stat(filepath.Join(m.dir, "limits.json")); err != nil {
			t.Errorf("the later settings: %v", err)
		}
		m.w.must(m.node.store.View(func(tx *store.Tx) error {
			loss, err := ledger.LastLoss(tx)
			if loss == 0 {
				t.Error("no number is skipped for the last unsent seconds")
			}
			return err
		}))

		// The other image knows nothing of the present stream, nor of a deletion. A stop sends the last work.
		m.awaitBackup()
		m.w.must(m.node.store.Update(t.Context(), func(tx *store.Tx) error { return acts.Delete(tx, "first") }))
		time.Sleep(time.Second / 2)
		m.enter("last")
		m.stop()
		m.dir = older
		m.w.must(m.serve())
		m.mustHave("second", "third", "last")
		if m.has("first") {
			t.Error("a deleted row is back")
		}
	})
}

func TestOnlyACopyThatIsAsNewAsItsBackupSkipsNothing(t *testing.T) {
	for _, unsent := range []bool{false, true} {
		withOldImage(t, func(t *testing.T, m *machine, _ string) {
			if unsent { // the original may have worked on offline
				m.cut(true)
				m.work("offline")
			}
			m.stop()
			m.cut(false)

			larger := filepath.Join(t.TempDir(), "node")
			m.w.must(replicationtest.Freeze(m.dir, larger))
			m.dir = larger
			m.w.must(m.serve())

			loss, err := lifecycle.View(m.node.store, ledger.LastLoss)
			m.w.must(err)
			if skips := loss != 0; skips != unsent {
				t.Errorf("with unsent work %t, numbers skip: %t", unsent, skips)
			}
		})
	}
}

func TestAReplayNeverLosesOfflineWork(t *testing.T) {
	withOldImage(t, func(t *testing.T, m *machine, image string) {
		m.rollBack(image)
		m.serveOffline()
		m.work("offline")
		m.kill()

		m.w.must(m.serve())
		m.awaitLaterWork()
		m.mustHave("first", "second", "offline")
	})
}

func TestALateAnswerBringsTheWorkBack(t *testing.T) {
	withOldImage(t, func(t *testing.T, m *machine, image string) {
		m.rollBack(image)
		m.serveOffline()
		time.Sleep(30 * time.Second)
		m.cut(false)
		m.awaitLaterWork()
		m.mustHave("first", "second")
	})
}

func TestTheSnapshotOfAnUpdateIsNotReplayedOver(t *testing.T) {
	withOldImage(t, func(t *testing.T, m *machine, image string) {
		m.rollBack(image)
		m.w.must(update.Folder(m.dir).Edit(func(s *update.State) error {
			*s = update.State{Since: time.Now(), Failure: &update.Failure{Why: "a person has asked"}}
			return nil
		}))

		m.w.must(m.serve())
		if m.has("second") {
			t.Error("the work that was set aside is back")
		}
	})
}

func TestAReplayThatBreaksOffIsFinished(t *testing.T) {
	withOldImage(t, func(t *testing.T, m *machine, image string) {
		m.rollBack(image)
		unwatch := disk.Watch(m.dir, func(_ string, err error) error {
			if _, missing := os.Stat(filepath.Join(image, "backup", "replay", "replaced")); missing == nil {
				return syscall.EIO
			}
			return err
		})
		for range 2 { // each start gets one step further
			if err := m.serve(); !errors.Is(err, syscall.EIO) {
				t.Fatalf("start = %v, want the disk's error", err)
			}
		}
		unwatch()

		m.serveOffline()
		m.mustHave("first", "second")
	})
}

func TestACopyOfARunningNodeDoesNotOpen(t *testing.T) {
	withOldImage(t, func(t *testing.T, m *machine, image string) {
		for _, dir := range []string{image, m.image()} {
			second := m.w.machine()
			second.dir = dir
			if err := second.serve(); !errors.Is(err, directory.ErrFinal) || !strings.Contains(err.Error(), m.addr()) {
				t.Fatalf("the copy's start = %v, want a refusal that names the first machine", err)
			}
		}

		m.kill()
		begun := time.Now()
		m.w.must(m.serve())
		const arbiterGivesUp = 3 * time.Second // on the run that was killed
		if took := time.Since(begun); took >= arbiterGivesUp {
			t.Errorf("the start after a kill takes %v", took)
		}
	})
}

func TestHousekeepingStartsNoRound(t *testing.T) {
	withOldImage(t, func(t *testing.T, m *machine, _ string) {
		before := m.node.backup.Status().Segments
		m.w.must(m.node.store.Update(t.Context(), func(tx *store.Tx) error { return tx.Set("numbers/test", []byte{1}) }))
		time.Sleep(30 * time.Second)
		if after := m.node.backup.Status().Segments; after != before {
			t.Errorf("segments = %d, want still %d", after, before)
		}
	})
}

func TestADraftWithADocumentStartsNoRound(t *testing.T) {
	withOldImage(t, func(t *testing.T, m *machine, _ string) {
		before := m.node.backup.Status().Segments
		m.w.must(m.node.store.Update(t.Context(), func(tx *store.Tx) error {
			d := ledger.Draft{Version: 1, Code: "ABC", Case: map[string]string{"a": "1"}, Ticks: []string{"b"}}
			err := ledger.PutDraft(tx, env.Citizen{}, "draft", d, time.Now())
			return errors.Join(err, tx.HoldBlob(digest.Of(nil), ledger.DraftOwner("draft")))
		}))

		time.Sleep(30 * time.Second)
		if after := m.node.backup.Status().Segments; after != before {
			t.Errorf("segments = %d, want still %d", after, before)
		}
		time.Sleep(30 * time.Second)
		if after := m.node.backup.Status().Segments; after != before+1 {
			t.Errorf("after a minute, segments = %d, want %d", after, before+1)
		}
	})
}

// TestLossUnderKills measures how much acknowledged work dies with a disk, in virtual time. An action with a document
// is stored every quarter of a second, 20 ms of round trip from the target. MOTCUA_LONG gives 40 kills.
func TestLossUnderKills(t *testing.T) {
	const pause = time.Second / 4
	kills := 1
	if testenv.Long() {
		kills = 40
	}

	withOldImage(t, func(t *testing.T, m *machine, _ string) {
		m.w.network.SetWeather(replicationtest.Weather{Latency: 10 * time.Millisecond})
		dice := rand.New(rand.NewPCG(1, 0))
		var losses []time.Duration
		for range kills {
			m.awaitBackup()
			image := m.image()
			c := m.w.clerk(m, pause)
			time.Sleep(time.Duration(4000+dice.IntN(3000)) * time.Millisecond)
			m.cut(true)
			c.stop()
			m.rollBack(image)

			m.w.must(m.serve())
			m.mustHave(c.done[0])
			losses = append(losses, pause*time.Duration(len(slices.DeleteFunc(c.done, m.has))))
		}
		slices.Sort(losses)
		t.Logf("%d kills: the median loss is %v, the worst %v", kills, losses[kills/2], losses[kills-1])
	})
}
