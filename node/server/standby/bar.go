package standby

import (
	"context"
	"errors"
	"time"
)

// barAfter is how long a standby may be silent. A restart takes less.
const barAfter = time.Minute

func isBar(count int64) bool { return count%2 == 1 }

// isDown tells whether the standby has been silent for barAfter. The lock is held.
func (p *Primary) isDown() bool {
	return time.Since(p.heard) > barAfter && time.Since(p.started) > barAfter
}

// wantsBar tells whether the standby is down, or has been and has not caught up. The lock is held.
func (p *Primary) wantsBar() bool {
	caughtUp := inContact(p.heard) && p.lag.Whole && p.lag.Behind < 2*quickRound
	return p.isDown() || isBar(p.state.Bar) && !caughtUp
}

// takeTurn lets one goroutine at a time change the bar. Call done afterwards.
func (p *Primary) takeTurn() (done func()) {
	p.turn <- struct{}{}
	return func() { <-p.turn }
}

// setBar bars the standby, or lifts its bar. The caller has the turn.
func (p *Primary) setBar(ctx context.Context, wanted bool) error {
	recovery := p.node.Recovered()
	bar := barOf(p.node.Registry, p.node.Office, p.now().Key)
	theirs, err := bar.read(ctx)
	if err != nil {
		return err
	}
	next := max(theirs, p.now().Bar)
	if isBar(next) != wanted {
		next++
	}
	err = p.change(func(s *primaryState) error {
		s.Barred = s.Barred && s.Bar == next && theirs == next
		s.Bar = next
		return nil
	})
	if err != nil {
		return err
	}
	// A crash from here on leaves an office that needs a lease, whatever the directory has.
	if theirs < next {
		if err := bar.raise(ctx, next); err != nil {
			return err
		}
	}
	if !wanted || p.now().Barred {
		return nil
	}
	return p.confirmBar(ctx, bar, recovery)
}

// confirmBar ends the need for a lease, if the directory has the bar and no takeover has begun before it.
func (p *Primary) confirmBar(ctx context.Context, bar count, recovery uint64) error {
	kept, err := bar.read(ctx) // a report may be refused without an error
	if err != nil {
		return err
	}
	if err := p.askDirectory(ctx); err != nil {
		return err
	}
	return p.change(func(s *primaryState) error {
		switch {
		case !s.Left.IsZero():
			return errLeft
		case kept != s.Bar:
			return errors.New("the directory has not kept the bar of the standby")
		}
		s.Barred = true
		s.Recovery = recovery
		return nil
	})
}

// doubtBar has the office need a lease if the directory was recovered since it confirmed the bar.
func (p *Primary) doubtBar() error {
	if s := p.now(); !s.Barred || s.Recovery == p.node.Recovered() {
		return nil
	}
	return p.change(func(s *primaryState) error {
		s.Barred = false
		return nil
	})
}
