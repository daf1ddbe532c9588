package store

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"motcua/replication/storage/badgerfiles"
	"motcua/replication/storage/badgerfiles/badgertest"
)

const rewritten Book[string] = "test/rewritten"

func remains(t *testing.T, dir string) []byte {
	t.Helper()
	secret, err := loadKey(dir, false)
	if err != nil {
		t.Fatal(err)
	}
	return badgertest.Remains(t, dir, secret)
}

func sure(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// withDeleted is a store in which a short and a long value were deleted, and one of each is left.
func withDeleted(t *testing.T, dir string) *Store {
	s, long := open(t, dir), strings.Repeat(".", 2*threshold)
	update(t, s, func(tx *Tx) error {
		return errors.Join(rewritten.Put(tx, "a", "SHORT-GONE"), rewritten.Put(tx, "b", "LONG-GONE"+long),
			rewritten.Put(tx, "c", "SHORT-KEPT"), rewritten.Put(tx, "d", "LONG-KEPT"+long))
	})
	update(t, s, func(tx *Tx) error {
		return errors.Join(rewritten.Delete(tx, "a"), rewritten.Delete(tx, "b"), tx.WantRewrite())
	})
	return s
}

func hasKept(t *testing.T, s *Store, rewrites uint64) {
	t.Helper()
	view(t, s, func(tx *Tx) error {
		all, err := rewritten.List(tx, "", 9)
		wanted, done, errDone := tx.Rewrites()
		if len(all) != 2 || done != rewrites || wanted != (rewrites == 0) {
			t.Errorf("%d rows, %d rewrites, wanted %v", len(all), done, wanted)
		}
		return errors.Join(err, errDone)
	})
	if found := badgerfiles.Findings(s.dir); len(found) > 0 {
		t.Errorf("taken for damage: %+v", found)
	}
}

func TestARewriteLeavesNoDeletedBytes(t *testing.T) {
	dir := t.TempDir()
	sure(t, withDeleted(t, dir).Close())
	if b := remains(t, dir); !bytes.Contains(b, []byte("SHORT-GONE")) || !bytes.Contains(b, []byte("LONG-GONE")) {
		t.Fatal("a deletion alone has removed the bytes, or the test cannot see them")
	}
	s := open(t, dir)
	keys, err := os.ReadFile(filepath.Join(dir, "KEYREGISTRY"))
	before, errBefore := s.Census()
	sure(t, err, errBefore, s.Rewrite(t.Context()))
	hasKept(t, s, 1)
	if after, err := s.Census(); err != nil || !maps.Equal(before, after) {
		t.Errorf("the rows have other versions: %v", err)
	}
	update(t, s, func(tx *Tx) error { return tx.Set("after", []byte("x")) })
	sure(t, s.Close())
	b := remains(t, dir)
	if bytes.Contains(b, []byte("GONE")) || bytes.Count(b, []byte("KEPT")) < 2 {
		t.Error("deleted bytes are left, or others are lost")
	}
	if now, _ := os.ReadFile(filepath.Join(dir, "KEYREGISTRY")); bytes.Equal(keys, now) {
		t.Error("the data keys of the old files are still here")
	}
	hasKept(t, open(t, dir), 1)
}

// heapWatch is a context that measures the live heap while a rewrite asks it, once for each row.
type heapWatch struct {
	context.Context
	rows int
	peak uint64
}

func (w *heapWatch) Err() error {
	if w.rows%2000 == 0 {
		runtime.GC()
		w.peak = max(w.peak, heapBytes())
	}
	w.rows++
	return nil
}

func TestARewriteKeepsFewRowsInMemory(t *testing.T) {
	const dossiers, most = 1000, 48 << 20 // all rows at once would take twice that
	s := withDossiers(t, t.TempDir(), dossiers)
	runtime.GC()
	before := heapBytes()

	w := &heapWatch{Context: t.Context()}
	sure(t, s.Rewrite(w))
	if w.rows < dossiers {
		t.Fatalf("the heap was watched for only %d rows", w.rows)
	}
	if w.peak > before+most {
		t.Errorf("the heap grew from %d to %d MiB, want by at most %d", before>>20, w.peak>>20, most>>20)
	}
}

func TestUpdatesAndViewsGoOnDuringRewrites(t *testing.T) {
	s := open(t, t.TempDir())
	var work sync.WaitGroup
	var over atomic.Bool
	last := make([]int, 3)
	for w := range last {
		work.Go(func() {
			for n := 1; !over.Load() && !t.Failed(); n++ {
				name := func(n int) string { return fmt.Sprint(w, "/", n) }
				err := s.Update(t.Context(), func(tx *Tx) error {
					return errors.Join(rewritten.Put(tx, name(n), name(n)), rewritten.Delete(tx, name(n-1)))
				})
				err = errors.Join(err, s.View(func(tx *Tx) error {
					if all, err := rewritten.List(tx, fmt.Sprint(w, "/"), 9); err != nil || len(all) != 1 || all[0] != name(n) {
						return fmt.Errorf("after %s: %v: %w", name(n), all, err)
					}
					return nil
				}))
				if last[w] = n; err != nil {
					t.Error(err)
				}
			}
		})
	}
	ctx, stop := context.WithCancel(t.Context())
	work.Go(func() { s.Care().Patrol(ctx) })
	err := errors.Join(s.Rewrite(ctx), s.Rewrite(ctx))
	over.Store(true)
	stop()
	work.Wait()
	sure(t, err, s.Close())
	view(t, open(t, s.dir), func(tx *Tx) error {
		all, err := rewritten.List(tx, "", 9)
		if want := fmt.Sprintf("[0/%d 1/%d 2/%d]", last[0], last[1], last[2]); fmt.Sprint(all) != want {
			t.Errorf("%v, want %s", all, want)
		}
		return err
	})
}

// TestACrashInARewriteLeavesOneWholeDatabase lays out the folder as it is after each rename.
func TestACrashInARewriteLeavesOneWholeDatabase(t *testing.T) {
	old, next := t.TempDir(), t.TempDir()
	sure(t, withDeleted(t, old).Close(), os.CopyFS(next, os.DirFS(old)), os.Chmod(filepath.Join(next, secretFile), 0o600))
	s := open(t, next)
	sure(t, s.Rewrite(t.Context()), s.Close())
	renames := [][2]string{
		{"next.tmp", "next"}, {"heads", "replaced/heads"}, {"db", "replaced/db"}, {"next/db", "db"},
	}
	for done := range len(renames) + 1 {
		dir := t.TempDir()
		in := func(name string) string { return filepath.Join(dir, name) }
		sure(t, os.CopyFS(dir, os.DirFS(old)), os.Chmod(in(secretFile), 0o600), os.Mkdir(in("replaced"), 0o700),
			os.CopyFS(in("next.tmp/db"), os.DirFS(filepath.Join(next, "db"))))
		for _, r := range renames[:done] {
			sure(t, os.Rename(in(r[0]), in(r[1])))
		}
		s := open(t, dir)
		hasKept(t, s, min(uint64(done), 1))
		for _, name := range []string{"next.tmp", "next", "replaced"} {
			if _, err := os.Stat(in(name)); err == nil {
				t.Errorf("after %d renames, %s is left", done, name)
			}
		}
		sure(t, s.Close())
	}
}

func TestARewriteWaitsForRoomAndMakesNoReaderWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := withDeleted(t, t.TempDir())
		s.options.Free = func(string) (uint64, error) { return Reserve + 1, nil }
		if err := s.Rewrite(t.Context()); !errors.Is(err, ErrFull) {
			t.Errorf("without room: %v", err)
		}
		s.options.Free = nil
		view(t, s, func(*Tx) error {
			if err := s.Rewrite(t.Context()); !errors.Is(err, errReaders) {
				t.Errorf("under a reader that does not end: %v", err)
			}
			return nil
		})
		hasKept(t, s, 0)
		sure(t, s.Rewrite(t.Context()))
		hasKept(t, s, 1)
	})
}

func TestUpdatesGoOnWhileARewriteWaitsForAReader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := withDeleted(t, t.TempDir())
		rewritten := make(chan error)
		view(t, s, func(*Tx) error {
			go func() { rewritten <- s.Rewrite(t.Context()) }()
			time.Sleep(readersTime / 2)
			begun := time.Now()
			sure(t, s.Update(t.Context(), func(*Tx) error { return nil }))
			if waited := time.Since(begun); waited > 0 {
				t.Errorf("an update has waited for %v", waited)
			}
			return nil
		})
		sure(t, <-rewritten)
	})
}

func TestADumpHasTheDeletionsThatRewritesForgetUntilTheStoreIsClosed(t *testing.T) {
	s := open(t, t.TempDir())
	update(t, s, func(tx *Tx) error { return rewritten.Put(tx, "KEY-GONE", "a") })
	var first bytes.Buffer
	since, _, err := s.Dump(t.Context(), &first, 0)
	sure(t, err)

	update(t, s, func(tx *Tx) error { return rewritten.Delete(tx, "KEY-GONE") })
	sure(t, s.Rewrite(t.Context()), s.Rewrite(t.Context()))
	expect := func(when string, since uint64, earlier io.Reader, want bool) {
		t.Helper()
		var dump bytes.Buffer
		_, _, err := DumpAfter(t.Context(), s, &dump, earlier, since)
		if sure(t, err); strings.Contains(dump.String(), "KEY-GONE") != want {
			t.Errorf("%s: the dump has the deletion: %v, want %v", when, !want, want)
		}
	}
	expect("after the rewrites", since, nil, true)
	expect("from the start", 0, nil, false)
	if has, err := HasDeletions(s, since); !has {
		t.Errorf("the deletions are said to be gone: %v", err)
	}

	sure(t, s.Close())
	if bytes.Contains(remains(t, s.dir), []byte("KEY-GONE")) {
		t.Error("the files have the key")
	}
	s = open(t, s.dir)
	expect("after a start", since, nil, false)
	expect("beside the earlier dump", since, &first, true)
	if has, err := HasDeletions(s, since); has || err != nil {
		t.Errorf("the deletions are said to be there: %v", err)
	}
}

func TestOnlyTheNewestForgottenDeletionsAreKept(t *testing.T) {
	var f forgotten
	for version := range uint64(2*maxForgotten + 1) {
		f.add(deletion{version: version + 1})
	}
	if len(f.marks) != maxForgotten || f.floor != maxForgotten+1 || f.marks[maxForgotten-1].version != f.floor+1 {
		t.Errorf("%d marks after version %d", len(f.marks), f.floor)
	}
}

// Badger queues 100 ends of transactions, and empties that queue only while it is open.
func TestSnapshotsMayOutliveTheirDatabase(t *testing.T) {
	s := withDeleted(t, t.TempDir())

	var pins []func()
	for range 101 {
		update(t, s, func(tx *Tx) error { return rewritten.Put(tx, "c", "SHORT-KEPT") })
		pins = append(pins, s.Pin())
	}

	sure(t, s.Rewrite(t.Context()))
	for _, release := range pins {
		release()
	}

	hasKept(t, s, 1)
	sure(t, s.Close())
}
