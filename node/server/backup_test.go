package server

import (
	"errors"
	"path/filepath"
	"testing"
	"time"

	"motcua/node/ledger"
	"motcua/node/store"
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
