package backup

import (
	"context"
	"sync/atomic"
	"time"
)

// shortTurn is for how long a whole backup is sent or read while another waits for the guardian.
const shortTurn = 2 * time.Second

// turn is a lock that is held across calls to another machine. Unlike with a mutex, the wait for it can be cancelled,
// and virtual time passes meanwhile.
type turn struct {
	held    chan struct{}
	waiting atomic.Int32
}

func newTurn() *turn { return &turn{held: make(chan struct{}, 1)} }

func (t *turn) take(ctx context.Context) error {
	t.waiting.Add(1)
	defer t.waiting.Add(-1)

	select {
	case t.held <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (t *turn) release() { <-t.held }

// givingWay returns a function that a long transfer calls as it goes. It returns errNewer when another is to have the
// turn. The time counts from its first call, so that a transfer gets on even where connecting is slow.
func (t *turn) givingWay() func() error {
	var begun time.Time
	return func() error {
		if begun.IsZero() {
			begun = time.Now()
		}
		if t.waiting.Load() > 0 && time.Since(begun) >= shortTurn {
			return errNewer
		}
		return nil
	}
}
