package middleware

import (
	"net/http"
	"sync/atomic"
	"time"

	"motcua/node/base/atom"
)

const (
	// deskIdleAfter is for how long the public is paced after a request of staff.
	deskIdleAfter = 5 * time.Minute
	// A request that takes longer than its lease is taken to wait for a network or a disk. It goes on, but holds
	// nobody up.
	staffLease  = 50 * time.Millisecond
	publicLease = 5 * time.Millisecond
	// A lane pauses each time it has been used for timeSlice: for minPause, and up to maxPause while staff wait.
	timeSlice = time.Millisecond
	minPause  = 200 * time.Microsecond
	maxPause  = 20 * time.Millisecond
	// maxQueueTime is the longest wait for a lane. After it, a request is served without one.
	maxQueueTime = 2 * time.Second
)

// DeskPriority is middleware that lets the requests of staff go before all others. It refuses no request.
//
// Go has no priorities among goroutines, and seldom polls the network while any of them can run. So under a flood, a
// request of staff has waited behind all others before a handler sees it. Therefore the public is paced for as long
// as the desk is in use: its requests queue for a few lanes, and the lanes pause. In each pause the runtime finds
// new requests, even with one processor.
//
// The first request of an idle desk does wait behind the flood. Offices on one host are processes, and each paces
// only its own visitors.
type DeskPriority struct {
	next    http.Handler
	isStaff func(*http.Request) bool

	lanes        chan time.Duration // the free lanes, each as the time that it was used since its last pause
	staffWaiting atomic.Int32       // requests within their lease
	staffSeen    atom.Pointer[time.Time]
}

// NewDeskPriority gives the public a lane for every second processor, and at least one.
func NewDeskPriority(next http.Handler, isStaff func(*http.Request) bool, processors int) *DeskPriority {
	p := &DeskPriority{next: next, isStaff: isStaff, lanes: make(chan time.Duration, max(1, processors/2))}
	for range cap(p.lanes) {
		p.lanes <- 0
	}
	return p
}

func (p *DeskPriority) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch {
	case p.isStaff(r):
		done := p.admitStaff()
		defer done()
	case p.deskInUse():
		done := p.admitPublic()
		defer done()
	}

	p.next.ServeHTTP(w, r)
}

func (p *DeskPriority) deskInUse() bool {
	seen := atom.Load(&p.staffSeen)
	return seen != nil && time.Since(*seen) < deskIdleAfter
}

// admitStaff never waits.
func (p *DeskPriority) admitStaff() (done func()) {
	atom.Store(&p.staffSeen, new(time.Now()))
	p.staffWaiting.Add(1)
	return lease(staffLease, func() { p.staffWaiting.Add(-1) })
}

// admitPublic waits for a lane, in the order of arrival. A cancelled request waits too, so that hanging up is no way
// past the queue.
func (p *DeskPriority) admitPublic() (done func()) {
	select {
	case used := <-p.lanes:
		began := time.Now()
		return lease(publicLease, func() { p.releaseLane(used + time.Since(began)) })
	case <-time.After(maxQueueTime):
		return func() {}
	}
}

func (p *DeskPriority) releaseLane(used time.Duration) {
	if used < timeSlice {
		p.lanes <- used
		return
	}
	p.pauseLane(time.Now().Add(maxPause))
}

// pauseLane returns at once. It frees a lane after minPause if no staff wait then, and at the deadline in any case.
func (p *DeskPriority) pauseLane(deadline time.Time) {
	time.AfterFunc(minPause, func() {
		if p.staffWaiting.Load() > 0 && time.Now().Before(deadline) {
			p.pauseLane(deadline)
			return
		}
		p.lanes <- 0
	})
}

// lease calls release once: when done is called, or when the term is over.
func lease(term time.Duration, release func()) (done func()) {
	expiry := time.AfterFunc(term, release)
	return func() {
		if expiry.Stop() {
			release()
		}
	}
}
