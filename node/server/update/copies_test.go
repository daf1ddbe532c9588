package update

import (
	"os"
	"strings"
	"testing"
)

// sweeps opens the node with a count of deletions, and checks how many copies its job leaves, and how many are stale.
func (m *machine) sweeps(deletions uint64, inFiles bool, copies, stale int) *Taker {
	m.Helper()
	t := New(Config{
		Folder: m.Folder, Log: m.Log, Deletions: func() (uint64, bool, error) { return deletions, inFiles, nil },
	})
	must(0, t.DateCopies())
	must(0, t.dropStaleCopies(m.Context()))
	if got := must(m.Folder.copies()); len(got) != copies {
		m.Fatalf("copies = %v, want %d", got, copies)
	}
	if got := must(t.StaleCopies()); len(got) != stale {
		m.Fatalf("stale = %v, want %d", got, stale)
	}
	return t
}

func updated(t *testing.T) *machine {
	m := newMachine(t)
	m.install("v2 2")
	m.starts("v2 a")
	return m
}

func (m *machine) endProbation() {
	must(0, m.Folder.Edit(func(s *State) error { s.Probation = false; return nil }))
}

func TestADeletionReachesTheSnapshot(t *testing.T) {
	m := updated(t)
	m.sweeps(3, false, 1, 0)
	m.endProbation()
	m.sweeps(3, false, 1, 0)
	put(m.file("update/trial/store/acts"), "a")
	m.sweeps(4, true, 0, 0)
	m.orderBack(true)
	m.starts("v2 a")
	if why := must(m.Folder.State()).Failure.Stays; !strings.Contains(why, "personal data") {
		t.Errorf("the rollback is refused with %q", why)
	}
}

func TestASnapshotWithDeletedRowsLastsForTheProbation(t *testing.T) {
	m := updated(t)
	m.sweeps(3, true, 1, 1)
	m.endProbation()
	m.sweeps(3, false, 0, 0)
}

func TestSetAsideDataGoUnlessTheyHoldWork(t *testing.T) {
	m := updated(t)
	m.orderBack(false)
	m.starts("v1 a")
	m.sweeps(3, false, 1, 0)
	m.sweeps(4, true, 0, 0)

	m = updated(t)
	put(m.file("store/acts"), "ab")
	m.orderBack(true)
	m.starts("v1 a")
	m.sweeps(3, false, 1, 0)
	held := m.sweeps(4, true, 1, 1).heldAside()
	if got := get(held + "/store/acts"); got != "ab" {
		t.Fatalf("work set aside = %q, want ab", got)
	}
	must(0, os.RemoveAll(held))
	m.sweeps(4, true, 0, 0)
}
