package outage

import (
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/casework/attribution"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// tellCounters sends an order for the dossiers in progress that this office is in charge of, but has no work on at
// present: it has sent them back, or they are with a third office. A counter gives the time back only once.
func (k *Clocks) tellCounters(ctx context.Context, o Outage) error {
	var parts []digest.Digest
	err := k.Store.View(func(t *store.Tx) error {
		return attribution.Each(t, indicator.Never, func(_ []byte, root digest.Digest) error {
			e, err := attribution.Of(t, root)
			if len(e.Parts) > 0 {
				parts = append(parts, e.Parts[0])
			}
			return err
		})
	})
	if err != nil {
		return err
	}

	for _, part := range parts {
		if err := ledger.UnlessDamaged(k.tellCounter(ctx, o, part)); err != nil {
			return err
		}
	}
	return nil
}

func (k *Clocks) tellCounter(ctx context.Context, o Outage, part digest.Digest) error {
	arrived, err := k.Ledger.HasChain(part)
	if !arrived || err != nil {
		return err
	}
	h, err := k.Ledger.Load("outage", part)
	if err != nil {
		return err
	}

	told := slices.ContainsFunc(h.State.Down, func(d dossier.Downtime) bool {
		return d.System == o.System && d.From >= o.From && d.To <= o.To
	})
	applies := k.covers(o.Order, &h.Row) && k.decides(h.Root, string(k.Code))
	if told || !applies {
		return nil
	}

	var c ledger.Change
	order := ledger.ForRoot(h.Root.Chain, Told{h.Root.Chain, recordedOrder(o)})
	if err := k.Post.Send(ctx, &c, h.Root.Answers(), Topic, order); err != nil {
		return err
	}
	_, err = k.Post.Commit(ctx, c)
	return err
}
