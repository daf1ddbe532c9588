package store

import (
	"errors"
	"io"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"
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
	_ = run(dir, func(s *Store) error { // how a failed store closes does not matter
		_, _, errDump := s.Dump(t.Context(), io.Discard, 0)
		errAct := writeAct(s, 2, 0, []byte("note"))
		if !errors.Is(errAct, ErrDamaged) || !errors.Is(errDump, ErrDamaged) {
			t.Errorf("on a damaged table: an act: %v; a dump: %v", errAct, errDump)
		}
		return nil
	})
	if err := run(dir, check); err != nil {
		t.Errorf("the start after the failure does not mend: %v", err)
	}
}

func TestAnActWaitsForTheCheckOfTheTables(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := quiet()
		o.NoMerging = true
		s, err := Open(quickDir(t), o)
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		s.checking.Go(func() { time.Sleep(time.Second); s.unchecked = ErrDamaged })
		if err := writeAct(s, 1, 0, []byte("note")); !errors.Is(err, ErrDamaged) {
			t.Errorf("an act before the end of the check: %v", err)
		}
	})
}
