package cluster

import (
	"sync"
	"time"
)

// Raft's leader sends each follower two kinds of requests: heartbeats, and every 50 to 100 ms one that tells what is
// committed. The second kind keeps follower and lease alive too, unless it waits for a disk or after a failure. So a
// leader dozes while there are no entries and no failures: it sends few heartbeats. Followers notice its death
// no later.
const (
	dozeAfter = time.Second
	// After failures, Raft waits up to 10.24 s with the second kind. A follower that is back needs heartbeats meanwhile.
	dozeAfterFailure = 12 * time.Second
	// dozingHeartbeat stands in the place of heartbeat. Raft sends five to ten heartbeats in that time.
	dozingHeartbeat = 5 * time.Second
)

// doze knows whether the leader may doze. A nil doze does nothing.
type doze struct {
	setHeartbeat func(time.Duration)

	mu     sync.Mutex
	busy   int       // requests under way that may take long
	until  time.Time // before which it does not doze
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
		d.busy--
		d.extend(dozeAfter)
	}
}

// wake wakes the leader for a time.
func (d *doze) wake(lasting time.Duration) {
	if d == nil {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.extend(lasting)
	d.set(false)
}

func (d *doze) extend(by time.Duration) {
	if until := time.Now().Add(by); until.After(d.until) {
		d.until = until
	}
}

// look lets a leader doze that has been idle, and wakes a server that leads no more.
func (d *doze) look(leads bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if !leads {
		d.extend(dozeAfter)
	}
	d.set(d.busy == 0 && time.Now().After(d.until))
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
