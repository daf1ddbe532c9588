package notify

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/mail"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// An applicant who is asked for something is reminded once before the last day, and told once that it has passed.
const (
	remindEvery  = 15 * time.Minute // between two passes
	remindBefore = 3 * 24 * time.Hour
	// tellWithin is for how long a day that has passed is news. Nobody hears of older ones after an upgrade, or from a
	// node that was switched off.
	tellWithin = 14 * 24 * time.Hour
)

// reminderAt is what is to be said at a moment about a last day, which is in Unix seconds.
func reminderAt(now time.Time, lastDay int64) mail.News {
	switch left := time.Unix(lastDay, 0).Sub(now); {
	case left > remindBefore, left < -tellWithin:
		return mail.None
	case left >= 0:
		return mail.Reminded
	default:
		return mail.Unanswered
	}
}

// reminderID names the notices of one news about one last day, so that they are stored once.
func reminderID(chain digest.Digest, lastDay int64, news mail.News) digest.Digest {
	return digest.Of(fmt.Appendln(nil, chain, lastDay, news))
}

// remind stores the reminders that are due.
func (nt *Notifier) remind(ctx context.Context) error {
	if !nt.Clock.MaySweep() {
		return nil
	}

	rows, failed := nt.Store.LiveRows(string(ledger.BucketAsked))
	for _, r := range rows {
		if err := ledger.UnlessDamaged(nt.remindOf(ctx, r)); err != nil {
			failed = cmp.Or(failed, fmt.Errorf("remind the applicant of chain %s: %w", r.Chain.Short(), err))
		}
	}
	return failed
}

func (nt *Notifier) remindOf(ctx context.Context, r *store.Row) error {
	now := nt.Now()
	news := reminderAt(now, r.Due)
	if news == mail.None {
		return nil
	}

	id := reminderID(r.Chain, r.Due, news)
	stored, err := lifecycle.View(nt.Store, func(t *store.Tx) (bool, error) {
		return hasReminder(t, r.Chain, id)
	})
	if err != nil || stored {
		return err
	}

	chain, s, err := nt.Ledger.ChainHere(r.Chain)
	if err != nil || heardLately(chain, &s, now) {
		return err
	}
	notices := nt.noticesOf(s, id, now.UnixMilli(), news)
	if len(notices) == 0 {
		return nil
	}

	defer nt.Wake()
	return nt.Store.Update(ctx, func(t *store.Tx) error {
		if stored, err := hasReminder(t, r.Chain, id); err != nil || stored {
			return err
		}

		var err error
		for _, n := range notices {
			err = errors.Join(err, t.Notices().Put(n))
		}
		return err
	})
}

func hasReminder(t *store.Tx, chain, id digest.Digest) (bool, error) {
	all, err := t.Notices().Of(chain, math.MaxInt)
	return slices.ContainsFunc(all, func(n store.Notice) bool { return eventOf(n) == id }), err
}

// heardLately tells whether the applicant needs no reminder now. Less than half of a short time has gone by, or the
// office before this one may have sent it.
func heardLately(chain []dossier.Signed, s *dossier.State, now time.Time) bool {
	lastDay := s.Pause.Until
	if now.Unix() < (s.Pause.At/1000+lastDay)/2 {
		return true
	}

	return slices.ContainsFunc(chain, func(e dossier.Signed) bool {
		takenSinceAsked := e.Event.Kind == action.Taken && e.Event.At > s.Pause.At
		return takenSinceAsked && reminderAt(env.Millis(e.Event.At), lastDay) == reminderAt(now, lastDay)
	})
}

// isReminder tells whether a notice is about a last day, and so about no event.
func isReminder(n store.Notice) bool {
	news := mail.News(n.News)
	return news == mail.Reminded || news == mail.Unanswered
}

// reminderHolds tells whether a stored reminder is still true.
func (nt *Notifier) reminderHolds(n store.Notice, s *dossier.State, now time.Time) bool {
	waits := s.Paused() && !s.Ended() && s.Holds(string(nt.Code))
	return waits && eventOf(n) == reminderID(s.Chain, s.Pause.Until, reminderAt(now, s.Pause.Until))
}
