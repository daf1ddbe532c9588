package results_test

import (
	"bytes"
	"context"
	"path/filepath"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/casework/mandate"
	"motcua/node/records/destruction/erasure"
	"motcua/node/store"
	. "motcua/node/testkit/officetest"
)

// expireMandate has an office keep the copy of a mandate that is too old, and delete it.
func expireMandate(n *Node, giver string) {
	old := mandate.List{All: []directory.Mandate{{Giver: directory.Party{Name: giver}}}}
	update(n, func(t *store.Tx) error { return store.Book[mandate.List]("mandate/copies").Put(t, "x", old) })
	Must(n.Province.T, n.Whom.Mandates.Module().Jobs()[0].Do(n.Province.T.Context()))
}

func rewritesOf(n *Node) (done uint64) {
	Must(n.Province.T, n.Store.View(func(t *store.Tx) (err error) { _, done, err = t.Rewrites(); return err }))
	return done
}

// rewritesAfter moves the clock, runs the job, and counts all rewrites of the office.
func rewritesAfter(n *Node, d time.Duration) uint64 {
	n.Province.Now = n.Province.Now.Add(d)
	Must(n.Province.T, n.Eraser.Rewrite(n.Province.T.Context()))
	return rewritesOf(n)
}

func TestExpiredDataLeaveTheFilesOnceAMonth(t *testing.T) {
	const day = 24 * time.Hour
	n := NewProvince(t).Offices[Commune]
	equal(t, "rewrites after a year without deletions", rewritesAfter(n, 365*day), 0)

	for range 3 {
		expireMandate(n, "Gonemark")
		equal(t, "rewrites within the month", rewritesAfter(n, 14*day), 0)
		if !bytes.Contains(n.Remains(), []byte("Gonemark")) { // it restarts the node, too
			t.Fatal("the test cannot see the expired data")
		}
	}
	equal(t, "rewrites after the month", rewritesAfter(n, 2*day), 1)
	if bytes.Contains(n.Remains(), []byte("Gonemark")) {
		t.Error("the expired data remain")
	}
	Must(t, n.Store.View(func(tx *store.Tx) error {
		equal(t, "deletions, which exports and updates follow", MustOf(tx.Deletions()), 1)
		return nil
	}))
	equal(t, "rewrites after a quiet month", rewritesAfter(n, erasure.ExpiredFor), 1)

	expireMandate(n, "Gonemark")
	equal(t, "rewrites while the clock is a year ahead", rewritesAfter(n, 365*day), 1)
	equal(t, "rewrites after it is set right", rewritesAfter(n, -330*day), 2)
}

func TestExpiredDataLeaveADestructionComplete(t *testing.T) {
	p := NewProvince(t)
	n, first, second := p.Offices[Commune], p.MarkedDossier("Gonemark", "056199000001"),
		p.MarkedDossier("Latermark", "056199000002")
	expireMandate(n, "Early")
	destroy(n, first)
	n.Erase()
	equal(t, "rewrites: a destruction does not wait", rewritesOf(n), 1)
	rewritesAfter(n, erasure.ExpiredFor)
	equal(t, "rewrites: it took the expired data along", rewritesAfter(n, erasure.ExpiredFor), 1)

	// Each rewrite is followed by a backup, whose last copy goes a month later.
	lastCopy, backedUp := p.Now, uint64(1)
	n.Eraser.BackedUp = func() bool { return rewritesOf(n) == backedUp }
	n.Eraser.LastCopy = func() (time.Time, error) { return lastCopy.AddDate(0, int(backedUp)-1, 0), nil }
	isComplete := func(when string) {
		t.Helper()
		s := MustOf(n.Eraser.Standing())
		if !s.Rewritten || !s.BackedUp || !s.LastCopy.Equal(lastCopy) {
			t.Errorf("%s: %+v, want complete on %v", when, s, lastCopy)
		}
	}
	for range 2 {
		expireMandate(n, "Late")
		rewritesAfter(n, erasure.RewriteEvery)
		isComplete("while expired data wait")
		equal(t, "rewrites", rewritesAfter(n, erasure.ExpiredFor), backedUp+1)
		isComplete("before the monthly backup")
		backedUp++
		isComplete("after it")
	}

	destroy(n, second)
	Must(t, n.Eraser.Erase(t.Context()))
	if s := MustOf(n.Eraser.Standing()); s.Rewritten || s.BackedUp {
		t.Errorf("the next destruction is complete before its rewrite: %+v", s)
	}
}

func TestTheOfficesOfAHostTakeTurnsToRewrite(t *testing.T) {
	p, turns := NewProvince(t), t.TempDir()
	first, second := p.Offices[Commune], p.Offices[District]
	for _, n := range []*Node{first, second} {
		n.Eraser.Turns = turns
		update(n, (*store.Tx).WantRewrite)
	}
	wake := second.Eraser.Jobs()[1].Wake()

	sweep := first.Eraser.SweepFiles
	first.Eraser.SweepFiles = func(ctx context.Context) error {
		equal(t, "rewrites during another office's turn", rewritesAfter(second, 0), 0)
		return sweep(ctx)
	}
	equal(t, "rewrites of the first office", rewritesAfter(first, 0), 1)
	equal(t, "wake-ups of the office that waits", len(wake), 1)
	equal(t, "rewrites after that turn", rewritesAfter(second, 0), 1)

	second.Eraser.Turns = filepath.Join(turns, "missing")
	update(second, (*store.Tx).WantRewrite)
	equal(t, "rewrites where no lock can be had", rewritesAfter(second, erasure.RewriteEvery), 2)
}
