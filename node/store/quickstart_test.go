package store

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"motcua/replication/replicationtest"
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

// crash leaves the files of an open store in its folder as a killed process does, and keeps the folder's place.
func crash(t *testing.T, s *Store) {
	t.Helper()
	left := copyFolder(t, s.dir)
	err := errors.Join(s.Close(), os.RemoveAll(filepath.Join(s.dir, "db")), os.Remove(filepath.Join(left, secretFile)))
	if dropSound(s.dir); err != nil {
		t.Fatal(err)
	}
	copyInto(t, left, s.dir)
}

func TestALargeStoreStartsBeforeItsCheckAfterACrash(t *testing.T) {
	dir, o := quickDir(t), quiet()
	o.large, o.NoMerging = 1, true
	start := func() *Store {
		s, err := Open(dir, o)
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	write := func(s *Store, writer int) {
		for n := range 40 { // several blocks
			if err := writeAct(s, writer, n, fmt.Append(nil, writer, n)); err != nil {
				t.Fatal(err)
			}
		}
	}
	s := start()
	write(s, 1)
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	s = start()
	write(s, 2)
	crash(t, s)
	changeAt(t, filepath.Join(dir, "db", "000001.sst"), 40, 1)

	s = start() // a check before the start would have mended the byte
	if err := writeAct(s, 3, 0, []byte("note")); !errors.Is(err, ErrDamaged) {
		t.Errorf("an act on the damaged table: %v", err)
	}
	crash(t, s)
	s = start()
	defer s.Close()
	view(t, s, func(tx *Tx) (err error) {
		for n := range 40 {
			err = errors.Join(err, checkAct(tx, 1, n), checkAct(tx, 2, n))
		}
		return err
	})
}

func TestACrashIsToldFromAStop(t *testing.T) {
	dir, frozen := t.TempDir(), t.TempDir()
	s := open(t, dir)
	update(t, s, func(tx *Tx) error { return tx.Set("name", []byte("value")) })
	sure(t, replicationtest.Freeze(dir, frozen), s.Close())

	if open(t, dir).Care().Crashed() {
		t.Error("a store that was closed is said to have crashed")
	}
	if !open(t, frozen).Care().Crashed() {
		t.Error("a crash is not noticed")
	}
}
