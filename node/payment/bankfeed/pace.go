package bankfeed

import (
	"cmp"
	"net/http"
	"time"

	"motcua/node/base/httpclient"
)

const (
	// turnLength gives two requests a second. The third that SePay allows is left for clocks that differ.
	turnLength = 500 * time.Millisecond
	maxPause   = time.Hour   // bounds what an answer may ask for
	busyPause  = time.Minute // after a 429 that names no time
)

// round returns the time between two turns of an office, and where in it this office's turn lies.
func (f *Feed) round() (length, offset time.Duration) {
	place, of := 0, 1
	if !f.config.Alone && f.config.Place != nil {
		place, of = f.config.Place()
	}
	return max(f.provider.least, time.Duration(of)*turnLength), time.Duration(place) * turnLength
}

// turnFrom returns the first turn of this office that is not before t.
func (f *Feed) turnFrom(t time.Time) time.Time {
	length, offset := f.round()
	past := (time.Duration(t.UnixNano()) - offset) % length
	return t.Add((length - past) % length)
}

// Wait implements [reconcile.Feed]. A turn that was missed by more than a few seconds is given up: after a power cut
// all offices would be late together.
func (f *Feed) Wait() time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	now := f.config.Now()
	length, _ := f.round()
	if wait := f.due.Sub(now); wait < -5*time.Second || wait > maxPause+length { // the clock may have been set
		f.due = f.turnFrom(now)
	}
	return max(0, f.due.Sub(now))
}

// rest sets the next turn, after a request.
func (f *Feed) rest(pause time.Duration, busy bool) {
	if busy && pause <= 0 {
		pause = busyPause
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.due = f.turnFrom(f.config.Now().Add(min(max(pause, time.Second), maxPause)))
}

// retryAfter is the pause that an answer asks for, 0 for none. The second header is Casso's.
func retryAfter(h http.Header, now time.Time) time.Duration {
	return httpclient.RetryAfter(cmp.Or(h.Get("Retry-After"), h.Get("X-Rate-Limit-Retry-After-Seconds")), now)
}
