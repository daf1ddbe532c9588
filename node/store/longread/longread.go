// Package longread keeps requests from reading all records of an office. In a small office a request does that
// itself. In a large one it leaves the work to a job, and its page says that this is under way.
package longread

import (
	"context"
	"fmt"
	"sync"

	"motcua/node/store"
	"motcua/replication/job"
)

// MaxRows is how many dossiers a small office has at most.
const MaxRows = 1000

// IsLarge tells whether an office has more dossiers than a request may read.
func IsLarge(s *store.Store) (large bool, _ error) {
	err := s.View(func(t *store.Tx) error {
		n, err := t.Rows().Count(store.List{Names: []string{store.ListAll}})
		large = n > MaxRows
		return err
	})
	if err != nil {
		return false, fmt.Errorf("count the dossiers: %w", err)
	}
	return large, nil
}

// Reader does one such piece of work at a time. It is safe for concurrent use.
type Reader struct {
	Store *store.Store

	mu      sync.Mutex
	ordered func(context.Context) error // nil while nothing is under way
	wake    job.Signal
}

// Do does the work, or in a large office orders it. An order is dropped while another is under way.
func (r *Reader) Do(ctx context.Context, work func(context.Context) error) error {
	large, err := IsLarge(r.Store)
	if err != nil {
		return err
	}
	if !large {
		return work(ctx)
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	if r.ordered == nil {
		r.ordered = work
		r.wake.Send()
	}
	return nil
}

// UnderWay tells whether work is ordered and has not ended.
func (r *Reader) UnderWay() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.ordered != nil
}

// Job does the work that is ordered. It does not repeat what has failed.
func (r *Reader) Job(name string) job.Job { return job.Job{Name: name, Do: r.run, Wake: r.wake.Sent} }

func (r *Reader) run(ctx context.Context) error {
	r.mu.Lock()
	work := r.ordered
	r.mu.Unlock()
	if work == nil {
		return nil
	}

	defer func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.ordered = nil
	}()
	return work(ctx)
}
