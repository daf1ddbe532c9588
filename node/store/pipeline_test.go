package store

import (
	"errors"
	"syscall"
	"testing"
	"testing/synctest"

	"motcua/replication/storage/disk"
)

// slowDisk holds the next sync of a store back, until it is given its outcome.
func slowDisk(t *testing.T, s *Store) chan<- error {
	outcome, first := make(chan error), true
	t.Cleanup(disk.Watch(s.dir, func(_ string, err error) error {
		if first {
			first, err = false, <-outcome
		}
		return err
	}))
	return outcome
}

// begin starts an update that adds a letter to one setting, and returns when nothing moves any more.
func begin(t *testing.T, s *Store, letter string) (answer <-chan error, saw *string) {
	done, saw := make(chan error, 1), new("it has not run")
	go func() {
		done <- s.Update(t.Context(), func(tx *Tx) error {
			old, _, err := tx.Get("word")
			*saw = string(old)
			return errors.Join(err, tx.Set("word", append(old, letter...)))
		})
	}()
	synctest.Wait()
	return done, saw
}

func wordIn(t *testing.T, s *Store) string {
	var word []byte
	view(t, s, func(tx *Tx) (err error) { word, _, err = tx.Get("word"); return err })
	return string(word)
}

func TestUpdatesRunWhileTheDiskIsWaitedFor(t *testing.T) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		s := open(t, dir)
		sync := slowDisk(t, s)
		first, _ := begin(t, s, "a")
		second, saw := begin(t, s, "b")
		if *saw != "a" {
			t.Errorf("the second update saw %q", *saw)
		}
		if word := wordIn(t, s); len(first)+len(second) > 0 || word != "" {
			t.Errorf("before the sync, %d updates are answered and a reader sees %q", len(first)+len(second), word)
		}
		sync <- nil
		if err := errors.Join(<-first, <-second); err != nil || wordIn(t, s) != "ab" {
			t.Errorf("after the sync a reader sees %q: %v", wordIn(t, s), err)
		}
	})
}

// Who is refused looks again, and must then find why: a form that was sent twice gets its first answer that way.
func TestARefusalWaitsForItsGround(t *testing.T) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		s := open(t, dir)
		sync := slowDisk(t, s)
		begin(t, s, "a")
		seen := make(chan string, 1)
		go func() {
			if err := s.Update(t.Context(), func(*Tx) error { return ErrTaken }); !errors.Is(err, ErrTaken) {
				t.Errorf("the refused update got %v", err)
			}
			seen <- wordIn(t, s)
		}()
		synctest.Wait()
		sync <- nil
		if word := <-seen; word != "a" {
			t.Errorf("after its refusal the caller sees %q", word)
		}
	})
}

// An update that only reads is answered with the one that it has read: its caller may pass on what it saw.
func TestWhatBuildsOnAFailedCommitFails(t *testing.T) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		s := open(t, dir)
		sync := slowDisk(t, s)
		first, _ := begin(t, s, "a")
		reader := make(chan error, 1)
		go func() { reader <- s.Update(t.Context(), func(*Tx) error { return nil }) }()
		synctest.Wait()
		sync <- syscall.EIO
		if first, reader := <-first, <-reader; !errors.Is(first, ErrUnsure) || reader == nil {
			t.Errorf("the first update got %v, and the one behind it %v", first, reader)
		}
	})
}
