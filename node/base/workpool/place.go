package workpool

import (
	"context"
	"slices"
	"sync"
	"time"

	"motcua/node/base/sorting"
)

// The bounds of a place.
const (
	maxWaiting = 128 // jobs
	maxWait    = 30 * time.Second
	// maxPaused bounds the jobs that hold their memory while others run. One visitor more may pause, for staff.
	maxPaused = 2
)

// place runs one job at a time.
type place struct {
	mu      sync.Mutex
	running *job
	waiting []*job // in their order
}

type job struct {
	Sender
	paused bool
	// rank orders the queue, lowest first. Its parts: 1 for a visitor; the jobs of the same session, and of the same
	// address, that were there before.
	rank   [3]int
	called chan error // nil when the place is the job's, ErrBusy when the job has lost its place in the queue
}

func newJob(s Sender) *job { return &job{Sender: s, called: make(chan error, 1)} }

// enter waits until the place is the job's.
func (p *place) enter(ctx context.Context, j *job) error {
	p.mu.Lock()
	p.enqueue(j, p.rankOf(j))
	p.mu.Unlock()
	return p.wait(ctx, j)
}

// pause lets the jobs go first that stand before a job that comes anew.
func (p *place) pause(ctx context.Context, j *job) error {
	p.mu.Lock()
	p.running = nil
	rank := p.rankOf(j)
	if p.count(func(x *job) bool { return x.paused }) >= maxPaused {
		rank[1] = -1 // before all others of its kind
	}
	j.paused = true
	p.enqueue(j, rank)
	p.mu.Unlock()
	return p.wait(ctx, j)
}

// leave takes a job from the place or from its queue.
func (p *place) leave(j *job) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.waiting = slices.DeleteFunc(p.waiting, func(x *job) bool { return x == j })
	if p.running == j {
		p.running = nil
		p.callNext()
	}
}

func (p *place) wait(ctx context.Context, j *job) error {
	timer := time.NewTimer(maxWait)
	defer timer.Stop()
	select {
	case err := <-j.called:
		return err
	case <-timer.C:
		return ErrBusy
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// The methods below are called with p.mu held.

func (p *place) rankOf(j *job) [3]int {
	if !j.Visitor {
		return [3]int{}
	}
	session := p.count(func(x *job) bool { return x.Sender == j.Sender })
	address := p.count(func(x *job) bool { return x.Visitor && x.Address == j.Address })
	return [3]int{1, session, address}
}

func (p *place) count(which func(*job) bool) (n int) {
	if p.running != nil && which(p.running) {
		n++
	}
	for _, j := range p.waiting {
		if which(j) {
			n++
		}
	}
	return n
}

// enqueue puts a job behind those of its rank. A full queue loses its last job, so that nobody can keep it full.
func (p *place) enqueue(j *job, rank [3]int) {
	j.rank = rank
	p.waiting = append(p.waiting, j)
	sorting.SortStableFunc(p.waiting, func(a, b *job) int { return slices.Compare(a.rank[:], b.rank[:]) })
	p.callNext()
	if len(p.waiting) > maxWaiting {
		p.waiting[maxWaiting].called <- ErrBusy
		p.waiting = slices.Delete(p.waiting, maxWaiting, maxWaiting+1)
	}
}

func (p *place) callNext() {
	if p.running == nil && len(p.waiting) > 0 {
		p.running = p.waiting[0]
		p.waiting = slices.Delete(p.waiting, 0, 1)
		p.running.called <- nil
	}
}
