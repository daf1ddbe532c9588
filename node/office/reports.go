package office

import (
	"context"
	"errors"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/tombstone/revocation"
	"motcua/replication/job"
)

// Reports is the directory as it is told where dossiers are.
type Reports interface {
	// ReportAll brings all tracks that wait to the directory: pending gives at most n after a code, in order; sent is
	// told which are durable there.
	ReportAll(
		ctx context.Context, pending func(after string, n int) ([]directory.Track, error),
		sent func([]directory.Track) error,
	) error
}

// reportJob tells the directory what is new, soon after it happened and not more often than every reportEvery. Without
// news it still compares the bookmark.
func (o *Office) reportJob() job.Job {
	return job.Job{
		Name: "directory/report", Do: o.report, Every: env.RefreshEvery,
		Wake: o.Reach.Poked, Gather: gatherTime, Rest: reportEvery,
		Retry: job.Backoff{First: env.CallRetry}, Quiet: true,
	}
}

// report reports tracks and used recovery codes, and has provisional accounts confirmed.
func (o *Office) report(ctx context.Context) error {
	return errors.Join(o.retell(ctx), o.ReportTracks(ctx), o.Accounts.ConfirmProvisional(ctx),
		o.Accounts.ReportIfSpent(ctx))
}

// ReportTracks tells the directory where dossiers are, all that changed since, in one exchange. Of a dossier that
// changed more than once its newest state is told.
func (o *Office) ReportTracks(ctx context.Context) error {
	if o.Auditor.Registry != nil {
		if report, err := o.Auditor.Check(ctx); !report {
			return err
		}
		if err := o.checkRevocations(ctx); err != nil {
			o.Log.Debug("revocations not compared yet", "err", err)
		}
	}
	pending := func(after string, n int) (page []directory.Track, err error) {
		return lifecycle.View(o.Store, func(t *store.Tx) ([]directory.Track, error) {
			return t.Tracks().Pending(after, n)
		})
	}
	if first, err := pending("", 1); err != nil || len(first) == 0 {
		return err
	}
	var fault error // of this machine, which says nothing of the directory's reach
	sent := func(part []directory.Track) error {
		// After a crash they may be reported again, which changes nothing at the directory.
		fault = store.UpdateUnsynced(ctx, o.Store, func(t *store.Tx) error { return t.Tracks().Sent(part) })
		o.Reach.HeardFrom(env.TheDirectory)
		return fault
	}
	err := o.Reach.Insist(ctx, exchangeTime, func(ctx context.Context) error {
		if err := o.Reports.ReportAll(ctx, pending, sent); fault == nil {
			return err
		}
		return nil
	})
	return errors.Join(err, fault)
}

// checkRevocations compares those credentials with the directory whose pages do not wait for it. It comes before the
// report, which would replace the directory's counts.
func (o *Office) checkRevocations(ctx context.Context) error {
	return errors.Join(o.Revocations.Check(ctx, revocation.Sessions, nil),
		o.Revocations.Check(ctx, revocation.Visits, nil), o.Lobby.CheckKiosks(ctx))
}
