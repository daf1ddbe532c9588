package server

import (
	"context"
	"log/slog"
	"testing"
	"testing/synctest"

	"motcua/replication/job"
)

// The provinces in virtual time have no pages, and so they test the other case.
func TestMountedJobsRunOnceThePagesAreMade(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newServer(&parts{folder: &folder{log: slog.New(slog.DiscardHandler)}}, nil, nil, nil)
		go n.runFeatureJobs(t.Context())
		synctest.Wait()
		n.AddJobs(job.Job{Name: "feature/work", Do: func(context.Context) error { return job.ErrDone }})
		close(n.ready)
		synctest.Wait()
		if all := n.jobs.Status(); len(all) != 1 || !all[0].Done {
			t.Errorf("%+v", all)
		}
	})
}
