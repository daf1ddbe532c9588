package raftlog

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/metadb"

	"motcua/directory/directorytest"
)

// openLog opens a log and returns it with what closes it.
func openLog(dir string, size int) (*wal.WAL, func() error, error) {
	w, err := openWAL(dir, DiskFiles(), size, hclog.NewNullLogger())
	if err != nil {
		return nil, nil, err
	}
	return w, w.Close, nil
}

// batches writes a log of batches of three entries each and returns its folder.
func batches(t testing.TB, size, n int) string {
	t.Helper()
	dir := t.TempDir()
	w, shut, err := openLog(dir, size)
	if err != nil {
		t.Fatal(err)
	}
	for i := range n {
		var logs []*raft.Log
		for k := range 3 {
			index := uint64(3*i + k + 1)
			logs = append(logs, &raft.Log{Index: index, Term: 1, Data: bytes.Repeat([]byte{byte(index)}, 40+i)})
		}
		if err := w.StoreLogs(logs); err != nil {
			t.Fatal(err)
		}
	}
	if err := shut(); err != nil {
		t.Fatal(err)
	}
	return dir
}

// files are the files of a log, oldest first.
func files(t testing.TB, dir string) []string {
	t.Helper()
	all, err := filepath.Glob(filepath.Join(dir, "*.wal"))
	if err != nil || len(all) == 0 {
		t.Fatalf("no log in %s: %v", dir, err)
	}
	slices.Sort(all)
	return all
}

// ends are the places of the frames that end batches.
func ends(t testing.TB, path string) (out []int) {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for at := fileHead; ; {
		end, size := frame(b, at)
		if size == 0 {
			return out
		}
		if end {
			out = append(out, at)
		}
		at += size
	}
}

// tears are what a power cut leaves of the last batch, which lies between two places.
func tears() map[string]func(b []byte, from, to int) {
	return map[string]func(b []byte, from, to int){
		"nothing of it":       func(b []byte, from, to int) { clear(b[from:to]) },
		"half of it":          func(b []byte, from, to int) { clear(b[(from+to)/2 : to]) },
		"all but its end":     func(b []byte, from, to int) { clear(b[to-8 : to]) },
		"its end alone":       func(b []byte, from, to int) { clear(b[from : to-8]) },
		"a hole in it":        func(b []byte, from, to int) { clear(b[from+16 : from+32]) },
		"its second half":     func(b []byte, from, to int) { clear(b[from : (from+to)/2]) },
		"a byte of it is bad": func(b []byte, from, to int) { b[from+20] ^= 1 },
	}
}

// goesOn opens a log, which must end at an entry, and writes the next.
func goesOn(t *testing.T, what, dir string, size int, want uint64) {
	t.Helper()
	w, shut, err := openLog(dir, size)
	if err != nil {
		t.Errorf("%s has arrived: %v", what, err)
		return
	}
	if last, err := w.LastIndex(); err != nil || last != want {
		t.Errorf("%s has arrived: the log ends at %d, %v; want %d", what, last, err, want)
	}
	if err := w.StoreLog(&raft.Log{Index: want + 1, Term: 2, Data: []byte("on")}); err != nil {
		t.Errorf("%s has arrived: the log does not go on: %v", what, err)
	}
	if err := shut(); err != nil {
		t.Error(err)
	}
}

func TestATornEndOfTheLogIsDropped(t *testing.T) {
	const n = 4
	for what, tear := range tears() {
		dir := batches(t, segmentSize, n)
		path := files(t, dir)[0]
		at := ends(t, path)
		directorytest.Alter(t, path, func(b []byte) { tear(b, at[n-2]+frameHead, at[n-1]+frameHead) })
		goesOn(t, what, dir, segmentSize, 3*(n-1))
	}
}

// unlist leaves a log as it is when the power goes after so many files were filled and before the next was listed.
func unlist(t *testing.T, dir string, full int) {
	t.Helper()
	meta := new(metadb.BoltMetaDB)
	s, err := meta.Load(dir)
	if err == nil {
		last := &s.Segments[full-1]
		last.SealTime, last.MaxIndex, last.IndexStart = time.Time{}, 0, 0
		s.NextSegmentID, s.Segments = s.Segments[full].ID, s.Segments[:full]
		err = meta.CommitState(s)
	}
	if err = errors.Join(err, meta.Close()); err != nil {
		t.Fatal(err)
	}
	for _, path := range files(t, dir)[full:] {
		if err := os.Remove(path); err != nil {
			t.Fatal(err)
		}
	}
}

// TestTheLogGoesOnBehindAFullFile that the power went with, whatever of the batch that filled it has come to disk.
func TestTheLogGoesOnBehindAFullFile(t *testing.T) {
	all := tears()
	all["all of it"] = func([]byte, int, int) {}
	for _, size := range []int{2 << 10, 64} { // of many batches, and of one
		for full := 1; full < 3; full++ {
			for what, tear := range all {
				dir := batches(t, size, 20)
				unlist(t, dir, full)
				entries, from, to := uint64(0), fileHead, 0
				for _, path := range files(t, dir) {
					at := ends(t, path)
					entries += 3 * uint64(len(at))
					if to = at[len(at)-1] + frameHead; len(at) > 1 {
						from = at[len(at)-2] + frameHead
					}
				}
				directorytest.Alter(t, files(t, dir)[full-1], func(b []byte) { tear(b, from, to) })
				if what != "all of it" {
					entries -= 3
				}
				goesOn(t, what, dir, size, entries)
				goesOn(t, what, dir, size, entries+1)
			}
		}
	}
}

func TestADamagedLogIsRefused(t *testing.T) {
	const n = 6
	dir := batches(t, segmentSize, n)
	path := files(t, dir)[0]
	at, whole := ends(t, path), must(os.ReadFile(path))
	for i := range at[:n-1] {
		from := fileHead
		if i > 0 {
			from = at[i-1] + frameHead
		}
		for _, place := range []int{from, from + 4, from + 13, at[i] - 20, at[i] + 4} {
			if i == n-2 && place == at[i]+4 {
				continue // the end of the last batch but one: what follows has lost its beginning, and is taken for torn
			}
			directorytest.Alter(t, path, func(b []byte) { copy(b, whole); b[place] ^= 0x40 })
			_, shut, err := openLog(dir, segmentSize)
			if !errors.Is(err, ErrDamaged) {
				t.Errorf("byte %d of batch %d of %d is altered: %v", place-from, i+1, n, err)
			}
			if err == nil {
				shut()
			}
		}
	}
}

func TestADamagedOldFileOfTheLogIsRefused(t *testing.T) {
	const size = 4 << 10
	dir := batches(t, size, 60)
	all := files(t, dir)
	if len(all) < 3 {
		t.Fatalf("%d files", len(all))
	}
	for _, path := range all[:len(all)-1] {
		whole := must(os.ReadFile(path))
		at := ends(t, path)
		for _, place := range []int{40, at[len(at)/2] - 5, at[len(at)-1] - 5, at[len(at)-1] + 5} {
			directorytest.Alter(t, path, func(b []byte) { b[place] ^= 1 })
			_, shut, err := openLog(dir, size)
			if !errors.Is(err, ErrDamaged) {
				t.Errorf("%s, byte %d: %v", filepath.Base(path), place, err)
			}
			if err == nil {
				shut()
			}
			directorytest.Alter(t, path, func(b []byte) { copy(b, whole) })
		}
	}
	w, shut, err := openLog(dir, size)
	if err != nil {
		t.Fatal(err)
	}
	if last, _ := w.LastIndex(); last != 180 {
		t.Errorf("whole again, the log ends at %d", last)
	}
	if err := shut(); err != nil {
		t.Error(err)
	}
}

func FuzzCheckLog(f *testing.F) {
	dir := batches(f, 4<<10, 5)
	f.Add(must(os.ReadFile(files(f, dir)[0])), true)
	f.Add([]byte(fmt.Sprintf("%40d", 3)), false)
	f.Fuzz(func(t *testing.T, b []byte, sealed bool) { checkLog(b, sealed) })
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
