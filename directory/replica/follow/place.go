package follow

import (
	"context"
	"time"

	"motcua/directory"
	"motcua/replication/job"
)

// announceTime bounds one attempt to tell the directory.
const announceTime = 15 * time.Second

// PlaceJob tells the directory the node's address and portal whenever an edition names others.
func (f *Follower) PlaceJob(office directory.OfficeCode, addr, portal string) job.Job {
	misplaced := func() bool {
		me, ok := f.cfg.Replica.Node(office)
		return ok && me.Revoked == 0 && (me.Addr != addr || me.Portal != portal)
	}
	return placeJob(misplaced, f.cfg.Replica.Watch, func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, announceTime)
		defer cancel()
		return f.cfg.Client.Announce(ctx, addr, portal)
	})
}

// placeJob tells whenever something is wrong, at most once in announcePause where telling succeeds: the directory cuts
// an edition for each, and another machine may be telling it the contrary.
func placeJob(wrong func() bool, changed func() <-chan struct{}, tell func(context.Context) error) job.Job {
	var told time.Time
	step := func(ctx context.Context) (time.Duration, error) {
		if rest := announcePause - time.Since(told); rest > 0 {
			return rest, nil
		}
		if !wrong() {
			return 0, nil
		}
		err := tell(ctx)
		if err == nil {
			told = time.Now()
		}
		return announcePause, err
	}
	return job.Job{
		Name: "directory/address", Step: step, Wake: changed, Rest: time.Second,
		Retry: job.Backoff{First: editionRetry, Max: announcePause}, Patient: true, Quiet: true,
	}
}
