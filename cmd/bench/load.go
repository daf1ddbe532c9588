package bench

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// Op is one call of a client, 0 for the first; n grows by one with each of its calls.
type Op func(ctx context.Context, client int, n uint64) error

// rate has clients call op one after the other, each as soon as its last call has returned, and returns how many calls
// a second have returned in a time d that begins once they are all under way. Units: calls per second. The first call
// that fails is the error.
func rate(ctx context.Context, clients int, warm, d time.Duration, op Op) (float64, error) {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	var done atomic.Uint64
	var ended atomic.Bool
	var work sync.WaitGroup
	for c := range clients {
		work.Go(func() {
			for n := uint64(0); !ended.Load(); n++ {
				if err := op(ctx, c, n); err != nil {
					stop(err)
					return
				}
				done.Add(1)
			}
		})
	}
	pause(ctx, warm)
	before, begin := done.Load(), time.Now()
	pause(ctx, d)
	count, took := done.Load()-before, time.Since(begin)
	ended.Store(true)
	work.Wait()
	if err := context.Cause(ctx); err != nil {
		return 0, fmt.Errorf("%d clients: %w", clients, err)
	}
	return float64(count) / took.Seconds(), nil
}

// pause waits for d, or until ctx ends.
func pause(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}

// each calls f with 0 to n-1, a few at a time, and returns the first error. Once ctx has ended, it begins no
// further call, and fails.
func each(ctx context.Context, n, atOnce int, f func(i int) error) error {
	var work sync.WaitGroup
	var next atomic.Int64
	failed := make(chan error, atOnce)
	for range atOnce {
		work.Go(func() {
			for i := int(next.Add(1)) - 1; i < n && ctx.Err() == nil; i = int(next.Add(1)) - 1 {
				if err := f(i); err != nil {
					failed <- err
					return
				}
			}
		})
	}
	work.Wait()
	close(failed)
	return cmp.Or(<-failed, context.Cause(ctx))
}

// p99At makes calls at a fixed rate for a time, and returns the milliseconds within which 99 in 100 have returned.
// Each is timed from when it was due, so a stall counts for all the calls that it delays.
func p99At(ctx context.Context, perSecond float64, d time.Duration, op Op) (float64, error) {
	const clients = 32
	took, began := make([]float64, int(perSecond*d.Seconds())+1), time.Now()
	err := each(ctx, len(took), clients, func(i int) error {
		due := began.Add(time.Duration(float64(i) / perSecond * float64(time.Second)))
		time.Sleep(time.Until(due))
		err := op(ctx, i%clients, uint64(i/clients))
		took[i] = time.Since(due).Seconds() * 1000
		return err
	})
	slices.Sort(took)
	return took[(len(took)*99-1)/100], err
}
