package clonecheck

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"motcua/replication"
	"motcua/replication/job"
	"motcua/replication/transport"
)

// The pauses between two attempts at one arbiter: each is twice the one before.
const (
	firstPause = time.Second
	lastPause  = time.Minute
)

// Claim is a machine's side.
type Claim struct {
	link      *transport.Transport
	started   time.Time // by the machine's clock
	made      time.Time // for its monotonic reading
	rank      int64
	arbiters  func() []replication.Name
	answered  chan struct{}
	once      sync.Once
	hurried   chan struct{} // closed by Confirm
	confirmed atomic.Bool
	request   atomic.Pointer[request]
	changed   job.Signal
}

// request lasts until the claim is renewed.
type request struct {
	ctx      context.Context
	cancel   func()
	answered job.Signal
}

func newRequest() *request {
	ctx, cancel := context.WithCancel(context.Background())
	return &request{ctx: ctx, cancel: cancel}
}

// NewClaim prepares the claim of a machine that started at a time. Arbiters is asked often and must not block.
func NewClaim(l *transport.Transport, started time.Time, arbiters func() []replication.Name) *Claim {
	c := &Claim{
		link: l, started: started, made: time.Now(), arbiters: arbiters,
		answered: make(chan struct{}), hurried: make(chan struct{}),
	}
	c.request.Store(newRequest())
	return c
}

// Outrank gives the claim a rank, before Hold. A machine of a higher rank keeps the seat, whenever it started. The
// rank travels as age, so arbiters of every version judge alike.
func (c *Claim) Outrank(rank int64) { c.rank = rank }

// rankAge is what one rank adds to the age: more than a machine runs without a restart.
const rankAge = 3 * 365 * 24 * time.Hour

func (c *Claim) self() Machine {
	age := time.Since(c.made).Milliseconds() + c.rank*rankAge.Milliseconds()
	return Machine{Started: c.started.UnixMilli(), Age: age}
}

// Await returns once an arbiter has given the seat or has said that it keeps no seats, or when ctx ends.
func (c *Claim) Await(ctx context.Context) {
	select {
	case <-c.answered:
	case <-ctx.Done():
	}
}

// Confirm has [Claim.Hold] ask the arbiters at once, and waits for the seat for a time at most. Only the first call
// does so.
func (c *Claim) Confirm(ctx context.Context, wait time.Duration) {
	if c.confirmed.Swap(true) {
		return
	}
	close(c.hurried)

	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	c.Await(ctx)
}

// Renew has [Claim.Hold] give up its seats and ask again, and waits for one for a time at most. A machine that was
// cloned with its memory believes that it has the seats of the original.
func (c *Claim) Renew(ctx context.Context, wait time.Duration) {
	next := newRequest()
	c.request.Swap(next).cancel()

	select {
	case <-next.answered.Sent():
	case <-ctx.Done():
	case <-time.After(wait):
	}
}

// Changed yields when a seat is lost, or is given after an attempt that has ended. It serves one receiver.
func (c *Claim) Changed() <-chan struct{} { return c.changed.Sent() }

// Hold keeps the seats. It returns the machine that started first when this one is to stop, and nil when ctx ends.
// Second is called with a machine that was told to stop in favour of this one.
func (c *Claim) Hold(ctx context.Context, second func(Machine)) *Machine {
	var work sync.WaitGroup
	defer work.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	notices, asked := make(chan notice), map[replication.Name]bool{}
	for {
		for _, name := range c.arbiters() {
			if !asked[name] {
				asked[name] = true
				work.Go(func() { c.keepAt(ctx, name, notices) })
			}
		}
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(lastPause):
		case n := <-notices:
			if n.Kind == stop {
				return &n.Other
			}
			second(n.Other)
		}
	}
}

func (c *Claim) keepAt(ctx context.Context, arbiter replication.Name, notices chan<- notice) {
	retry := job.Backoff{First: firstPause, Max: lastPause}
	hurried := c.hurried
	var last *request
	for pause := retry.First; ctx.Err() == nil; pause = retry.Next(pause) {
		r := c.request.Load()
		if slices.Contains(c.arbiters(), arbiter) && c.sitAt(ctx, arbiter, r, r == last, notices) {
			pause = firstPause
			if r.ctx.Err() == nil {
				c.changed.Send()
			}
		}
		last = r

		select {
		case <-r.ctx.Done():
		case <-ctx.Done():
		case <-hurried:
			hurried = nil
		case <-time.After(pause):
		}
	}
}

// sitAt asks for a seat and keeps it until its stream ends. It tells whether it had the seat.
func (c *Claim) sitAt(
	ctx context.Context, arbiter replication.Name, req *request, again bool, notices chan<- notice,
) (sat bool) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(req.ctx, cancel)()

	answered := func() {
		c.once.Do(func() { close(c.answered) })
		req.answered.Send()
	}
	s, err := c.link.Dial(ctx, arbiter, Protocol)
	if err != nil {
		return false
	}
	defer s.Close()
	defer context.AfterFunc(ctx, s.Cancel)()
	for err = s.Send(c.self()); err == nil; {
		var n notice
		if s.Receive(&n, maxMessage) != nil {
			break
		}
		switch n.Kind {
		case seated:
			sat = true
			answered()
			if again {
				c.changed.Send()
			}
		case rollCall:
			err = s.Send(c.self())
		case stop, stopped:
			select {
			case notices <- n:
			case <-ctx.Done():
			}
		}
	}
	return sat
}
