package recovery

import (
	"context"
	"errors"
	"fmt"
	"time"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/replication"
)

// heldList is how far another office has told what it keeps.
type heldList struct {
	from  replication.Name
	since int64
	after string
	pages int
	ended bool
}

// gaps are what another office keeps of this one and is not here.
type gaps struct {
	chains  []peer.Kept
	files   []peer.Kept // chains that are here, without all their files
	parcels []digest.Digest
}

func (g gaps) count() int { return len(g.chains) + len(g.files) + len(g.parcels) }

// gapsIn reads on in a list until it has found a good many gaps: all are known before the first is filled, unless
// there are very many.
func (rg *Recoverer) gapsIn(ctx context.Context, l *heldList) (g gaps, err error) {
	for !l.ended && g.count() < maxGaps {
		a, err := rg.inquire(ctx, l.from, peer.Question{Kind: peer.AskHeld, Since: l.since, After: l.after})
		if err != nil {
			return g, err
		}
		if l.pages++; a.Holding == nil || l.pages > maxHeldPages {
			return g, fmt.Errorf("ask %s: an answer without what was asked for, or without an end", l.from)
		}
		if err := rg.compare(ctx, *a.Holding, &g); err != nil {
			return g, err
		}
		l.after = a.Holding.Next
		l.ended = l.after == ""
	}
	return g, nil
}

// compare adds what of a page is not here.
func (rg *Recoverer) compare(ctx context.Context, h peer.Holding, g *gaps) error {
	return rg.Store.View(func(t *store.Tx) error {
		for _, k := range h.Chains {
			known, err := knownHere(t, k)
			if errors.Is(err, store.ErrDamaged) {
				continue // package scrub brings it back
			}
			if err != nil {
				return err
			}
			if !known {
				g.chains = append(g.chains, k)
			} else if lacking, err := rg.lacking(ctx, t, k.Chain); ledger.UnlessDamaged(err) != nil {
				return err
			} else if len(lacking) > 0 {
				g.files = append(g.files, k)
			}
		}
		for _, id := range h.Parcels {
			if _, given, err := t.Parcels().Receipt(id); ledger.UnlessDamaged(err) != nil {
				return err
			} else if !given && err == nil {
				g.parcels = append(g.parcels, id)
			}
		}
		return nil
	})
}

// fill takes back what another office keeps: chains first, as people may be waiting to act on them, and files last, as
// they are large. What a failure or a crash leaves out is found again when the office is asked again.
func (rg *Recoverer) fill(ctx context.Context, from replication.Name, g gaps) error {
	rg.round.isBehind(from, g.chains)
	for _, k := range g.chains {
		if err := rg.regainOne(ctx, from, k); err != nil {
			rg.round.cutOff(from, time.Now())
			return err
		}
		rg.round.heardOut(from) // the first has shown whether this office has lost anything
	}
	rg.round.heardOut(from)
	if err := rg.regainParcels(ctx, from, g.parcels); err != nil {
		return err
	}
	for _, k := range append(g.chains, g.files...) {
		if err := rg.regainFiles(ctx, from, k.Chain); err != nil {
			return err
		}
	}
	return nil
}
