package job

import (
	"math/rand/v2"
	"time"
)

// Backoff is a wait that begins at First and doubles up to Max. Without Max it stays at First.
type Backoff struct {
	First, Max time.Duration
}

// Next returns the wait that follows another. Pass zero for the first.
func (b Backoff) Next(last time.Duration) time.Duration {
	if b.Max == 0 {
		return b.First
	}
	return min(max(2*last, b.First), b.Max)
}

// After returns the wait after so many failures in a row; zero after none.
func (b Backoff) After(failures int) (wait time.Duration) {
	for range failures {
		if wait = b.Next(wait); wait >= b.Max {
			break
		}
	}
	return wait
}

// Jitter shortens a wait by chance, by less than a part of it (0 to 1).
func Jitter(wait time.Duration, part float64) time.Duration {
	return wait - time.Duration(float64(wait)*part*rand.Float64())
}
