//go:build e2e

package store

import (
	"context"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"motcua/replication/storage/badgerfiles/badgertest"
)

// TestAFailedSyncIsTheLast: when the disk fails, nobody is told that his act is stored, the store takes nothing more
// and says why; and all that was acknowledged is there when it is opened again.
func TestAFailedSyncIsTheLast(t *testing.T) {
	for _, kind := range []string{".mem", ".vlog"} {
		t.Run(kind, func(t *testing.T) {
			s, err := Open(t.TempDir(), quiet())
			if err != nil {
				t.Fatal(err)
			}
			note := []byte(strings.Repeat("note ", 1000))
			if err := writeAct(s, 1, 0, note); err != nil {
				t.Fatal(err)
			}
			db, unresolved := filepath.EvalSymlinks(filepath.Join(s.dir, "db"))
			if unresolved != nil {
				t.Fatal(unresolved)
			}
			badgertest.BreakSync(t, db, kind)
			if err := writeAct(s, 1, 1, append(note, '1')); !errors.Is(err, ErrUnsure) {
				t.Errorf("an act whose sync failed: %v", err)
			}
			if s.View(func(tx *Tx) error { return checkAct(tx, 1, 1) }) == nil {
				t.Error("readers see the act whose sync failed")
			}
			select {
			case <-s.Failed():
			default:
				t.Error("the store does not say that it has failed")
			}
			if err := s.Update(context.Background(),
				func(tx *Tx) error { return tx.Set("later", note) }); !errors.Is(err, ErrFailed) {
				t.Errorf("an update after the failure: %v", err)
			}
			if s.Err() == nil {
				t.Error("the store does not say why")
			}
			again := open(t, copyFolder(t, s.dir))
			view(t, again, func(tx *Tx) error { return checkAct(tx, 1, 0) })
			_ = s.Close() // it cannot sync either
		})
	}
}
