package standby

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"motcua/replication/job"
	"motcua/replication/storage/disk"
)

// Order is what a person allows a takeover.
type Order struct {
	Force bool // to go on without the primary's answer
	// RiskTwoWriters lets Force overrule a bar. The person answers for the primary's being off.
	RiskTwoWriters bool
}

// TakeOver asks for the office, and returns at once: [Follower.Run] does the rest, or [Status.Refusal] says why not.
func (f *Follower) TakeOver(o Order) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	switch {
	case f.state.Move:
		return errors.New("take over: this folder is that of a move, which ends by itself once the old machine runs")
	case f.state.Until.IsZero():
		return fmt.Errorf("take over: %w", ErrNoCopy)
	case o.Force && o.RiskTwoWriters:
		f.wish = despiteBar
	case o.Force:
		f.wish = byForce
	default:
		f.wish = max(f.wish, handOver)
	}
	f.refusal = ""
	f.wished.Send()
	return nil
}

// Run follows the office. It returns nil once the folder is the office's data folder, and ctx's error if that ends
// before. A move also ends when the primary refuses it.
func (f *Follower) Run(ctx context.Context) error {
	var outcome error
	done := false
	pass := func(ctx context.Context) error {
		err := f.advance(ctx)
		if _, no := errors.AsType[*refused](err); err == nil || no && f.now().Move {
			outcome, done = err, true
			return job.ErrDone
		}
		if ctx.Err() == nil {
			f.report(err)
		}
		return err
	}
	job.Run(ctx, f.cfg.Log, job.Job{
		Name: "standby/follow", Do: pass, Wake: f.wished.Sent, Quiet: true,
		Retry: job.Backoff{First: every, Max: 2 * every},
	})
	if !done {
		return ctx.Err()
	}
	return outcome
}

// report logs the first failure after a time without one.
func (f *Follower) report(err error) {
	first := false
	f.note(func() { first, f.problem = f.problem == "", err.Error() })
	if first {
		f.cfg.Log.Warn("the office cannot be followed; this machine keeps trying", "err", err)
	}
}

// advance goes through the phases from where the state stands.
func (f *Follower) advance(ctx context.Context) error {
	steps := []struct {
		in phase
		do func(context.Context) error
	}{{following, f.followOrForce}, {fencing, f.fence}, {adopting, f.adopt}, {placing, f.place}}
	for _, s := range steps {
		if f.now().Phase != s.in {
			continue
		}
		if err := s.do(ctx); err != nil {
			return err
		}
	}
	return nil
}

// undecidedTime is for how long a hand-over whose last answer is lost waits for a welcome to tell the outcome.
const undecidedTime = 30 * time.Second

// followOrForce returns nil only when a takeover has begun.
func (f *Follower) followOrForce(ctx context.Context) error {
	err := f.openCopy(ctx)
	if err == nil {
		err = f.follow(ctx)
	}
	var wished wish
	var surveying bool
	f.note(func() { wished, surveying = f.wish, f.surveying })
	if err == nil || ctx.Err() != nil || wished == noWish && !surveying || f.now().Move {
		return err
	}
	why := err
	_, dropped := errors.AsType[*refused](err)
	if !dropped {
		f.survey(ctx)
	}
	f.note(func() { f.surveying = false })
	if wished == noWish {
		return err
	}
	if wished >= byForce && !dropped {
		if why = f.beginByForce(ctx, wished == despiteBar); why == nil {
			return nil
		}
	}
	f.note(func() {
		if dropped {
			f.asked = time.Time{}
		}
		if f.asked.IsZero() || time.Since(f.asked) > undecidedTime {
			f.wish, f.refusal = noWish, why.Error()
		}
	})
	return err
}

var (
	errDropped = errors.New("the office has dropped this standby, so its copy is out of date; wipe this folder")
	errBarred  = errors.New("the office has gone on without this standby, or the directory was recovered and cannot " +
		"tell, so the old machine may still work offline. Make sure that it is off and stays off, and repeat with " +
		"--force --risk-two-writers")
)

// isBarred tells whether the primary may work without a lease.
func (f *Follower) isBarred(ctx context.Context, p Province) (bool, error) {
	bar, err := barOf(p, f.Office(), f.key).read(ctx)
	if err != nil || isBar(bar) {
		return isBar(bar), err
	}
	defer os.RemoveAll(f.path(scratchFolder))
	return p.RecoveredSinceCopy(ctx, f.path(scratchFolder))
}

// mayForce fails with errDropped, errBarred, or because the directory does not answer.
func (f *Follower) mayForce(ctx context.Context, p Province, overrules bool) error {
	st := f.now()
	term, err := termOf(p, st.Office).read(ctx)
	if err == nil && term > st.Term && term != st.Claimed {
		return errDropped
	}
	barred := false
	if err == nil && !overrules {
		barred, err = f.isBarred(ctx, p)
	}
	switch {
	case err != nil:
		return fmt.Errorf("without the directory nothing can stop the old machine; fix the connection, and repeat: %w", err)
	case barred:
		return errBarred
	}
	return nil
}

func (f *Follower) beginByForce(ctx context.Context, overrules bool) error {
	if err := f.openCopy(ctx); err != nil {
		return err
	}
	err := f.cfg.Province(CopyIn(f.cfg.Dir), func(p Province) error { return f.mayForce(ctx, p, overrules) })
	if err != nil {
		return err
	}
	f.cfg.Log.Warn("this standby takes over by force", "has everything until", f.now().Until, "despite a bar", overrules)
	return f.save("fencing", func(st *followerState) {
		st.Phase = fencing
		st.Term += takeoverStep
		st.Overrules = overrules
	})
}

// claim raises the term between two readings of the bar. The first spares an office that has gone on while this
// machine was off.
func (f *Follower) claim(ctx context.Context, p Province) error {
	st := f.now()
	if err := f.mayForce(ctx, p, st.Overrules); err != nil {
		return err
	}
	if err := f.step("before claimed"); err != nil {
		return err
	}
	if err := termOf(p, st.Office).raise(ctx, st.Term); err != nil {
		return err
	}
	if err := f.step("claimed"); err != nil {
		return err
	}
	return f.mayForce(ctx, p, st.Overrules)
}

// withdraw ends a takeover that may not go on, and returns why.
func (f *Follower) withdraw(why error) error {
	term := f.now().Term
	err := f.save("withdrawn", func(st *followerState) {
		st.Phase = following
		st.Term = term - takeoverStep
		st.Claimed = term
	})
	if err != nil {
		return err
	}
	f.note(func() { f.wish, f.refusal = noWish, why.Error() })
	return why
}

// fence raises the term, and waits until every lease that was given before has ended.
func (f *Follower) fence(ctx context.Context) error {
	err := f.cfg.Province(CopyIn(f.cfg.Dir), func(p Province) error { return f.claim(ctx, p) })
	if errors.Is(err, errBarred) || errors.Is(err, errDropped) {
		return f.withdraw(err)
	}
	if err != nil {
		return fmt.Errorf("tell the directory of the takeover: %w", err)
	}
	// A crash from here on has the term told again, and the wait begun again.
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(fenceTime):
	}
	return f.save("fenced", func(st *followerState) { st.Phase = adopting })
}

func (f *Follower) adopt(ctx context.Context) error {
	st := f.now()
	t := Takeover{Copy: CopyIn(f.cfg.Dir), Addr: st.Addr, Portal: st.Portal}
	if st.Left != 0 {
		t.Left = time.Unix(st.Left, 0)
		// The primary may end before it answers. If it has not heard this, it waits, and writes nothing.
		if s, _, err := f.dial(ctx, hello{Purpose: toConfirm}); err == nil {
			s.Close()
		}
	}
	if err := f.closeCopy(); err != nil {
		return err
	}
	if err := f.cfg.Adopt(ctx, t); err != nil {
		return err
	}
	if err := primaryFileIn(t.Copy).Save(primaryState{Term: st.Term}); err != nil {
		return err
	}
	return f.save("adopted", func(st *followerState) { st.Phase = placing })
}

// place moves the copy up. The enrolment goes last: a folder with it is whole.
func (f *Follower) place(context.Context) error {
	entries, err := os.ReadDir(CopyIn(f.cfg.Dir))
	if err != nil {
		return err
	}
	var names []string
	for _, e := range entries {
		if e.Name() != enrolmentFile {
			names = append(names, e.Name())
		}
	}
	for _, name := range append(names, enrolmentFile) {
		to := filepath.Join(f.cfg.Dir, name)
		if exists(to) { // since before a crash
			continue
		}
		if err := f.step("before placed " + name); err != nil {
			return err
		}
		if err := errors.Join(move(f.inCopy(name), to), f.step("placed "+name)); err != nil {
			return err
		}
	}
	if err := os.Remove(stateFileIn(f.cfg.Dir).Path); err != nil {
		return err
	}
	f.cfg.Log.Info("the office is on this machine", "office", f.Office())
	return errors.Join(disk.SyncDir(f.path("")), os.RemoveAll(f.path("")))
}
