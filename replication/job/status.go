package job

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"strings"
	"sync"
	"time"
)

// Status is how a job is. Times are by the machine's clock.
type Status struct {
	Name string `json:"name"`
	// Last is when the last pass ended; zero before the first.
	Last time.Time `json:"last,omitzero"`
	// Running is when the present pass began; zero between passes.
	Running time.Time `json:"running,omitzero"`
	// Next is when the next pass is due at the latest. It is zero during a pass, and if only a wake-up starts one.
	Next time.Time `json:"next,omitzero"`
	// Done is set when the job has finished its work for good.
	Done bool `json:"done,omitempty"`
	// Failures counts the last passes that have failed in a row; 0 if the last one went well.
	Failures int `json:"failures"`
	// Error is the last error, on one line and cut short, and ErrorAt its time. They stay after a success.
	Error   string    `json:"error,omitempty"`
	ErrorAt time.Time `json:"errorAt,omitzero"`
	// Offline is set if the last pass has failed only because the machine was offline: see [Runner.Offline].
	Offline bool `json:"offline,omitempty"`
}

const (
	maxError = 300       // characters in a Status
	logAgain = time.Hour // at the soonest, for another error of a job that has not recovered
)

// record keeps the status of one job, and logs its failures.
type record struct {
	log     *slog.Logger
	quiet   bool
	offline func(error) bool
	hurry   Signal

	mu     sync.Mutex
	status Status
	err    error // of the last pass that failed
	// What was logged since the last success.
	logged   string
	loggedAt time.Time
	panicked bool
}

func (r *record) read() Status {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.status
	s.Offline = s.Failures > 0 && (s.Offline || r.isOffline()) // a job may fail before the outage is noticed
	return s
}

func (r *record) isOffline() bool { return r.offline != nil && r.offline(r.err) }

func (r *record) plan(next time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.status.Next = next
}

func (r *record) begin() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.status.Running, r.status.Next = time.Now(), time.Time{}
}

// end notes how a pass went. An error that comes when the runner stops is no failure, unless it is a panic.
func (r *record) end(ctx context.Context, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.status.Running, r.status.Last, r.status.Done = time.Time{}, time.Now(), errors.Is(err, ErrDone)
	p, panicked := errors.AsType[*panicError](err)
	switch {
	case err == nil || r.status.Done:
		r.succeed()
	case panicked:
		r.fail(err)
		r.logPanic(p)
	case ctx.Err() == nil:
		r.fail(err)
		r.logError(err)
	}
}

func (r *record) succeed() {
	if r.logged != "" || r.panicked {
		r.log.Info("job works again", "job", r.status.Name, "count", r.status.Failures)
	}
	r.status.Failures, r.logged, r.panicked = 0, "", false
}

func (r *record) fail(err error) {
	text := []rune(strings.ReplaceAll(err.Error(), "\n", "; "))
	if len(text) > maxError {
		text = append(text[:maxError-1], '…')
	}
	r.err = err
	r.status.Offline = r.isOffline()
	r.status.Failures++
	r.status.Error, r.status.ErrorAt = string(text), r.status.Last
}

// logError warns of the first error after a success. It warns again only of another error, and not soon.
func (r *record) logError(err error) {
	level := slog.LevelDebug
	if !r.quiet && (r.logged == "" || r.logged != r.status.Error && time.Since(r.loggedAt) >= logAgain) {
		level, r.logged, r.loggedAt = slog.LevelWarn, r.status.Error, time.Now()
	}
	r.log.Log(context.Background(), level, "job failed", "job", r.status.Name, "err", err)
}

// logPanic logs the first panic after a success.
func (r *record) logPanic(p *panicError) {
	if !r.panicked {
		r.panicked = true
		r.log.Error("job panicked", "job", r.status.Name, "err", p.value, "stack", string(p.stack))
	}
}

// panicError is a panic in a pass.
type panicError struct {
	value any
	stack []byte
}

// Error leaves out a value that the program has chosen, for that may be any data.
func (p *panicError) Error() string {
	if err, ok := p.value.(runtime.Error); ok {
		return fmt.Sprintf("panic: %v; see the log", err)
	}
	return "panic; see the log"
}
