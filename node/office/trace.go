package office

import (
	"cmp"
	"context"
	"log/slog"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// traceOf is the id by which logs name the dossier of a chain; "" where it is of none that this node knows.
func (ps *Post) traceOf(chain digest.Digest) (trace string) {
	ps.Store.View(func(t *store.Tx) error {
		r, err := t.Rows().Get(chain)
		if err == nil && r.Kind == store.RowChild {
			r, err = t.Rows().Get(r.Parent)
		}
		if err == nil {
			trace = directory.Trace(r.Alias)
		}
		return nil
	})
	return trace
}

// logChange writes a line for each event and parcel of a change that was committed.
func (ps *Post) logChange(c ledger.Change) {
	if len(c.Events)+len(c.Sends) == 0 || !ps.Log.Enabled(context.Background(), slog.LevelInfo) {
		return
	}
	trace := ps.traceOf(c.Chain)
	for _, e := range c.Events {
		ps.Log.Info("event", "trace", trace, "kind", action.Of(e.Event.Kind).Event, "chain", c.Chain.Short())
	}
	for _, s := range c.Sends {
		ps.Log.Info("parcel queued", "trace", cmp.Or(trace, ps.traceOf(s.About)), "kind", s.Kind,
			"parcel", s.Parcel.ID().Short(), "to", s.Parcel.Manifest.To)
	}
}
