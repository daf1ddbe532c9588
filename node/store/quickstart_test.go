package store

import (
	"errors"
	"path/filepath"
	"testing"
)

func TestALargeStoreChecksItsTablesAfterTheStart(t *testing.T) {
	dir, o := quickDir(t), quiet()
	o.large, o.NoMerging = 1, true
	run := func(dir string, work func(*Store) error) error {
		s, err := Open(dir, o)
		if err != nil {
			t.Fatal(err)
		}
		return errors.Join(work(s), s.Close())
	}
	err := run(dir, func(s *Store) (err error) {
		for n := range 40 { // several blocks
			err = errors.Join(err, writeAct(s, 1, n, []byte("note")))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	changeAt(t, filepath.Join(dir, "db", "000001.sst"), 40, 1)
	check := func(s *Store) error { return s.Care().CheckFiles(t.Context(), nil) }
	if err := run(copyFolder(t, dir), check); err != nil {
		t.Errorf("a copy is not mended before it starts: %v", err)
	}
	if err := run(dir, check); !errors.Is(err, ErrDamaged) {
		t.Errorf("the start has read the tables, or the damage is not found: %v", err)
	}
	if err := run(dir, check); err != nil {
		t.Errorf("the start after the failure does not mend: %v", err)
	}
}
