package server

import (
	"context"
	"fmt"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/state"
	"motcua/replication/job"
)

// lookForOldEvery is how often the leader looks whether a day has passed.
const lookForOldEvery = time.Minute

// retirer takes old versions out of the editions.
type retirer struct {
	store *store
	now   func() time.Time

	// settled is the last state of the tables in which the job found nothing to retire.
	settled tablesOn
}

// tablesOn names the public tables, by their last change, on a day.
type tablesOn struct {
	index uint64
	day   directory.Date
}

// retire has retired what is due.
func (r *retirer) retire(ctx context.Context) error {
	for before := uint64(0); ; {
		var due bool
		var index uint64
		err := r.store.look(func(t state.Reader) (err error) {
			if index, err = state.PublicIndex(t); err != nil {
				return err
			}
			due, err = state.RetiringDue(t, directory.DateOf(r.now()))
			return err
		})
		if err != nil || !due || index == before { // the tables' day may be behind this server's
			return err
		}

		before = index
		if err := r.store.propose(ctx, &command.Retire{}); err != nil {
			return fmt.Errorf("retire old versions: %w", err)
		}
	}
}

// job retires what no edition is due for: versions whose day has passed.
func (r *retirer) job() job.Job {
	return job.Job{Name: "catalogue/retire", Do: r.catchUp, Delay: time.Second, Every: lookForOldEvery}
}

func (r *retirer) catchUp(ctx context.Context) error {
	if _, leads := r.store.cluster.Leader(); !leads {
		return nil
	}

	var due bool
	now := tablesOn{day: directory.DateOf(r.now())}
	err := r.store.look(func(t state.Reader) (err error) {
		if now.index, err = state.PublicIndex(t); err != nil || now == r.settled {
			return err
		}
		due, err = state.RetiringDue(t, now.day)
		return err
	})
	if err != nil {
		return fmt.Errorf("find old versions: %w", err)
	}
	if !due {
		r.settled = now
		return nil
	}
	return r.retire(ctx)
}
