// Package job runs background jobs: it waits, wakes, retries, and remembers each job's last run and last error.
//
// A library describes its work as a [Job]: one pass, and when the next is due. A [Runner] gives each job a goroutine,
// so the passes of one job never overlap, and a slow or failing job holds up no other. [Backoff] is the project's one
// formula of back-off, for jobs and for single items alike.
//
// A runner stores nothing: after a start every job begins afresh. It uses package time alone, and so it works under
// testing/synctest. Loops that belong to a connection or a protocol are no jobs.
//
// The package stands here because replication, directory and node all use it.
package job

import (
	"context"
	"errors"
	"sync"
	"time"
)

// Job is work that is done again and again. Name is required, and either Do or Step.
//
// The context of a pass ends when the runner stops. An error is logged and shown to operators, so it must not hold
// personal data.
type Job struct {
	// Name is "area/work", such as "payment/transfers". It is unique in a runner.
	Name string

	// Do is one pass. The next is due Every after its end; with zero, only a wake-up starts the next.
	Do    func(context.Context) error
	Every time.Duration
	// Slowest makes Every double up to this limit, for as long as no wake-up comes. Zero keeps Every as it is.
	Slowest time.Duration
	// Step is a pass that says itself when the next is due. It takes the place of Do and Every.
	Step func(context.Context) (next time.Duration, err error)
	// Delay is the wait before the first pass.
	Delay time.Duration
	// Jitter shortens each wait by chance, by up to this part of it (0 to 1), so that machines do not act in step.
	Jitter float64

	// Wake returns a channel that ends the wait when it yields or is closed. It is called before each pass, so a
	// change during the pass is not missed.
	Wake func() <-chan struct{}
	// Gather is the wait between a wake-up and the pass, in which more work may come.
	Gather time.Duration
	// Rest is the least time between two passes that wake-ups start.
	Rest time.Duration

	// Retry gives the waits after failed passes. It grows only with waits that run out. With the zero value, the next
	// pass is due as after a success.
	Retry Backoff
	// Patient makes the job ignore wake-ups while it waits after a failure.
	Patient bool
	// Quiet logs errors at the level Debug. It suits a job that fails whenever the line is cut.
	Quiet bool

	// Records tells that a pass signs records or takes numbers. It then waits for [Runner.Hold].
	Records bool

	// Start is called once, before the Delay. Its error is recorded like that of a pass, and the job goes on.
	Start func(context.Context) error
	// Stop is called once, after the last pass.
	Stop func()
}

// ErrDone is returned by a pass to end its job. It is no failure.
var ErrDone = errors.New("the job is done")

// AtOnce is the period of a job whose pass does the waiting itself, as a long poll does.
const AtOnce time.Duration = -1

// Every returns a job that runs at once, and then again and again with a pause in between.
func Every(name string, pause time.Duration, do func(context.Context) error) Job {
	return Job{Name: name, Do: do, Every: pause}
}

// Signal wakes one job. Signals that the job has not taken yet count as one. The zero value is ready for use; do not
// copy it.
type Signal struct {
	once sync.Once
	sent chan struct{}
}

func (s *Signal) channel() chan struct{} {
	s.once.Do(func() { s.sent = make(chan struct{}, 1) })
	return s.sent
}

// Send wakes the job. It never waits.
func (s *Signal) Send() {
	select {
	case s.channel() <- struct{}{}:
	default:
	}
}

// Sent is the function for [Job.Wake].
func (s *Signal) Sent() <-chan struct{} { return s.channel() }
