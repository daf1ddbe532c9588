package office

import (
	"context"
	"errors"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/node/result/proof"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/replication/job"
)

// The measures of what runs by itself.
const (
	gatherTime    = 200 * time.Millisecond // acts that come within it are reported together
	reportEvery   = 2 * time.Second        // between two reports, whatever happens in between
	exchangeTime  = 15 * time.Minute       // for all that waits: a week's 20,000 tracks take two minutes at 512 kbit/s
	sweepName     = "store/sweep"
	sweepEvery    = time.Hour
	sweepAllEvery = 7 * 24 * time.Hour
	orphanAge     = time.Hour
	sweptDrafts   = 100 // at a time
)

// Background runs Jobs and FeatureJobs until ctx ends, for a program that has no [job.Runner]. Call it once.
func (o *Office) Background(ctx context.Context) {
	job.Run(ctx, o.Log, slices.Concat(o.Jobs(), o.FeatureJobs())...)
}

// ownJobs are those that belong to no service.
func (o *Office) ownJobs() []job.Job {
	const minute = env.RefreshEvery
	showLog := func(ctx context.Context) error { return o.Prover.ShowLog(ctx, proof.ShowEvery) }
	returnDrafts := func(ctx context.Context) error { return o.Proposals.Drafts.ReturnOutdated(ctx, digest.Digest{}) }
	sweep := func(ctx context.Context) error { return o.sweep(ctx, sweepAllEvery) }
	own := []job.Job{
		{Name: "proposals/outdated", Do: returnDrafts, Every: time.Hour},
		o.reportJob(),
		{Name: "directory/witness", Do: showLog, Delay: minute, Every: minute, Quiet: true},
		{Name: "parcels/repack", Do: o.repack, Every: minute},
		{Name: sweepName, Do: sweep, Delay: sweepEvery, Every: sweepEvery},
	}
	return append(own, o.Accounts.NewsJobs(o.anyOfficeAnswers)...)
}

func (o *Office) repack(ctx context.Context) error {
	return errors.Join(o.Post.repack(ctx), o.Regainer.Resend(ctx, o.Post.resend))
}

func (o *Office) anyOfficeAnswers(ctx context.Context) bool {
	return o.Regainer.Offices != nil && o.Asker.Sound(ctx, o.Regainer.Offices())
}

// sweep deletes what is too old, if the time is sure. It goes through all files and messages only once in a period.
// That also finds the files that an earlier run has left behind.
func (o *Office) sweep(ctx context.Context, period time.Duration) error {
	if !o.Clock.MaySweep() {
		return nil
	}
	err := o.Drafts.sweepDrafts(ctx)
	o.Quota.Recount(ctx)

	sweepAll := func() error { return errors.Join(o.Post.sweepMessages(ctx), o.sweepOrphans(ctx)) }
	return errors.Join(err, o.sweepRecent(ctx), lifecycle.AtMostEvery(ctx, o.Store, sweepName, period, o.Now(), sweepAll))
}

// sweepRecent removes the files that nothing names, among those that this run has handled.
func (o *Office) sweepRecent(ctx context.Context) error {
	released := store.TakeReleased(o.Store)
	if o.Store.Care().MayLackRows() {
		return nil
	}
	_, err := o.Blobs.SweepRecent(ctx, released, time.Now().Add(-orphanAge), o.isHeld)
	return err
}

func (o *Office) isHeld(file digest.Digest) (held bool, err error) {
	return lifecycle.View(o.Store, func(t *store.Tx) (bool, error) { return t.BlobHeld(file) })
}

func (o *Office) sweepOrphans(ctx context.Context) error {
	return o.sweepBlobs(ctx, time.Now().Add(-orphanAge))
}

// sweepBlobs removes the sealed files that nothing names and that were last used before a time.
func (o *Office) sweepBlobs(ctx context.Context, before time.Time) error {
	if o.Store.Care().MayLackRows() {
		return nil
	}
	n, err := o.Blobs.Sweep(ctx, before, o.isHeld)
	if n > 0 {
		o.Log.Info("attachments swept", "count", n)
	}
	return err
}
