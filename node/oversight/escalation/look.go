package escalation

import (
	"context"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/oversight/escalation/stall"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
)

// stamp changes with everything that the waits of a row follow from.
type stamp struct {
	updated, due         int64
	status, step, bucket string
	edition              uint64
	day                  directory.Date
}

func (w *Service) stampOf(r *store.Row, today directory.Date) stamp {
	return stamp{r.Updated, r.Due, r.Status, r.Step, r.Bucket, w.Directory.Number(), today}
}

// look returns a row with its waits, and with those of its earlier cases that still stand. It reads the chain only
// where something has changed. Before may be nil.
func (w *Service) look(r *store.Row, before *watched, today directory.Date) (*watched, error) {
	x := &watched{row: r, stamp: w.stampOf(r, today)}
	if before != nil && before.stamp == x.stamp && !before.unsure {
		x.stalls, x.cases = before.stalls, before.cases
		return x, nil
	}
	if err := w.findWaits(x); err != nil || before == nil {
		return x, err
	}
	now := w.Now().UnixMilli()
	for _, c := range before.cases {
		stands := func(s stall.Stall) bool { return s.ID() == c.Stall.ID() && s.Due[stall.Officer] < now }
		if slices.ContainsFunc(x.stalls, stands) {
			x.cases = append(x.cases, c)
		}
	}
	return x, nil
}

func (w *Service) ladder() (stall.Ladder, error) {
	days, err := w.Days()
	hours := env.AnnexOn[stall.Hours](w.Env, stall.Annex, w.Today(), stall.Builtin())
	return stall.Ladder{Days: days, Hours: hours}, err
}

func (w *Service) findWaits(x *watched) error {
	r := x.row
	if b := ledger.Bucket(r.Bucket); b == ledger.BucketReturn && !r.Unsigned || b == ledger.BucketAsked {
		return nil
	}
	l, err := w.ladder()
	if err != nil {
		return err
	}
	begun, err := w.Ledger.HasChain(r.Chain)
	switch {
	case err != nil:
	case !begun && r.Kind == store.RowChild:
		x.stalls = []stall.Stall{l.OfRequest(r.Chain, r.Holder, r.Updated)}
	case !begun && r.Kind == store.RowSubmission:
		x.stalls = []stall.Stall{l.OfSubmission(r.Chain, r.Root, r.Updated)}
	case begun:
		var h ledger.Held
		if h, err = w.Ledger.Load("watch", r.Chain); err == nil {
			x.stalls = l.OfChain(h.State, h.Plan, func(child digest.Digest) bool {
				delivered := w.delivered(child)
				x.unsure = x.unsure || !delivered
				return delivered
			})
		}
	}
	return err
}

// delivered is false while the parcel of a request waits here, where it was refused, and where that is not known.
func (w *Service) delivered(child digest.Digest) (yes bool) {
	err := w.Store.View(func(t *store.Tx) error {
		out, sent, err := ledger.LastSent(t, message.KindRequest, child)
		yes = err == nil && (!sent || ledger.Acknowledged(out))
		return err
	})
	if err != nil {
		w.Log.Error("not known whether a request has arrived", "chain", child.Short(), "err", err)
	}
	return yes
}

// portalScan finds the submissions that this portal has sent to other offices. They stand in no list of the desk.
type portalScan struct {
	until   int64 // up to which rows were read, Unix milliseconds
	waiting map[digest.Digest]bool
}

// After a start, rows are read back for so long, and at most so many.
const (
	scanBack  = 60 * 24 * time.Hour
	scanPages = 400
	scanPage  = 50
)

func unanswered(r store.Row) bool {
	return r.Bucket == "" && ledger.RowSummary(&r).Phase.Filed()
}

// sentElsewhere returns the rows of submissions to other offices that have no answer.
func (w *Service) sentElsewhere(ctx context.Context) (out []*store.Row, err error) {
	err = w.Store.View(func(t *store.Tx) error {
		if err := w.portal.read(ctx, t, w.Now()); err != nil {
			return err
		}
		for id := range w.portal.waiting {
			if r, err := t.Rows().Get(id); err == nil && unanswered(r) && r.Root != string(w.Code) {
				out = append(out, &r)
			} else {
				delete(w.portal.waiting, id)
			}
		}
		return nil
	})
	return out, err
}

func (p *portalScan) read(ctx context.Context, t *store.Tx, now time.Time) error {
	if p.waiting == nil {
		p.waiting, p.until = map[digest.Digest]bool{}, now.Add(-scanBack).UnixMilli()
	}
	from := store.Cursor("")
	for range scanPages {
		rows, next, err := t.Rows().Newest(from, scanPage)
		if err != nil || ctx.Err() != nil {
			return err
		}
		for _, r := range rows {
			if unanswered(r) {
				p.waiting[r.Chain] = true
			}
		}
		if from = next; next == "" || len(rows) > 0 && rows[len(rows)-1].Updated < p.until {
			break
		}
	}
	p.until = now.Add(-10 * sweepEvery).UnixMilli() // a row is dated before it is committed
	return nil
}
