package store

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// filledFolder is one with acts in every kind of file: some in tables, the last in logs, as a power cut leaves them.
func filledFolder(t *testing.T) (dir string, acts int) {
	t.Helper()
	dir = quickDir(t)
	note := []byte(strings.Repeat("note ", 800)) // goes to the value log
	for acts < 40 {
		s := open(t, dir)
		for range 20 {
			if err := writeAct(s, 1, acts, fmt.Appendf(note, "%d", acts)); err != nil {
				t.Fatal(err)
			}
			acts++
		}
		if acts == 40 {
			copied := copyInto(t, dir, quickDir(t))
			trim(t, copied)
			return copied, acts
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
	return dir, acts
}

// quickDir is a folder in memory, where syncs cost nothing, if the system has one.
func quickDir(t *testing.T) string {
	t.Helper()
	dir, err := os.MkdirTemp("/dev/shm", "motcua-test-")
	if err != nil {
		return t.TempDir()
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	return dir
}

// trim leaves only some of the zeros at the end of logs, so that copies are quick.
func trim(t *testing.T, dir string) {
	t.Helper()
	logs, err := filepath.Glob(filepath.Join(dir, "db", "0*.[mv]*"))
	for _, path := range logs {
		b, readErr := os.ReadFile(path)
		written := len(strings.TrimRight(string(b), "\x00"))
		err = errors.Join(err, readErr, os.Truncate(path, int64(min(len(b), written+100<<10))))
	}
	if err != nil {
		t.Fatal(err)
	}
}

// TestOneChangedByte changes one byte of each file in turn, at its beginning, at its end and in between. Nothing is
// lost.
func TestOneChangedByte(t *testing.T) {
	dir, acts := filledFolder(t)
	kinds := map[string]int{}
	files, err := filepath.Glob(filepath.Join(dir, "db", "*"))
	if err != nil {
		t.Fatal(err)
	}
	r := rand.New(rand.NewPCG(1, 2))
	for _, path := range append(files, filepath.Join(dir, secretFile)) {
		name := filepath.Base(path)
		b, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		end := len(strings.TrimRight(string(b), "\x00"))
		if name == "LOCK" || end <= 20 {
			continue
		}
		kinds[filepath.Ext(name)]++
		places := []int{0, 9, 20, 22, 40, end - 1, end - 6, end - 20}
		for range 4 {
			places = append(places, r.IntN(end))
		}
		for _, at := range places {
			if at < 0 || at >= len(b) {
				continue
			}
			change := byte(1 + r.IntN(255))
			copied := copyInto(t, dir, quickDir(t))
			changeAt(t, filepath.Join(copied, strings.TrimPrefix(path, dir)), at, change)
			if err := allThere(copied, acts); err != nil {
				t.Errorf("%s: byte %d of %d changed by %#x: %v", name, at, end, change, err)
			}
			os.RemoveAll(copied)
		}
	}
	t.Log(kinds)
}

func changeAt(t *testing.T, path string, at int, change byte) {
	t.Helper()
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	b := make([]byte, 1)
	if _, err := f.ReadAt(b, int64(at)); err != nil {
		t.Fatal(err)
	}
	b[0] ^= change
	if _, err := f.WriteAt(b, int64(at)); err != nil {
		t.Fatal(err)
	}
}

// allThere opens a folder and looks for all acts, with their notes.
func allThere(dir string, acts int) error {
	s, err := Open(dir, quiet())
	if err != nil {
		return err
	}
	if bad, err := unreadable(s); err != nil || len(bad) > 0 {
		return errors.Join(err, fmt.Errorf("unread: %v", bad), s.Close())
	}
	err = s.View(func(tx *Tx) error {
		for n := range acts {
			if err := checkAct(tx, 1, n); err != nil {
				return err
			}
		}
		_, err := checkWhole(tx)
		return err
	})
	err = errors.Join(err, s.View(func(tx *Tx) error {
		return tx.scan(tSubmission.key(), nil, func(k key) (bool, error) {
			_, _, err := tx.get(k)
			return true, err
		})
	}))
	if s.Care().MayLackRows() {
		err = errors.Join(err, errors.New("rows are lost"))
	}
	if err == nil {
		err = s.Update(context.Background(), func(tx *Tx) error { return tx.Set("after", []byte("1")) })
	}
	return errors.Join(err, s.Close())
}

// unreadable reads a store through, and returns the entries without a value.
func unreadable(s *Store) (bad []Entry, err error) {
	err = s.Care().CheckFiles(context.Background(), nil)
	for p := (Page{}); err == nil; {
		p, err = s.Care().Page(p.Next)
		for _, e := range p.Entries {
			if e.Value == nil {
				bad = append(bad, e)
			}
		}
		if p.Next == "" {
			break
		}
	}
	return bad, err
}
