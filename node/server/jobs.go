package server

import (
	"context"
	"slices"
	"sync"

	"motcua/replication/clonecheck"
	"motcua/replication/job"
)

// runJobs runs all background work of the node until ctx ends. It fails at once if the outbox cannot be read.
func (n *Server) runJobs(ctx context.Context, claim *clonecheck.Claim) error {
	if n.primary.AwaitLease(ctx) != nil { // a machine that was replaced must send nothing
		return nil
	}
	var late sync.WaitGroup
	defer late.Wait()
	sending, err := n.courier.Start(ctx)
	if err != nil {
		return err
	}
	relaying, err := n.relay.Start(ctx)
	if err != nil {
		n.log.Error("the relay has not started", "err", err)
	}
	late.Go(func() {
		n.upkeep.AwaitRefill(ctx) // acts wait for the office's jobs
		late.Go(func() { n.runFeatureJobs(ctx) })
		n.awaitPages(ctx) // destruction and hand-over must know the tables that features declare
		n.jobs.Run(ctx, append(n.holdBack(n.office.Jobs()), n.takeBackupJob())...)
	})
	late.Go(func() {
		claim.Await(ctx) // a second machine must not draw the post to itself
		n.jobs.Run(ctx, n.follower.PlaceJob(n.enrolment.Office, n.enrolment.Addr, n.enrolment.Portal))
	})
	n.jobs.Run(ctx, slices.Concat(sending, relaying, n.holdBack(n.ownJobs()))...)
	return nil
}

// AddJobs takes the jobs that the features have mounted. Only [Config.Pages] may call it.
func (n *Server) AddJobs(jobs ...job.Job) { n.mounted = append(n.mounted, jobs...) }

// HurryJobs starts at once every job that waits for a time. It is for whoever has made [Config.Now] skip.
func (n *Server) HurryJobs() { n.jobs.Hurry() }

func (n *Server) awaitPages(ctx context.Context) {
	select {
	case <-n.ready:
	case <-ctx.Done():
	}
}

// runFeatureJobs waits for the pages, and runs what the features have mounted. If they have not, as on a node without
// pages, the office names their jobs.
func (n *Server) runFeatureJobs(ctx context.Context) {
	n.awaitPages(ctx)
	select {
	case <-n.ready: // also on the way out: a job's Stop ends the streams that the pages have opened
	default:
		return
	}
	jobs := n.mounted
	if jobs == nil {
		jobs = n.office.FeatureJobs()
	}
	n.jobs.Run(ctx, n.holdBack(jobs)...)
}

// holdBack makes the jobs that [Config.CatchUp] names wait for it, in place of their delay.
func (n *Server) holdBack(jobs []job.Job) []job.Job {
	if n.cfg.CatchUp == nil {
		return jobs
	}

	for i, j := range jobs {
		if !slices.Contains([]string{"backup/stream", "copies/centre", "reading/pages"}, j.Name) {
			continue
		}
		jobs[i].Delay = 0
		jobs[i].Start = func(ctx context.Context) (err error) {
			if j.Start != nil { // first, because actions wait for the backup's
				err = j.Start(ctx)
			}
			select {
			case <-n.cfg.CatchUp:
			case <-ctx.Done():
			}
			return err
		}
	}
	return jobs
}

// ownJobs look after the node itself.
func (n *Server) ownJobs() []job.Job {
	return slices.Concat(
		n.clock.Jobs(otherClocks(n)),
		n.upkeep.Jobs(),
		n.follower.Jobs(n.gossip),
		n.setup.Jobs(),
		n.relays.Jobs(),
		n.backup.Jobs(),
		n.drills.Jobs(),
		n.scanner.Jobs(),
		n.guardian.Jobs(),
		n.updates.Jobs(),
		[]job.Job{n.presenceJob(), n.formFilesJob(), n.follower.RetiredJob(n.usedVersions), n.rotation.job(n.calls)},
	)
}
