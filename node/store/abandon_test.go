package store

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
)

func TestAnUpdateDoesNotRunAfterItsCallerGaveUp(t *testing.T) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		s, release := open(t, dir), make(chan struct{})
		for range 2 {
			go s.Update(t.Context(), func(*Tx) error { <-release; return nil })
			synctest.Wait()
		}
		ctx, giveUp := context.WithCancel(t.Context())
		answer := make(chan error)
		go func() { answer <- s.Update(ctx, func(*Tx) error { t.Error("it ran"); return nil }) }()
		synctest.Wait()
		release <- struct{}{} // the committer takes both that wait, and is held by the first of them
		synctest.Wait()
		giveUp()
		if err := <-answer; !errors.Is(err, context.Canceled) {
			t.Errorf("the caller got %v", err)
		}
		close(release)
		update(t, s, func(tx *Tx) error { return tx.Set("later", nil) })
	})
}
