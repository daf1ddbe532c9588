package office

import (
	"context"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/node/notice"
	"motcua/node/premises"
	"motcua/node/proof"
	"motcua/node/store"
)

// The measures of what runs by itself.
const (
	gatherTime   = 200 * time.Millisecond // acts that come within it are reported together
	reportEvery  = 2 * time.Second        // between two reports, whatever happens in between
	exchangeTime = 15 * time.Minute       // for all that waits: a week's 20,000 tracks take two minutes at 512 kbit/s
	sweepEvery   = time.Hour
	orphanAge    = time.Hour
	sweptDrafts  = 100 // at a time
)

// Background does what nobody waits for until ctx ends: it reports tracks, has provisional accounts confirmed,
// refreshes the staff's accounts, tells applicants what is new, hands over what an office that has closed was ordered
// to, and removes files that no act came to name. Call it once.
func (o *Office) Background(ctx context.Context) {
	o.Reach.Poke()
	var work sync.WaitGroup
	defer work.Wait()
	work.Go(func() { o.Accounts.Run(ctx) })
	work.Go(func() { o.Links.Run(ctx) })
	work.Go(func() { o.Filing.Pointers.Run(ctx) })
	work.Go(func() { o.Whom.Pointers.Run(ctx) })
	work.Go(func() { o.Reporter.Run(ctx) })
	work.Go(func() { o.Liaison.Run(ctx) })
	work.Go(func() { o.Misses.Run(ctx) })
	work.Go(func() { o.Figures.Run(ctx) })
	work.Go(func() { o.Watch.Run(ctx) })
	work.Go(func() { o.Clocks.Run(ctx) })
	work.Go(func() { o.Bridge.Run(ctx) })
	work.Go(func() { o.Branch.Run(ctx) })
	work.Go(func() { o.Credits.Run(ctx) })
	work.Go(func() { o.Feed.Run(ctx) })
	work.Go(func() { o.Webhooks.Run(ctx) })
	work.Go(func() { o.Ledger.RenewRows(ctx) })
	work.Go(func() { o.Regainer.Run(ctx) })
	work.Go(func() { o.Recalls.Run(ctx) })
	work.Go(func() { o.Post.Watches.Run(ctx) })
	work.Go(func() { o.Giver.Run(ctx) })
	work.Go(func() { o.Mender.Run(ctx) })
	for _, c := range notice.Channels() {
		work.Go(func() { o.Notifier.Run(ctx, c) })
	}
	staff, sweep := time.NewTicker(premises.RefreshEvery), time.NewTicker(sweepEvery)
	defer staff.Stop()
	defer sweep.Stop()
	work.Go(func() { o.runReports(ctx) })
	o.Post.repack(ctx)
	o.Accounts.RefreshStaff(ctx)
	for {
		select {
		case <-ctx.Done():
			return
		case <-staff.C:
			o.Reach.Poke() // compares the bookmark
			o.Post.repack(ctx)
			o.Complaints.HandOver(ctx)
			o.Branch.HandOver(ctx)
			o.Accounts.RefreshStaff(ctx)
			o.Proofs.Report(ctx)
			if err := o.Prover.ShowLog(ctx, proof.ShowEvery); err != nil {
				o.Log.Debug("log not shown to the directory yet", "err", err)
			}
		case <-sweep.C:
			o.sweep(ctx)
		}
	}
}

// sweep deletes what is too old, if the time is sure.
func (o *Office) sweep(ctx context.Context) {
	if !o.Clock.MaySweep() {
		return
	}
	o.Drafts.sweepDrafts(ctx)
	if err := o.Post.sweepMessages(ctx); err != nil {
		o.Log.Warn("copies of old messages not removed", "err", err)
	}
	o.Quota.Recount(ctx)
	o.sweepBlobs(ctx, time.Now().Add(-orphanAge))
}

// sweepBlobs removes the sealed files that nothing names and that were last used before a time.
func (o *Office) sweepBlobs(ctx context.Context, before time.Time) {
	if o.Store.Care().MayLackRows() {
		return
	}
	n, err := o.Blobs.Sweep(ctx, before, func(d digest.Digest) (held bool, err error) {
		err = o.Store.View(func(t *store.Tx) error { held, err = t.BlobHeld(d); return err })
		return held, err
	})
	if n > 0 || err != nil {
		o.Log.Info("attachments swept", "count", n, "err", err)
	}
}
