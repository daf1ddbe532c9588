package cluster

import (
	"sync"
	"time"
)

// Raft's leader sends each follower two kinds of requests: heartbeats, and every 50 to 100 ms one that tells what is
// committed. The second kind keeps follower and lease alive too, unless it waits for a disk or after a failure. So a
// leader dozes while there are no entries and no failures: it sends a third as many requests, and is missed as soon.
const (
	dozeAfter = time.Second
	// dozingHeartbeat stands in the place of heartbeat. Raft sends five to ten heartbeats in that time.
	dozingHeartbeat = 5 * time.Second
)

// doze knows whether the leader may doze. A nil doze does nothing.
type doze struct {
	setHeartbeat func(time.Duration)

	mu     sync.Mutex
	busy   int       // requests under way that may take long
	last   time.Time // when one of them ended
	dozing bool
}

// work wakes the leader, and keeps it awake until done is called.
func (d *doze) work() (done func()) {
	if d == nil {
		return func() {}
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.busy++
	d.set(false)
	return func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.busy, d.last = d.busy-1, time.Now()
	}
}

// look lets a leader doze that has been idle, and wakes a server that leads no more.
func (d *doze) look(leads bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if !leads {
		d.last = time.Now()
	}
	d.set(d.busy == 0 && time.Since(d.last) >= dozeAfter)
}

func (d *doze) set(dozing bool) {
	switch {
	case dozing == d.dozing:
	case dozing:
		d.setHeartbeat(dozingHeartbeat)
	default:
		d.setHeartbeat(heartbeat)
	}
	d.dozing = dozing
}
