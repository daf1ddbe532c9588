package store

import (
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"

	"motcua/replication/storage/disk"
)

func setUnsynced(t *testing.T, s *Store, name, value string) {
	t.Helper()
	sure(t, UpdateUnsynced(t.Context(), s, func(tx *Tx) error { return tx.Set(name, []byte(value)) }))
}

func settingIn(t *testing.T, s *Store, name string) (value string) {
	t.Helper()
	view(t, s, func(tx *Tx) error {
		b, _, err := tx.Get(name)
		value = string(b)
		return err
	})
	return value
}

func countCommits(t *testing.T, dir string) *atomic.Int64 {
	var commits atomic.Int64
	t.Cleanup(disk.Watch(dir, func(path string, err error) error {
		if path == dir {
			commits.Add(1)
		}
		return err
	}))
	return &commits
}

func TestAnUnsyncedUpdateIsReadAtOnceAndCostsNoSync(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir)
	commits := countCommits(t, dir)
	setUnsynced(t, s, "cursor", "1")
	setUnsynced(t, s, "cursor", "2")

	if got := settingIn(t, s, "cursor"); got != "2" {
		t.Errorf("cursor = %q, want 2", got)
	}
	if got := commits.Load(); got != 0 {
		t.Errorf("commits = %d, want 0", got)
	}
	if got := settingIn(t, open(t, copyFolder(t, dir)), "cursor"); got != "" {
		t.Errorf("cursor after a power cut = %q, want none", got)
	}
}

func TestAnUnsyncedUpdateReachesTheDisk(t *testing.T) {
	for name, then := range map[string]func(*testing.T, *Store){
		"with an update that only reads": func(t *testing.T, s *Store) { update(t, s, func(*Tx) error { return nil }) },
		"when the store closes":          func(t *testing.T, s *Store) { sure(t, s.Close()) },
		"in a rewrite":                   func(t *testing.T, s *Store) { sure(t, s.Rewrite(t.Context())) },
		"when too much waits": func(t *testing.T, s *Store) {
			for i := range maxUnsyncedKeys {
				setUnsynced(t, s, fmt.Sprint("other/", i), "")
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			s := open(t, dir)
			setUnsynced(t, s, "cursor", "1")
			then(t, s)

			if got := settingIn(t, open(t, copyFolder(t, dir)), "cursor"); got != "1" {
				t.Errorf("cursor after a power cut = %q, want 1", got)
			}
		})
	}
}

func TestUpdatesOfBothKindsFormOneSequence(t *testing.T) {
	const writers, each = 4, 50
	const counter Book[int] = "test/counter"
	add := func(tx *Tx) error {
		n, _, err := counter.Get(tx, "")
		if err != nil {
			return err
		}
		return counter.Put(tx, "", n+1)
	}

	dir := t.TempDir()
	s := open(t, dir)
	var group sync.WaitGroup
	for writer := range writers {
		group.Go(func() {
			for i := range each {
				var err error
				if (i+writer)%3 == 0 {
					err = s.Update(t.Context(), add)
				} else {
					err = UpdateUnsynced(t.Context(), s, add)
				}
				if err != nil {
					t.Error(err)
				}
			}
		})
	}
	group.Wait()
	update(t, s, add)

	view(t, open(t, copyFolder(t, dir)), func(tx *Tx) error {
		n, _, err := counter.Get(tx, "")
		if want := writers*each + 1; n != want {
			t.Errorf("counter after a power cut = %d, want %d", n, want)
		}
		return err
	})
}

func TestACommitKeepsAnUnsyncedUpdateJustBeforeIt(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // so the second update comes before the first is shown
	s := open(t, t.TempDir())
	c := &committer{s: s} // the store's own has nothing to do

	for _, name := range []string{"unsynced", "synced"} {
		set := func(tx *Tx) error { return tx.Set(name, []byte("kept")) }
		c.run(&job{fn: set, unsynced: name == "unsynced", done: make(chan answer, 1)})
		c.flush()
	}
	c.awaitWrite()

	if got := settingIn(t, s, "unsynced"); got != "kept" {
		t.Errorf("the unsynced value = %q, want it kept", got)
	}
}
