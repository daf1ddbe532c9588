package server

import (
	"errors"
	"path/filepath"
	"testing"
	"time"

	"motcua/node/store"
	"motcua/node/store/ledger"
)

func TestARestoreIsNotDatedBeforeItsBackup(t *testing.T) {
	dir, o := t.TempDir(), store.Options{NoMerging: true}
	until := time.Now().AddDate(16, 0, 0).Truncate(time.Second) // the new machine's clock is so far behind
	if _, err := afterRestore(t.Context(), dir, o, until); err != nil {
		t.Fatal(err)
	}
	s, err := store.Open(filepath.Join(dir, storeFolder), o)
	if err != nil {
		t.Fatal(err)
	}
	var loss int64
	err = s.View(func(t *store.Tx) (err error) { loss, err = ledger.LastLoss(t); return err })
	if err = errors.Join(err, s.Close()); err != nil || loss != until.UnixMilli() {
		t.Errorf("restored on %s: %v", time.UnixMilli(loss), err)
	}
}

func TestARestoreRemembersHowFarItsBackupReached(t *testing.T) {
	dir, o := t.TempDir(), store.Options{NoMerging: true}
	until := time.Now().Add(-time.Hour).Truncate(time.Second)
	for _, known := range []time.Time{until, {}} { // a repeat after a crash may not know the time
		if _, err := afterRestore(t.Context(), dir, o, known); err != nil {
			t.Fatal(err)
		}
	}

	s, err := store.Open(filepath.Join(dir, storeFolder), o)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()

	p, err := ledger.LastRestorePoint(s)
	if err != nil {
		t.Fatal(err)
	}
	if !p.Until.Equal(until) {
		t.Errorf("until = %s, want %s", p.Until, until)
	}
}
