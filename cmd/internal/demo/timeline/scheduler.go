// Package timeline is the time of a made-up history. A [Timetable] counts its working time, and a [Scheduler] runs its
// stories in order while it skips a clock. Neither knows what the stories do.
package timeline

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"sync"
	"time"

	"motcua/directory"
)

// Wake is when a thread wants to go on.
type Wake struct {
	At time.Time
	// Counter names the office that gives a code in the next act, "" for none. It gives one at a time, so that every
	// run gives the same codes.
	Counter directory.OfficeCode
	// Alone keeps all other threads waiting meanwhile, and is never early.
	Alone bool
}

// ErrPresent ends a thread that has reached the present.
var ErrPresent = errors.New("the rest lies in the future")

// WaitFunc returns once the thread may go on, or with ErrPresent.
type WaitFunc func(Wake) error

// thread is a story or a routine.
type thread struct {
	name   string
	wake   Wake
	resume func() (Wake, bool)
	stop   func()
	ended  bool
	err    error
}

// window is how much too early a thread may go on, so that it runs beside others. That uses more processors than one,
// and lets commits share a write to the disk.
const window = 40 * time.Minute

// Scheduler is a discrete-event simulation: it skips the clock to the thread that comes first. The clock never skips
// while a thread runs.
type Scheduler struct {
	Present time.Time
	SkipTo  func(time.Time)
	waiting []*thread // by their times
}

// Spawn adds a thread, which begins at once.
func (sc *Scheduler) Spawn(name string, play func(WaitFunc) error) {
	t := &thread{name: name}
	t.resume, t.stop = iter.Pull(func(yield func(Wake) bool) {
		t.err = play(func(w Wake) error {
			if w.At.After(sc.Present) || !yield(w) {
				return ErrPresent
			}
			return nil
		})
	})
	sc.waiting = append(sc.waiting, t)
}

// Run ends when all threads have, or with the first that fails.
func (sc *Scheduler) Run(ctx context.Context) (err error) {
	for len(sc.waiting) > 0 && err == nil {
		err = cmp.Or(sc.resume(sc.takeBatch()), ctx.Err())
	}
	for _, t := range sc.waiting {
		t.stop()
	}
	return err
}

// takeBatch takes the first thread, and those that may run beside it.
func (sc *Scheduler) takeBatch() (batch []*thread) {
	first := sc.waiting[0].wake
	var passed []*thread
	n := 0
	for _, t := range sc.waiting {
		if n > 0 && (first.Alone || t.wake.Alone || t.wake.At.Sub(first.At) > window) {
			break
		}
		sameCounter := func(other *thread) bool { return other.wake.Counter == t.wake.Counter }
		if n++; t.wake.Counter != "" && slices.ContainsFunc(batch, sameCounter) {
			passed = append(passed, t)
		} else {
			batch = append(batch, t)
		}
	}
	sc.waiting = slices.Replace(sc.waiting, 0, n, passed...)
	return batch
}

// resume runs threads at the time of the first, until each waits again.
func (sc *Scheduler) resume(batch []*thread) (err error) {
	at := batch[0].wake.At
	if !at.IsZero() {
		sc.SkipTo(at)
	}
	var running sync.WaitGroup
	for _, t := range batch {
		running.Go(func() {
			next, goesOn := t.resume()
			t.wake, t.ended = next, !goesOn
		})
	}
	running.Wait()
	for _, t := range batch {
		if !t.ended {
			behind := func(other *thread, at time.Time) int { return cmp.Or(other.wake.At.Compare(at), -1) }
			i, _ := slices.BinarySearchFunc(sc.waiting, t.wake.At, behind)
			sc.waiting = slices.Insert(sc.waiting, i, t)
		} else if t.err != nil && !errors.Is(t.err, ErrPresent) {
			err = cmp.Or(err, fmt.Errorf("%s, on %s: %w", t.name, directory.DateOf(at), t.err))
		}
	}
	return err
}
