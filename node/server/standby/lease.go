package standby

import (
	"context"
	"time"

	"motcua/node/store"
	"motcua/replication/job"
)

const (
	leaseWait    = 3 * time.Second // of an update; a lease that is on its way comes within it
	askEvery     = 2 * time.Second // while the standby is silent
	compareEvery = time.Minute     // while nothing is to be changed
)

// leased tells whether no standby can have begun by force. The lock is held.
func (p *Primary) leased() bool {
	return !p.state.Leased || p.state.Barred && p.tried || time.Now().Before(p.lease)
}

// renew extends the lease for an answer to a question that was sent at a time.
func (p *Primary) renew(asked time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if end := asked.Add(leaseTime); end.After(p.lease) {
		p.lease = end
		p.announce()
	}
}

// await waits until something holds, which it tests under the lock.
func (p *Primary) await(ctx context.Context, holds func() bool) error {
	for {
		p.mu.Lock()
		ok, changed := holds(), p.changed
		p.mu.Unlock()
		if ok {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// AwaitLease waits until this machine is known to be the office's. It fails only when ctx ends.
func (p *Primary) AwaitLease(ctx context.Context) error {
	return p.await(ctx, func() bool { return p.state.Left.IsZero() && p.leased() })
}

// Fence is the store's [store.Options.Fence]. It holds updates back during a hand-over, and refuses them
// after it. Without a lease it lets only minor ones pass.
func (p *Primary) Fence(ctx context.Context, minor bool) error {
	p.mu.Lock()
	open := p.state.Left.IsZero() && p.pausing == 0 && (minor || p.leased())
	p.mu.Unlock()
	if open {
		return nil
	}
	if !minor {
		brief, cancel := context.WithTimeout(ctx, leaseWait)
		defer cancel()
		_ = p.await(brief, func() bool { return p.leased() || !p.state.Left.IsZero() }) // judged below
	}
	err := p.await(ctx, func() bool {
		open = p.state.Left.IsZero() && (minor || p.leased())
		return p.pausing == 0 || !open
	})
	if err == nil && !open {
		return store.ErrFenced
	}
	return err
}

// pause holds updates back until resume is called.
func (p *Primary) pause() (resume func()) {
	add := func(n int) {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.pausing += n
		p.announce()
	}
	add(1)
	return func() { add(-1) }
}

// Job asks the directory for the lease while the standby is silent, and sets and lifts its bar. It does nothing in an
// office that never had one.
func (p *Primary) Job() job.Job {
	step := func(ctx context.Context) (time.Duration, error) {
		defer p.takeTurn()()
		switch s := p.now(); {
		case s.Leased:
			return askEvery, p.watchStandby(ctx)
		case s.Term > 0:
			return compareEvery, p.askDirectory(ctx)
		}
		return 0, nil
	}
	return job.Job{Name: "standby/lease", Step: step, Wake: p.wake.Sent, Quiet: true}
}

// watchStandby is one pass of the job. The caller has the turn.
func (p *Primary) watchStandby(ctx context.Context) error {
	if err := p.doubtBar(); err != nil {
		return err
	}
	p.mu.Lock()
	silent := time.Since(p.heard) > askEvery
	wanted := p.wantsBar()
	due := wanted != p.state.Barred || wanted != isBar(p.state.Bar) || time.Since(p.compared) > compareEvery
	p.mu.Unlock()
	if !silent && !due {
		return nil
	}
	err := p.askDirectory(ctx)
	p.noteTried()
	if err != nil || !due || !p.now().Left.IsZero() {
		return err
	}
	p.compared = time.Time{}
	if err := p.setBar(ctx, wanted); err != nil {
		return err
	}
	p.compared = time.Now()
	return nil
}

func (p *Primary) noteTried() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.tried = true
	p.announce()
}

// askDirectory compares the terms. It renews the lease, or records that the office was taken over.
func (p *Primary) askDirectory(ctx context.Context) error {
	asked, n := time.Now(), p.node
	term, err := termOf(n.Registry, n.Office).read(ctx)
	if err != nil {
		return err
	}
	switch own := p.now(); {
	case term > own.Term && (own.Leased || own.Term > 0):
		return p.change(func(s *primaryState) error {
			if s.Left.IsZero() {
				s.Left, s.Forced, s.Told = time.Now(), true, true
			}
			return nil
		})
	case term < own.Term:
		err = termOf(n.Registry, n.Office).raise(ctx, own.Term)
	}
	p.renew(asked)
	return err
}
