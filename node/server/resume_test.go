package server

import (
	"errors"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/node/backup/scrub"
	"motcua/node/store/damage"
)

// serveWithClock starts a node that watches its clock. Jump moves its machine's clock.
func (m *machine) serveWithClock() (jump func(time.Duration)) { return m.serveAhead(0) }

// serveAhead starts a node whose machine's clock is ahead.
func (m *machine) serveAhead(by time.Duration) (jump func(time.Duration)) {
	var ahead atomic.Int64
	ahead.Store(int64(by))
	now := func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
	n, err := Open(Config{Dir: m.dir, Conn: m.w.network.Listen(m.addr()), Program: "motcua", Now: now})
	m.w.must(err)
	m.node = n
	m.process = m.w.run(n.Run)
	time.Sleep(5 * time.Second)
	return func(d time.Duration) { ahead.Add(int64(d)) }
}

// overtake leaves a running node as a snapshot with its memory would: its backup has work that it has never seen.
// The node is offline, and the machine that did that work runs.
func (m *machine) overtake(work string) *machine {
	other := m.w.machine()
	other.dir = m.image()
	m.cut(true)
	m.w.must(other.serve())
	time.Sleep(5 * time.Second)
	other.work(work)
	return other
}

func (m *machine) awaitEnd(want error) {
	m.w.t.Helper()
	m.w.until("the node ends", m.hasEnded)
	if !errors.Is(m.err, want) {
		m.w.t.Fatalf("it ends with %v, want %v", m.err, want)
	}
}

// openLoss returns the open report of an old copy, or nil.
func (m *machine) openLoss() *damage.Group {
	r, err := scrub.ReportOf(m.node.store, time.Now())
	m.w.must(err)
	for _, g := range r.Damage {
		if g.Kind == damage.OldCopy && g.State == damage.Open {
			return &g
		}
	}
	return nil
}

func TestAResumedNodeSkipsNumbersBeforeItWrites(t *testing.T) {
	withOldImage(t, func(t *testing.T, m *machine, _ string) {
		m.stop()
		jump := m.serveWithClock()
		m.work("before")
		m.overtake("later").stop()

		m.cut(false)
		jump(time.Minute)
		m.enter("resumed")
		if m.nextSheet() == 1 {
			t.Error("no number is skipped")
		}

		m.awaitLaterWork()
		m.mustHave("before", "later", "resumed")
		if g := m.openLoss(); g == nil || !g.Replayed {
			t.Errorf("report = %+v, want that of a replay", g)
		}
	})
}

func TestABrokenSessionFindsTheOtherWriter(t *testing.T) {
	withOldImage(t, func(t *testing.T, m *machine, _ string) {
		m.stop()
		m.serveWithClock()
		m.work("before")
		nextRound := time.Now().Add(40 * time.Second)
		other := m.overtake("later")

		m.cut(false)
		other.awaitEnd(directory.ErrFinal)
		m.awaitLaterWork()
		if time.Now().After(nextRound) {
			t.Error("the node has waited for its next round")
		}
		m.mustHave("before", "later")
	})
}

func TestAResumedNodeKeepsItsOfflineWorkAndTells(t *testing.T) {
	withOldImage(t, func(t *testing.T, m *machine, image string) {
		m.rollBack(image) // an earlier loss, which is settled
		m.serveWithClock()
		decision := scrub.Decision{Kind: damage.OldCopy, Seen: time.Now(),
			Reason: "compared"}
		_, err := scrub.Settle(t.Context(), m.node.store, decision)
		m.w.must(err)
		m.stop()

		jump := m.serveWithClock()
		m.overtake("later").stop()
		jump(time.Minute)
		begun := time.Now()
		m.enter("offline")
		m.enter("offline too")
		if took := time.Since(begun); took > jumpWait {
			t.Errorf("two offline actions take %v", took)
		}

		if m.doubt().Gap == 0 {
			t.Error("no number is skipped")
		}

		m.cut(false)
		m.awaitLaterWork()
		m.work("online")
		m.mustHave("later", "offline", "online")
	})
}

func TestACopyThatStartedOfflineStopsWhenItConnects(t *testing.T) {
	withOldImage(t, func(t *testing.T, m *machine, image string) {
		second := m.w.machine()
		second.dir = image
		second.serveOffline()
		second.work("offline")

		second.cut(false)
		second.awaitEnd(directory.ErrFinal)
		m.work("third")
		if g := m.openLoss(); g != nil {
			t.Errorf("the copy has written to the backup: %+v", g)
		}
	})
}

func TestHarmlessSignsStopNoNode(t *testing.T) {
	withOldImage(t, func(t *testing.T, m *machine, _ string) {
		m.stop()
		jump := m.serveWithClock()
		for _, step := range []time.Duration{time.Minute, -time.Minute} {
			jump(step)
			begun := time.Now()
			m.enter(step.String())
			if took := time.Since(begun); took > time.Second {
				t.Errorf("after a jump of %v, an action takes %v", step, took)
			}
			time.Sleep(2 * time.Second)
		}

		// The target is restored to an earlier state.
		kept, earlier := filepath.Join(m.w.config.Dir, keepFolder), t.TempDir()
		synctest.Wait()
		m.w.must(os.CopyFS(earlier, os.DirFS(kept)))
		m.work("forgotten")
		m.w.server.stop()
		m.w.must(os.RemoveAll(kept), os.CopyFS(kept, os.DirFS(earlier)))
		m.w.startDirectory()
		time.Sleep(20 * time.Second)
		m.work("restored")

		m.cut(true)
		time.Sleep(2 * clockJump)
		begun := time.Now()
		m.enter("offline")
		if took := time.Since(begun); took > 0 {
			t.Errorf("an offline action takes %v", took)
		}
		if g := m.openLoss(); g != nil {
			t.Errorf("false alarm: %+v", g)
		}
	})
}
