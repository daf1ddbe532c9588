package bridge

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"motcua/directory/input"
	"motcua/node/casework/outage"
	"motcua/node/integration/national"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// Outages is an office's register of outages.
type Outages interface {
	Latest() ([]outage.Outage, error)
	Lasting() ([]outage.Outage, error)
}

// health learns from every call whether the nation answers. Times are Unix milliseconds.
type health struct {
	*Bridge
	*healthState
}

func healthOf(b *Bridge) *health { return &health{b, &b.health} }

type healthState struct {
	mu       sync.Mutex
	answered int64  // when it last did
	silent   int64  // since when it has not; 0 if it has answered the last call
	failures int    // in a row
	fault    string // of the last one
}

// minFailures is how many calls in a row must fail before that counts. A bad day loses single ones.
const minFailures = 4

// note takes the outcome of a call, and returns it.
func (h *health) note(err error) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	now := h.Now().UnixMilli()
	switch {
	case errors.Is(err, context.Canceled):
	case err == nil || national.IsRefusal(err):
		h.answered, h.silent, h.failures = now, 0, 0
	case errors.Is(err, national.ErrSilent):
		h.silent, h.failures, h.fault = cmp.Or(h.silent, now), h.failures+1, err.Error()
	default: // a wrong secret or a cut line is no outage of the nation
		h.silent, h.failures, h.fault = 0, national.AtOnce, err.Error()
	}
	return err
}

// failing tells the queue to rest. Only the ping or the call for letters goes on, and finds when the nation is back.
func (h *health) failing() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.failures >= national.AtOnce
}

// answeredWithin tells whether the last call was answered, and so lately.
func (h *health) answeredWithin(d time.Duration) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.failures == 0 && h.Now().Sub(time.UnixMilli(h.answered)).Abs() < d
}

func (h *health) standing() Differences {
	o, err := h.noticed()
	if err != nil {
		h.Log.Error("not known whether the nation is down", "err", err)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	d := Differences{Connected: true, Bridge: string(h.Code), Answered: h.answered, Down: o.From}
	if h.failures >= minFailures || h.answered == 0 {
		d.Fault = input.Short(h.fault)
	}
	return d
}

// noticed is the outage that a bridge has noticed and that lasts, zero for none.
func (h *health) noticed() (outage.Outage, error) {
	all, err := h.Outages.Lasting()
	for _, o := range all {
		if o.System == outage.National && o.By == "" {
			return o, nil
		}
	}
	return outage.Outage{}, err
}

// everAnswered is set once the nation has answered. Before that, silence means a wrong address.
const everAnswered store.Book[bool] = "bridge/answered"

// judge begins an outage or ends it. After one, everything is compared: the nation may have lost what it had.
func (h *health) judge(ctx context.Context, n *Nation) error {
	h.mu.Lock()
	answered, silent, failures := h.answered, h.silent, h.failures
	h.mu.Unlock()
	o, err := h.noticed()
	known, errKnown := lifecycle.Get(h.Store, everAnswered, "")
	down := silent > 0 && failures >= minFailures && h.Now().Sub(time.UnixMilli(silent)) >= n.Patience
	switch err = cmp.Or(err, errKnown); {
	case err != nil:
		return err
	case !known && answered > 0:
		return lifecycle.Put(ctx, h.Store, everAnswered, "", true)
	case o.From == 0 && known && down:
		o.From = silent
	case o.From > 0 && answered > o.From:
		o.To, err = answered, queueOf(h.Bridge).beginRound(ctx, "", false)
	default:
		return nil
	}
	defer visitsOf(h.Bridge).wake.Send()
	note := func(t *store.Tx) error { return outage.Note(t, outage.National, o.From, o.To) }
	return cmp.Or(err, h.Store.Update(ctx, note))
}

// outagesToTell are those of the bridge's office that concern every office: of the nation's systems, noticed or
// declared. Each head gives the order about clocks for the own office, so order and notice stay here.
func (b *Bridge) outagesToTell() (out []outage.Outage, _ error) {
	systems := []string{outage.National, outage.Population}
	for _, e := range TermsAt(b.Env).Elsewhere {
		systems = append(systems, e.System)
	}
	all, err := b.Outages.Latest()
	for _, o := range all {
		if o.Notice, o.Order = nil, nil; slices.Contains(systems, o.System) && len(out) < 40 {
			out = append(out, o)
		}
	}
	return out, err
}

// learnOutages takes note of what the bridge tells. An outage that a bridge noticed and this one does not know is
// over: that bridge was restored or replaced.
func (br *Branch) learnOutages(ctx context.Context, from string, v visit) error {
	if !v.First || from == string(br.Code) {
		return nil
	}
	known, err := br.Outages.Latest()
	news := slices.Clone(v.Outages)
	for _, o := range known {
		i := slices.IndexFunc(news, func(x outage.Outage) bool { return x.ID() == o.ID() })
		switch {
		case i >= 0 && (o.To != 0 || news[i].To == 0):
			news = slices.Delete(news, i, i+1)
		case i < 0 && o.To == 0 && o.By == "" && o.System == outage.National:
			o.To = br.Now().UnixMilli()
			news = append(news, o)
		}
	}
	if err != nil || len(news) == 0 {
		return err
	}
	return br.Store.Update(ctx, func(t *store.Tx) (err error) {
		for _, o := range news {
			err = errors.Join(err, outage.Learn(t, o))
		}
		return err
	})
}
