package store

import (
	"context"
	"errors"
	"fmt"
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
