package recovery

import (
	"context"
	"errors"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/replication/job"
)

// A lease covers the codes that a node has given and not reported yet. Before it needs them, the node notes up to
// which running number it may go, first in its store and then at the directory. An acceptance only counts.
//
// A lease costs no number while the node runs, nor when it is stopped in good order. Its numbers are left out only
// where somebody may hold them on a receipt:
//
//   - The store has a lease of a run that did not end. A power cut looks like the snapshot of a running machine.
//   - The directory has a later lease than the store.

const (
	// leaseAhead is the least that a lease reaches beyond the count. It is renewed when half of it is used.
	leaseAhead = 10
	// leaseBusy: a lease that is half used within this time is followed by a larger one.
	leaseBusy = 30 * time.Second
	// settledFor is how long a node trusts its last comparison, by the office's clock. It runs out only where that
	// clock jumps, as when a running machine is put back together with its memory.
	settledFor = 3 * env.RefreshEvery
)

// lease is the node's side. Keys are append only.
type lease struct {
	Count int64          `cbor:"1,keyasint,omitempty"`
	Day   directory.Date `cbor:"2,keyasint,omitempty"`
	Last  uint32         `cbor:"3,keyasint,omitempty"` // the last running number that it covers
	// Run is the run of the program that holds it, 0 once that has ended in good order.
	Run uint64 `cbor:"4,keyasint,omitempty"`
	// LeftOut is up to which number the codes of Day may have been given under leases that this store has lost.
	LeftOut uint32 `cbor:"5,keyasint,omitempty"`
}

const leases = store.Book[lease]("lease")

// readLease takes a damaged lease for none: the directory has it too.
func readLease(t *store.Tx) (lease, error) {
	l, _, err := leases.Get(t, "")
	return l, ledger.UnlessDamaged(err)
}

// unsafeOn is up to which running number a run must not give the codes of a day.
func (l lease) unsafeOn(day directory.Date, run uint64) uint32 {
	switch {
	case l.Day != day:
		return 0
	case l.Run != 0 && l.Run != run:
		return max(l.Last, l.LeftOut)
	}
	return l.LeftOut
}

// releaseLease frees the codes that another run than this one has leased, and is known not to have given.
func releaseLease(t *store.Tx, run uint64) error {
	l, err := readLease(t)
	if err != nil || l.Run == 0 || l.Run == run {
		return err
	}
	l.Run = 0
	return leases.Put(t, "", l)
}

// leasing is what one run knows of its comparisons and its lease.
type leasing struct {
	wake job.Signal

	mu       sync.Mutex
	checked  bool      // a comparison has ended since the start or the last loss
	answered bool      // the last one had the directory's answer, and stock is taken
	settled  time.Time // of the job's last pass behind a comparison

	// These are the job's own.
	held    lease // the directory has confirmed it
	from    uint32
	renewed time.Time
}

func (l *leasing) noteCheck(answered bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.checked, l.answered = true, answered
	l.wake.Send()
}

// unsettle has acceptances ask the directory until the next comparison has ended.
func (l *leasing) unsettle() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.checked, l.answered, l.settled = false, false, time.Time{}
}

func (l *leasing) state() (checked, answered bool, settled time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.checked, l.answered, l.settled
}

func (l *leasing) settle(now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.checked {
		l.settled = now.Round(0) // the monotonic clock is put back with the machine
	}
}

// isSettled tells whether the background has compared this node with the directory, or has tried in vain.
func (a *Auditor) isSettled() bool {
	_, _, settled := a.leasing.state()
	return !settled.IsZero() && a.Now().Sub(settled).Abs() < settledFor
}

// Jobs keep a lease ahead of the count. They follow [Auditor.Check], which the job that reports calls.
func (a *Auditor) Jobs() []job.Job {
	if a.Registry == nil {
		return nil
	}
	return []job.Job{{
		Name: "directory/codes", Do: a.keepLease, Stop: a.endLease, Every: env.RefreshEvery,
		Wake: a.leasing.wake.Sent, Rest: time.Second / 4, Quiet: true,
	}}
}

func (a *Auditor) keepLease(ctx context.Context) error {
	checked, answered, settled := a.leasing.state()
	if !settled.IsZero() && !a.isSettled() {
		a.leasing.unsettle()
		a.Reach.Poke()
		return nil
	}
	if !checked {
		return nil
	}
	defer func() { a.leasing.settle(a.Now()) }()
	if !answered {
		return nil
	}
	if a.Clock.Ready() != nil { // no day to lease for; but once the clock is set, codes are given without a question
		return a.Reach.Insist(ctx, env.CallTime, a.learnLease)
	}
	l, day := &a.leasing, a.Today()
	reached, err := a.count.reached(a.Env, day)
	if err != nil || l.held.Day == day && reached < (l.from+l.held.Last)/2 {
		return err
	}
	return a.Reach.Insist(ctx, env.CallTime, func(ctx context.Context) error { return a.renewLease(ctx, day) })
}

func (a *Auditor) renewLease(ctx context.Context, day directory.Date) error {
	if err := a.learnLease(ctx); err != nil {
		return err
	}
	reached, err := a.count.reached(a.Env, day)
	if err != nil {
		return err
	}
	l, ahead := &a.leasing, uint32(leaseAhead)
	if l.held.Day == day && time.Since(l.renewed) < leaseBusy && reached > l.from {
		ahead = max(ahead, 4*(min(reached, l.held.Last)-l.from))
	}
	var next lease
	err = a.Store.Update(ctx, func(t *store.Tx) error {
		old, err := readLease(t)
		run := a.count.run()
		next = lease{Count: old.Count + 1, Day: day, Last: reached + ahead, Run: run, LeftOut: old.unsafeOn(day, run)}
		return errors.Join(err, leases.Put(t, "", next))
	})
	if err != nil {
		return err
	}
	// A crash here leaves the store a lease ahead of the directory, which is no loss.
	if err := a.Registry.Report(ctx, []directory.Track{directory.Lease(a.Code, next.Count, day, next.Last)}); err != nil {
		return err
	}
	l.held, l.from, l.renewed = next, reached, time.Now()
	return nil
}

// learnLease asks the directory for this office's last lease, and leaves its numbers out if the store has lost it.
func (a *Auditor) learnLease(ctx context.Context) error {
	theirs, _, err := findTrack(ctx, a.Registry, directory.LeaseCode(a.Code))
	count, day, last := theirs.Leased()
	if err != nil || count == 0 {
		return err
	}
	return a.Store.Update(ctx, func(t *store.Tx) error {
		own, err := readLease(t)
		if err != nil || own.Count >= count {
			return err
		}
		leftOut := max(last, own.unsafeOn(day, a.count.run()))
		return leases.Put(t, "", lease{Count: count, Day: day, Last: last, LeftOut: leftOut})
	})
}

// endLease notes that this run has ended in good order: the next goes on with the next number.
func (a *Auditor) endLease() {
	err := a.Store.UpdateEvenIfFull(context.Background(), func(t *store.Tx) error {
		l, err := readLease(t)
		if err = errors.Join(err, noteAlive(t, a.Now())); err != nil || l.Run != a.count.run() {
			return err
		}
		l.Run = 0
		return leases.Put(t, "", l)
	})
	if err != nil && !errors.Is(err, store.ErrFenced) { // MarkMoved ends the lease of an office that has left
		a.Log.Warn("the lease of codes is not ended: the next start leaves some numbers out", "err", err)
	}
}
