package ratelimit

import (
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

var (
	start   = time.Unix(1_800_000_000, 0)
	steady  = &Rate{Burst: 3, Every: 4 * time.Second}
	slowing = &Backoff{Free: 3, First: 4 * time.Second, Most: 20 * time.Second, Ease: time.Hour}
	counted = &Quota{Most: 3, Per: 4 * time.Second}
)

// rush tries 20 uses at once, and returns how many are allowed.
func rush(l *Limiter, now time.Time, uses ...Use) int {
	var allowed atomic.Int32
	var all sync.WaitGroup
	for range 20 {
		all.Go(func() {
			if l.Allow(now, uses...) {
				allowed.Add(1)
			}
		})
	}
	all.Wait()
	return int(allowed.Load())
}

func TestTheWaitsOfEachRule(t *testing.T) {
	for u, want := range map[Use][]float64{
		steady.Of("a"): {0, 0, 0, 4, 4, 4, 4}, slowing.Of("a"): {0, 0, 0, 4, 8, 16, 20},
		counted.Of("a"): {0, 0, 0, 4, 0, 0, 4},
	} {
		l, now, waits := new(Limiter), start, []float64{}
		for range want {
			wait := l.Take(now, u)
			waits, now = append(waits, wait.Seconds()), now.Add(wait)
			if wait > 0 && (l.Allow(now.Add(-time.Second), u) || !l.Allow(now, u)) {
				t.Errorf("%T: the wait of %v is not the true one", u.rule, wait)
			}
		}
		if !slices.Equal(waits, want) {
			t.Errorf("%T waits %v seconds, want %v", u.rule, waits, want)
		}
	}
}

func TestWhatHoldsForEveryRule(t *testing.T) {
	for _, r := range []Rule{steady, slowing, counted} {
		l, u := new(Limiter), Use{r, "a"}
		allows := func(when string, want int, now time.Time, uses ...Use) {
			t.Helper()
			if n := rush(l, now, uses...); n != want {
				t.Errorf("%T %s: %d are allowed, want %d", r, when, n, want)
			}
		}
		allows("at first", 3, start, u)
		allows("together with one that waits", 0, start, Use{r, "b"}, u)
		allows("for another name", 3, start, Use{r, "b"})
		l.Undo(start, u)
		allows("after one was undone", 1, start, u)
		l.Undo(start, u, u, u, u, u)
		allows("after too many were undone", 3, start, u)
		l.Reset(u)
		allows("after a reset", 3, start, u)
		allows("a day later", 3, start.Add(24*time.Hour), u)
		allows("with the clock set back", 0, start, u)
		if !l.Allow(start.Add(4*time.Second), u) {
			t.Errorf("%T: a clock that was set back prolongs the wait", r)
		}
	}
}

func TestAnAmountMayPassItsQuotaOnce(t *testing.T) {
	var l Limiter
	got := []bool{
		l.Spend(start, counted, "a", 2), l.Spend(start, counted, "a", 9), l.Spend(start, counted, "a", 0),
		l.Spend(start.Add(counted.Per), counted, "a", 2),
	}
	if !slices.Equal(got, []bool{true, false, false, true}) {
		t.Errorf("some is left: %v", got)
	}
}

func TestAFloodOfNamesBuysNoGuessesAndFillsNoMemory(t *testing.T) {
	for _, strict := range []bool{false, true} {
		l, refused := &Limiter{Strict: strict}, false
		rush(l, start, slowing.Of("guessed"))
		for i := range 3 * MaxNames {
			refused = !l.Allow(start, slowing.Of(strconv.Itoa(i))) || refused
		}
		if again := l.Allow(start, slowing.Of("guessed")); again || len(l.counts) > MaxNames || refused != strict {
			t.Errorf("strict %v: guesses again %v, %d names, others refused %v", strict, again, len(l.counts), refused)
		}
	}
}
