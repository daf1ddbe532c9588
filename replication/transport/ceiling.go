package transport

import (
	"sync"
	"time"

	"golang.org/x/time/rate"

	"motcua/replication"
)

// Ceilings bound the bytes per second that a link sends as bulk: by lanes, every packet counted, those that are sent
// again too, and by plain streams that [Transport.BeginBulk] opened, without what QUIC or TCP adds. 0: no bound.
type Ceilings struct {
	All int64                      // to all peers together
	To  map[replication.Name]int64 // to single peers
}

// The grain of ceilings.
const (
	ceilingStep = 4 << 10 // bytes that are let through at a time, so that all who wait get the same
	// worth of bytes that may be made up for, so that late timers do not slow us down
	ceilingSlack = 50 * time.Millisecond
)

// SetCeilings puts other bounds in force, also for what is under way.
func (l *Transport) SetCeilings(c Ceilings) {
	l.lanes.roof.mu.Lock()
	defer l.lanes.roof.mu.Unlock()
	l.lanes.roof.all = ceiling(c.All)
	l.lanes.roof.to = map[replication.Name]*rate.Limiter{}
	for name, perSecond := range c.To {
		l.lanes.roof.to[name] = ceiling(perSecond)
	}
}

// roof keeps bulk under the ceilings.
type roof struct {
	mu  sync.Mutex
	all *rate.Limiter
	to  map[replication.Name]*rate.Limiter
}

// take counts at most ceilingStep bytes for a peer and returns when the next may go; the past: now.
func (r *roof) take(now time.Time, to replication.Name, bytes int) (next time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, c := range [...]*rate.Limiter{r.all, r.to[to]} {
		if c == nil {
			continue
		}
		if at := now.Add(c.ReserveN(now, bytes).DelayFrom(now)); at.After(next) {
			next = at
		}
	}
	return next
}

// pace lets bytes of a plain stream to a peer through step by step.
func (r *roof) pace(s *Stream, to replication.Name, bytes int) error {
	for ; bytes > 0; bytes -= ceilingStep {
		wait := time.Until(r.take(time.Now(), to, min(bytes, ceilingStep)))
		if wait <= 0 {
			continue
		}
		select {
		case <-time.After(wait):
		case <-s.Done():
			return ErrClosed
		}
	}
	return nil
}

// ceiling allows so many bytes a second. For 0 it is nil: no bound.
func ceiling(perSecond int64) *rate.Limiter {
	if perSecond <= 0 {
		return nil
	}
	return rate.NewLimiter(rate.Limit(perSecond), max(ceilingStep, int(ceilingSlack.Seconds()*float64(perSecond))))
}
