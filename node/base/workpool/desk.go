package workpool

import (
	"context"
	"io"
	"sync/atomic"
	"time"

	"motcua/node/base/atom"
)

// Go has no priorities among goroutines. So work for which nobody stands at a counter looks, between its steps,
// whether an officer waits for a page.

// desk is what the pool knows of the requests of staff.
type desk struct {
	underWay atomic.Int32
	ended    atom.Pointer[time.Time] // of the last one
}

const lookEvery = 2 * time.Millisecond

// Attend notes a request of staff until done is called.
func (p *Pool) Attend() (done func()) {
	p.desk.underWay.Add(1)
	return func() {
		atom.Store(&p.desk.ended, new(time.Now()))
		p.desk.underWay.Add(-1)
	}
}

// GiveWay waits until no request of staff has been under way for a calm time, but no longer than atMost. So the work
// goes on however busy the desk is. Neither a request of staff nor a job of the pool may call it.
func (p *Pool) GiveWay(ctx context.Context, calm, atMost time.Duration) {
	for begun := time.Now(); p.desk.isBusy(calm) && time.Since(begun) < atMost && ctx.Err() == nil; {
		time.Sleep(max(lookEvery, calm/10))
	}
}

func (d *desk) isBusy(calm time.Duration) bool {
	if d.underWay.Load() > 0 {
		return true
	}
	ended := atom.Load(&d.ended)
	return ended != nil && time.Since(*ended) < calm
}

// A short step waits as long as a page may take. Its calm covers the moment between a form and the next page.
const stepCalm, stepPause = 5 * time.Millisecond, 50 * time.Millisecond

// BeforeStep is [Pool.GiveWay] for work that goes in steps of about a millisecond.
func (p *Pool) BeforeStep(ctx context.Context) { p.GiveWay(ctx, stepCalm, stepPause) }

// streamStep is in bytes. It leaves a stream 10 Mbit/s beside a desk that never rests.
const streamStep = 64 << 10

// Upload returns the body of a request as it is to be read: a visitor's gives way.
func (p *Pool) Upload(ctx context.Context, body io.ReadCloser) io.ReadCloser {
	if !senderOf(ctx).Visitor {
		return body
	}
	return &upload{body, p.Stream(ctx)}
}

// Stream returns a function to be told each time how many bytes a stream has moved. It gives way after each step.
func (p *Pool) Stream(ctx context.Context) (moved func(n int)) {
	step := 0
	return func(n int) {
		if step += n; step >= streamStep {
			step = 0
			p.BeforeStep(ctx)
		}
	}
}

type upload struct {
	io.ReadCloser
	moved func(int)
}

func (u *upload) Read(b []byte) (int, error) {
	n, err := u.ReadCloser.Read(b)
	u.moved(n)
	return n, err
}
