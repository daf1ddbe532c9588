package recovery

import (
	"context"
	"errors"
	"time"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/replication"
)

// How acts and parcels keep from forking a chain that has gone on, as far as can be known. They wait for the answers
// of the first round after a start, regainWait at most where nobody at all answers, for then the line is cut; else
// regainLonger at most. Of what an office has told by then, each chain is taken back before anything is appended to
// it, however many there are. Search, intake at the portal and all pages wait for nothing.

const (
	regainWait   = 5 * time.Second
	regainLonger = 20 * time.Second
	// takeAskTime is how long an act waits for a chain that another office keeps more of, and takeAgain how soon that
	// one is asked again: it may just be starting anew.
	takeAskTime = 5 * time.Second
	takeAgain   = time.Second / 4
)

// letActsGoOn ends the waiting for the first round when it has lasted long enough.
func (rg *Recoverer) letActsGoOn(ctx context.Context) {
	defer rg.round.open()
	ctx, cancel := context.WithTimeout(ctx, regainLonger)
	defer cancel()
	select {
	case <-rg.round.first:
		return
	case <-ctx.Done():
	case <-time.After(regainWait):
	}
	if !rg.Reach.LastContact().IsZero() { // somebody has answered, so that the others may yet
		rg.awaitFirst(ctx)
	}
}

func (rg *Recoverer) awaitFirst(ctx context.Context) {
	if rg.round.first == nil {
		return
	}
	select {
	case <-rg.round.first:
	case <-ctx.Done():
	}
}

// AwaitChain holds what is to be appended to a chain until those in reach were asked, and takes the chain back if one
// of them has told that it keeps more. Then the head has moved, and the act is decided anew. It returns soon in any
// case.
func (rg *Recoverer) AwaitChain(ctx context.Context, chain digest.Digest) {
	rg.awaitFirst(ctx)
	rg.awaitBackup(ctx)
	wait, cancel := context.WithTimeout(ctx, takeAskTime)
	defer cancel()
	err := rg.CatchUp(wait, chain)
	for ; err != nil && wait.Err() == nil; err = rg.CatchUp(wait, chain) {
		env.Wait(wait, takeAgain)
	}
	if err != nil {
		rg.Log.Error("another office keeps more of a chain and does not tell it now: what is done here is a fork",
			"chain", chain.Short(), "err", err)
	}
}

// ExpectBackup has actions wait for [Recoverer.TakeBackup], for five seconds from now at most.
func (rg *Recoverer) ExpectBackup() {
	rg.round.mu.Lock()
	defer rg.round.mu.Unlock()
	rg.round.lostAt = time.Now() // an officer may have told of the loss long before
	rg.round.backup, rg.round.taken = context.WithTimeout(context.Background(), takeAskTime)
}

func (rg *Recoverer) awaitBackup(ctx context.Context) {
	_ = rg.Store.AskFence(ctx) // a resumed machine asks its target first; the commit reports a refusal
	rg.round.mu.Lock()
	backup := rg.round.backup
	rg.round.mu.Unlock()

	if backup != nil {
		<-backup.Done()
	}
}

func (r *round) endBackup() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.taken != nil {
		r.taken()
	}
}

// transferWait is for how long an old copy puts transfers off while its backup is not taken.
const transferWait = time.Hour

var errBackupFirst = errors.New("this office first fetches its later work from the backup; the transfer must wait")

// AdmitTransfer fails while a transfer may be one that the backup has taken already: taken again, it would fork the
// chain. Its sender tries again.
func (rg *Recoverer) AdmitTransfer(ctx context.Context) error {
	if !rg.round.lostWithin(transferWait) {
		return nil
	}
	return rg.awaitEndOfDoubt(ctx, time.Now().Add(regainLonger))
}

// AwaitReceipt lets the backup target answer before the office acts on a receipt from before its start. An old disk
// may have acted on it already, and nobody else knows that.
func (rg *Recoverer) AwaitReceipt(ctx context.Context, signed time.Time) {
	if signed.Before(rg.started) {
		_ = rg.awaitEndOfDoubt(ctx, rg.round.receiptsWaitUntil()) // an office without its target works on
	}
}

// awaitEndOfDoubt fails with errBackupFirst unless the backup target has answered by a time.
func (rg *Recoverer) awaitEndOfDoubt(ctx context.Context, until time.Time) error {
	for {
		if doubts, err := rg.Auditor.doubts(); err != nil || !doubts {
			return err
		}
		if ctx.Err() != nil || !time.Now().Before(until) {
			return errBackupFirst
		}
		env.Wait(ctx, takeAgain)
	}
}

// receiptsWaitUntil has the receipts of a minute share one wait, for an office that is offline gets them in bundles.
func (r *round) receiptsWaitUntil() time.Time {
	r.mu.Lock()
	defer r.mu.Unlock()
	if time.Since(r.waited) > time.Minute {
		r.waited = time.Now()
	}
	return r.waited.Add(regainLonger)
}

// CatchUp takes a chain back if another office has told that it keeps more of it.
func (rg *Recoverer) CatchUp(ctx context.Context, chain digest.Digest) error {
	k, behind := rg.round.keptElsewhere(chain)
	if !behind {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, takeAskTime)
	defer cancel()
	return rg.regainOne(ctx, k.office, k.Kept)
}

// AwaitOffice waits for what an office keeps before its parcel is taken: what it brings may hang on what was lost.
func (rg *Recoverer) AwaitOffice(ctx context.Context, from replication.Name) {
	rg.awaitFirst(ctx)
	heard := rg.round.call(from, time.Now())
	if heard == nil {
		return
	}
	select {
	case <-heard: // or it is out of reach, which shows sooner
	case <-ctx.Done():
	case <-time.After(regainLonger):
	}
}

// PutBack is told that the data folder is an old copy, which has everything up to a time, zero if that is not known.
// All offices are then asked what they keep of this one since.
func (rg *Recoverer) PutBack(ctx context.Context, until time.Time) error {
	reopen := func(t *store.Tx) error { return reopenOldCopy(t, rg.Now(), until) }
	if err := rg.Store.UpdateEvenIfFull(ctx, reopen); err != nil {
		return err
	}

	if rg.round.hasLost() {
		return nil
	}
	rg.Log.Warn("the data folder is an old copy of itself: all offices are asked what they keep of this one", "until",
		until)
	since := int64(0)
	if !until.IsZero() {
		since = until.Add(-regainMargin).UnixMilli()
	}
	if err := rg.Store.Update(ctx, func(t *store.Tx) error { return rg.noteLoss(t, since) }); err != nil {
		return err
	}
	rg.round.askAll()
	return nil
}

// noteLoss notes that something was lost, so that what others answer to it waits rather than being refused, that the
// numbers of today are not to be relied on, and that everybody is to be asked, unless they are.
func (rg *Recoverer) noteLoss(t *store.Tx, since int64) error {
	if isKnownOld(t) {
		return askEverybody(t, since)
	}

	known, err := rg.Ledger.RestoredLately(t)
	if err == nil && !known {
		err = noteOldCopy(t, rg.Now())
	}
	err = errors.Join(err, ledger.SetRestored(t, rg.Now()))
	if err != nil || rg.round.hasLost() {
		return err
	}
	return errors.Join(rg.Auditor.setNumbersApart(t), askEverybody(t, since))
}

// IsComplete tells whether all that others keep of this office is known to be here.
func (rg *Recoverer) IsComplete() bool { return rg.round.isComplete() }
