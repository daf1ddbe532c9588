package follow

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory/release/depot"
	"motcua/directory/replica"
	"motcua/replication"
	"motcua/replication/job"
	"motcua/replication/transport"
)

// The measures of fetching retired versions.
const (
	readerWaits  = 3 * time.Second  // for one that a page or a transfer needs
	readersPause = 30 * time.Second // after that has failed: no reader waits, and the job goes on trying
	askOneFor    = 15 * time.Second
	fetchAllFor  = 10 * time.Minute
	pruneEvery   = 24 * time.Hour
)

var errNobodyHas = errors.New("no connected machine has it")

// fetchForReader fetches a retired row that somebody waits for. It asks only machines that are connected, so an
// office that is offline never waits.
func (f *Follower) fetchForReader(id digest.Digest) {
	if time.Now().UnixMilli() < f.readersWaitFrom.Load() {
		return
	}
	connected := f.cfg.Link.Connected()
	if len(connected) == 0 {
		return
	}

	ctx, cancel := context.WithTimeout(context.Background(), readerWaits)
	defer cancel()
	if err := f.fetchRetired(ctx, id, connected); err != nil {
		f.readersWaitFrom.Store(time.Now().Add(readersPause).UnixMilli())
	}
}

// fetchRetired asks one machine after the other for a retired row, the directory's servers first.
func (f *Follower) fetchRetired(ctx context.Context, id digest.Digest, machines []replication.Name) error {
	isNode := func(name replication.Name) bool { return !f.cfg.Replica.IsMember(name) }
	servers := slices.DeleteFunc(slices.Clone(machines), isNode)
	nodes := slices.DeleteFunc(slices.Clone(machines), f.cfg.Replica.IsMember)

	for _, name := range append(servers, nodes...) {
		b, err := f.askForRetired(ctx, name, id)
		if err == nil {
			_, err = f.cfg.Replica.AddRetired(b)
			return err
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
	return errNobodyHas
}

func (f *Follower) askForRetired(ctx context.Context, name replication.Name, id digest.Digest) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, askOneFor)
	defer cancel()

	only := func() []replication.Name { return []replication.Name{name} }
	return depot.Client{Link: f.cfg.Link, Servers: only}.File(ctx, id)
}

// RetiredJob fetches the retired versions that the node lacks, and removes those that it does not use. Used returns
// the versions of its dossiers.
func (f *Follower) RetiredJob(used func() ([]replica.Use, error)) job.Job {
	var pruned time.Time
	do := func(ctx context.Context) error {
		if !f.cfg.Replica.HasRetired() {
			return nil
		}
		versions, err := used()
		if err != nil {
			return fmt.Errorf("list the versions in use: %w", err)
		}

		if time.Since(pruned) >= pruneEvery {
			pruned = time.Now()
			if err := f.cfg.Replica.Prune(versions, pruned); err != nil {
				return fmt.Errorf("remove unused versions: %w", err)
			}
		}
		f.fetchLacking(ctx, f.cfg.Replica.WantedElsewhere()) // nothing here waits for them; the next pass tries again
		return f.fetchLacking(ctx, f.cfg.Replica.Lacking(versions))
	}
	return job.Job{
		Name: "directory/old-versions", Do: do, Every: time.Hour, Wake: f.cfg.Replica.Watch, Rest: time.Second,
		Retry: job.Backoff{First: time.Second, Max: longestRetry}, Quiet: true,
	}
}

func (f *Follower) fetchLacking(ctx context.Context, ids []digest.Digest) error {
	lacking := 0
	for _, id := range ids {
		if err := f.fetchRetired(ctx, id, f.cfg.Link.Connected()); err != nil {
			lacking++
		}
	}

	if lacking > 0 {
		return fmt.Errorf("%d earlier versions of procedures or tables are missing: connect this node, "+
			"or exchange a USB drive with another office", lacking)
	}
	return nil
}

// FetchAllRetired fetches every retired row from the directory, for a node that is being restored: it may have no
// connection when it first serves its dossiers. It stops at the first failure, and after some minutes.
func FetchAllRetired(ctx context.Context, r *replica.Replica, l *transport.Transport) error {
	ctx, cancel := context.WithTimeout(ctx, fetchAllFor)
	defer cancel()

	var servers []replication.Name
	for _, m := range r.Members() {
		servers = append(servers, replication.Name(m.Name))
	}

	f := &Follower{cfg: Config{Replica: r, Link: l}}
	for range 2 { // the earlier parts of lists name more
		for _, id := range r.Lacking(r.EveryUse()) {
			if err := f.fetchRetired(ctx, id, connectedFirst(servers, l)); err != nil {
				return fmt.Errorf("fetch earlier versions of procedures: %w", err)
			}
		}
	}
	return nil
}

// connectedFirst spares each request the wait for a server that is down.
func connectedFirst(names []replication.Name, l *transport.Transport) []replication.Name {
	isAway := func(name replication.Name) bool { return !slices.Contains(l.Connected(), name) }
	return append(slices.DeleteFunc(slices.Clone(names), isAway), names...)
}
