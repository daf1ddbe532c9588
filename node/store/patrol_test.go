package store

import (
	"errors"
	"path/filepath"
	"testing"
)

// openWithDamagedTable opens a store with enough tables for a merge, one act in each, and then changes a byte of one.
func openWithDamagedTable(t *testing.T) (s *Store, acts int) {
	dir, o := quickDir(t), quiet()
	o.NoMerging = true
	for ; ; acts++ {
		s, err := Open(dir, o)
		if err != nil {
			t.Fatal(err)
		}
		if acts == 6 {
			changeAt(t, filepath.Join(dir, "db", "000003.sst"), 40, 1)
			return s, acts
		}
		if err := errors.Join(writeAct(s, 1, acts, []byte("note")), s.Close()); err != nil {
			t.Fatal(err)
		}
	}
}

func TestAMergeKeepsADamagedTable(t *testing.T) {
	s, acts := openWithDamagedTable(t) // it cannot be closed once a merge is held up
	merged := make(chan error, 1)
	go func() { merged <- engineOf(s).db.Flatten(1) }()
	select {
	case err := <-merged:
		t.Errorf("the damaged table was merged: %v", err)
	case <-s.Failed():
	}
	if err := s.Update(t.Context(), func(tx *Tx) error { return tx.Set("a", mark) }); !errors.Is(err, ErrFailed) {
		t.Errorf("the store goes on: %v", err)
	}
	view(t, open(t, copyFolder(t, s.dir)), func(tx *Tx) (err error) {
		for n := range acts {
			err = errors.Join(err, checkAct(tx, 1, n))
		}
		return err
	})
}
