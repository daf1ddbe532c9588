package tour

import (
	"sync/atomic"
	"time"
)

// Clock is the time of a tour. It runs as the machine's does, some way behind or ahead of it. It is safe for
// concurrent use.
//
// A skip moves the monotonic reading of its times too. So a node takes the skip for time that has passed, and does not
// doubt its clock. Timers keep their real pace.
type Clock struct{ ahead atomic.Int64 }

// Now is the time in the province.
func (c *Clock) Now() time.Time { return time.Now().Add(c.Ahead()) }

// Ahead is how far the clock is ahead of the machine's. It is negative while the history is made.
func (c *Clock) Ahead() time.Duration { return time.Duration(c.ahead.Load()) }

// skipTo moves the clock forward to a time, and leaves it alone if that has passed.
func (c *Clock) skipTo(t time.Time) { c.skipAhead(time.Until(t.Round(0))) }

// skipAhead puts the clock at least so far ahead of the machine's.
func (c *Clock) skipAhead(ahead time.Duration) {
	for {
		was := c.ahead.Load()
		if int64(ahead) <= was || c.ahead.CompareAndSwap(was, int64(ahead)) {
			return
		}
	}
}
