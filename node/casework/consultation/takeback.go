package consultation

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
)

// takenBackReason is what the history says.
const takenBackReason = "Hồ sơ không chuyển được đến cơ quan này và cần được chuyển lại."

// TakeBackStranded brings each dossier back to work whose request can get no answer: see [ledger.Ledger.IsStranded].
func (l *Service) TakeBackStranded(ctx context.Context) error {
	rows, failed := l.Store.LiveRows(string(ledger.BucketWait))
	for _, r := range rows {
		stranded, err := l.strandedOf(r.Chain)
		for _, c := range stranded {
			if l.isNowhere(ctx, c) {
				err = errors.Join(err, l.takeBack(ctx, r.Chain, c.ID))
			}
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		failed = cmp.Or(failed, ledger.UnlessGone(err))
	}
	return failed
}

func (l *Service) strandedOf(chain digest.Digest) (all []dossier.Child, err error) {
	err = l.Store.View(func(t *store.Tx) error {
		_, s, err := ledger.ReadChain(t, chain)
		if err != nil || !s.Holds(string(l.Code)) {
			return err
		}
		for _, c := range dossier.Pending(s) {
			stranded, err := l.Ledger.IsStranded(t, c)
			if err != nil {
				return err
			}
			if stranded && c.Untouched() {
				all = append(all, c)
			}
		}
		return nil
	})
	return all, err
}

// isNowhere asks every office that could have a part, for it may have arrived and only its receipt was lost.
// An office that does not answer may have it.
func (l *Service) isNowhere(ctx context.Context, c dossier.Child) bool {
	return !slices.ContainsFunc(l.Routes.Holders(c.To, ""), func(office directory.OfficeCode) bool {
		var has bool
		var err error
		switch {
		case office == l.Code:
			has, err = l.hasPart(ctx, "", c.ID)
		case !l.Routes.IsGone(string(office)):
			has, err = peer.Call[bool](ctx, l.Asker, string(office), hasPartTopic, c.ID)
		}
		return has || err != nil
	})
}

const hasPartTopic = "liaison/has-part"

// hasPart answers hasPartTopic. Only the offices of a dossier know the id of a chain.
func (l *Service) hasPart(_ context.Context, _ string, child digest.Digest) (has bool, err error) {
	err = l.Store.View(func(t *store.Tx) error {
		_, err := t.Rows().Get(child)
		has = err == nil
		return ledger.UnlessNotFound(err)
	})
	return has, err
}

func (l *Service) takeBack(ctx context.Context, chain, child digest.Digest) error {
	h, err := l.Ledger.Load("take back", chain)
	if err != nil {
		return err
	}
	by := l.System()
	clock, err := l.startClock(h, time.UnixMilli(by.After(h.State)))
	if err != nil {
		return err
	}
	e, err := dossier.TakeBack(h.State, by, child, takenBackReason, clock)
	if err != nil {
		return err
	}
	b := &ledger.Batch{Held: h}
	if err := l.Acts.Add(ctx, b, e); err != nil {
		return err
	}
	_, err = l.Post.Commit(ctx, b.Change)
	return err
}

// startClock gives the dates of a dossier that was on its way, and zero for any other.
func (l *Service) startClock(h ledger.Held, now time.Time) (dossier.Arrived, error) {
	days, err := l.Days()
	if err != nil || !h.State.OnItsWay() {
		return dossier.Arrived{}, err
	}
	due, x, err := days.Due(now, h.Plan.Procedure.Limit)
	return dossier.Arrived{At: now.Unix(), Due: due.Unix(), Calendar: x.Calendar, PartDue: due.Unix()}, err
}
