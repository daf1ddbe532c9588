package job

import (
	"context"
	"log/slog"
	"runtime/pprof"
	"slices"
	"strings"
	"sync"
)

// Runner runs jobs and tells how they are. It is safe for concurrent use.
type Runner struct {
	// Offline tells whether a job's error only says that the machine is offline. It may be nil. Set it before any use.
	Offline func(error) bool
	// Hold comes before each pass of a job that writes records, and returns when that may begin or the context ends. It
	// may be nil. Set it before any use.
	Hold func(context.Context)

	log   *slog.Logger
	fatal func() bool

	mu      sync.Mutex
	records map[string]*record // by name
}

// NewRunner returns a runner without jobs. A nil log discards.
func NewRunner(log *slog.Logger) *Runner { return NewStrictRunner(log, func() bool { return false }) }

// NewStrictRunner returns a runner that lets the panic of a job end the process while fatal is true.
func NewStrictRunner(log *slog.Logger, fatal func() bool) *Runner {
	if log == nil {
		log = slog.New(slog.DiscardHandler)
	}
	return &Runner{log: log, fatal: fatal, records: map[string]*record{}}
}

// Run runs jobs on a runner of their own, whose status nobody asks for.
func Run(ctx context.Context, log *slog.Logger, jobs ...Job) { NewRunner(log).Run(ctx, jobs...) }

// Run runs jobs until ctx ends or all are done, and returns after their last passes. Further calls add further jobs.
// It panics if a name is used twice. Profiles show a job's name under the label "job".
func (r *Runner) Run(ctx context.Context, jobs ...Job) {
	var loops []*loop
	for _, j := range jobs {
		loops = append(loops, &loop{Job: j, record: r.add(j), fatal: r.fatal, hold: r.Hold})
	}
	var running sync.WaitGroup
	for _, l := range loops {
		running.Go(func() { pprof.Do(ctx, pprof.Labels("job", l.Name), l.run) })
	}
	running.Wait()
}

func (r *Runner) add(j Job) *record {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.records[j.Name] != nil {
		panic("job: two jobs are named " + j.Name)
	}
	r.records[j.Name] = &record{log: r.log, quiet: j.Quiet, offline: r.Offline, status: Status{Name: j.Name}}
	return r.records[j.Name]
}

// Hurry ends the present wait of each job as if its time had run out, or the next one of a job that is in a pass. Jobs
// that wait only for a wake-up go on waiting. It is for a simulation whose clock has skipped.
func (r *Runner) Hurry() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, rec := range r.records {
		rec.hurry.Send()
	}
}

// Status tells how each job is, in the order of their names.
func (r *Runner) Status() []Status {
	r.mu.Lock()
	defer r.mu.Unlock()
	all := make([]Status, 0, len(r.records))
	for _, rec := range r.records {
		all = append(all, rec.read())
	}
	slices.SortFunc(all, func(a, b Status) int { return strings.Compare(a.Name, b.Name) })
	return all
}
