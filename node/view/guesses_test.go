package view

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// TestGuessingAtOnce: tries that come together are not one try, and asking for many codes gives no new ones.
func TestGuessingAtOnce(t *testing.T) {
	var g Guesses
	now := time.Now()
	var let atomic.Int32
	var wg sync.WaitGroup
	for range 100 {
		wg.Go(func() {
			if g.Try("code", now) {
				let.Add(1)
			}
		})
	}
	wg.Wait()
	if let.Load() != maxGuesses {
		t.Errorf("%d of 100 tries at once, want %d", let.Load(), maxGuesses)
	}
	for i := range 10_000 {
		g.Try(fmt.Sprint(i), now)
	}
	if g.Try("code", now) {
		t.Error("new tries after asking for many other codes")
	}
	for i := range 2 * maxGuessed {
		g.Try(fmt.Sprint(i), now)
	}
	if len(g.tried) > maxGuessed {
		t.Errorf("%d codes remembered", len(g.tried))
	}
}
