package job

import (
	"cmp"
	"context"
	"errors"
	"runtime/debug"
	"time"
)

// afterPanic is the wait after a panic for a job that has neither a period nor a back-off.
const afterPanic = time.Minute

// loop is one job at work. It belongs to that job's goroutine.
type loop struct {
	Job
	record *record
	fatal  func() bool
	hold   func(context.Context)

	retried  time.Duration // the last wait after a failure that ran out; zero after a success
	idled    time.Duration // the last wait that ran out; zero after a wake-up
	woken    bool          // a wake-up has started the present pass
	restEnds time.Time
}

func (l *loop) run(ctx context.Context) {
	if l.Stop != nil {
		defer l.Stop()
	}
	wake := l.wakeUps()
	if l.Start != nil {
		_ = l.call(ctx, l.Start) // it is recorded
	}
	if l.Delay > 0 {
		l.wait(ctx, l.Delay, wake)
	}
	for l.mayPass(ctx) {
		wake = l.wakeUps()
		next, err := l.pass(ctx)
		switch {
		case errors.Is(err, ErrDone):
			return
		case err == nil:
			l.retried = 0
			l.wait(ctx, next, wake)
		default:
			l.backOff(ctx, next, wake)
		}
	}
}

// mayPass waits while the runner holds the job. It is false once ctx has ended.
func (l *loop) mayPass(ctx context.Context) bool {
	if l.Records && l.hold != nil && ctx.Err() == nil {
		l.hold(ctx)
	}
	return ctx.Err() == nil
}

func (l *loop) wakeUps() <-chan struct{} {
	if l.Wake == nil {
		return nil
	}
	return l.Wake()
}

// pass runs the job once, and returns when it is due again.
func (l *loop) pass(ctx context.Context) (next time.Duration, err error) {
	next = Backoff{First: l.Every, Max: l.Slowest}.Next(l.idled)
	do := l.Do
	if l.Step != nil {
		do = func(ctx context.Context) (err error) { next, err = l.Step(ctx); return err }
	}
	err = l.call(ctx, do)
	if _, panicked := errors.AsType[*panicError](err); panicked && next <= 0 {
		next = afterPanic
	}
	return next, err
}

// call calls a function of the job and records how it went. A panic becomes an error, unless it is fatal.
func (l *loop) call(ctx context.Context, do func(context.Context) error) (err error) {
	l.record.begin()
	defer func() {
		if value := recover(); value != nil {
			if l.fatal() {
				panic(value)
			}
			err = &panicError{value, debug.Stack()}
		}
		l.record.end(ctx, err)
	}()
	return do(ctx)
}

// backOff waits after a failure.
func (l *loop) backOff(ctx context.Context, next time.Duration, wake <-chan struct{}) {
	if l.Patient {
		wake = nil
	}
	next = cmp.Or(l.Retry.Next(l.retried), next)
	if ranOut := l.wait(ctx, next, wake); ranOut {
		l.retried = next
	}
}

// wait returns when the next pass is due, or ctx has ended. A wait of zero never runs out.
func (l *loop) wait(ctx context.Context, wait time.Duration, wake <-chan struct{}) (ranOut bool) {
	if wait < 0 {
		return true
	}
	if l.woken {
		l.woken, l.restEnds = false, time.Now().Add(l.Rest)
	}
	var due <-chan time.Time
	var hurried <-chan struct{}
	if wait > 0 {
		due, hurried = l.dueIn(Jitter(wait, l.Jitter)), l.record.hurry.Sent()
	}
	select {
	case <-due:
		l.idled = wait
		return true
	case <-hurried:
		l.idled = wait
		return true
	case <-wake:
		l.idled, l.woken = 0, true
		l.gather(ctx, max(l.Gather, time.Until(l.restEnds)))
	case <-ctx.Done():
	}
	return false
}

func (l *loop) gather(ctx context.Context, wait time.Duration) {
	if wait <= 0 {
		return
	}
	select {
	case <-l.dueIn(wait):
	case <-ctx.Done():
	}
}

func (l *loop) dueIn(wait time.Duration) <-chan time.Time {
	l.record.plan(time.Now().Add(wait))
	return time.After(wait)
}
