package server

import (
	"context"
	"fmt"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/server/monitor"
	"motcua/directory/state"
	"motcua/replication/job"
)

// lookForOldEvery is how often the leader looks whether a day has passed, or the last node has been upgraded.
const lookForOldEvery = time.Minute

// retirer takes old versions out of the editions. A node of release 0.5 would lose the versions of its dossiers, so
// nothing retires while one is in use.
type retirer struct {
	store   *store
	monitor *monitor.Monitor
	now     func() time.Time

	// settled is the last state of the tables in which the job found nothing to retire.
	settled tablesOn
}

// tablesOn names the public tables, by their last change, on a day.
type tablesOn struct {
	index uint64
	day   directory.Date
}

// olderNodes returns the offices whose nodes are not known to fetch retired versions.
func (r *retirer) olderNodes(t state.Reader) (older []directory.OfficeCode, err error) {
	nodes, err := state.Nodes(t)
	for _, n := range nodes {
		inUse := n.Revoked == 0 && n.Retired == 0
		if inUse && !r.monitor.Retires(n.Office) {
			older = append(older, n.Office)
		}
	}
	return older, err
}

// waitsFor returns the offices for whose nodes old versions stay in the editions.
func (r *retirer) waitsFor(t state.Reader) ([]directory.OfficeCode, error) {
	older, err := r.olderNodes(t)
	if err != nil || len(older) == 0 {
		return nil, err
	}

	due, err := state.RetiringDue(t, directory.DateOf(r.now()))
	if err != nil || !due {
		return nil, err
	}
	return older, nil
}

// retire has retired what is due, unless a server or a node is too old for that. It asks no node.
func (r *retirer) retire(ctx context.Context) error {
	if r.store.cluster.Level() < command.LevelRetire {
		return nil
	}

	for before := uint64(0); ; {
		var due bool
		var index uint64
		err := r.store.look(func(t state.Reader) (err error) {
			older, err := r.olderNodes(t)
			if err != nil || len(older) > 0 {
				return err
			}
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

// job retires what no edition is due for: versions whose day has passed, and those that have waited for an upgrade.
func (r *retirer) job() job.Job {
	return job.Job{Name: "catalogue/retire", Do: r.catchUp, Delay: time.Second, Every: lookForOldEvery}
}

func (r *retirer) catchUp(ctx context.Context) error {
	if _, leads := r.store.cluster.Leader(); !leads {
		return nil
	}

	var due bool
	var older []directory.OfficeCode
	now := tablesOn{day: directory.DateOf(r.now())}
	err := r.store.look(func(t state.Reader) (err error) {
		if now.index, err = state.PublicIndex(t); err != nil || now == r.settled {
			return err
		}
		if due, err = state.RetiringDue(t, now.day); err != nil || !due {
			return err
		}
		older, err = r.olderNodes(t)
		return err
	})
	if err != nil {
		return fmt.Errorf("find old versions: %w", err)
	}
	if !due {
		r.settled = now
		return nil
	}

	if len(older) > 0 {
		r.monitor.Sightings(ctx) // they may have been upgraded since they were last asked
	}
	return r.retire(ctx)
}
