package selfaudit

import (
	"context"
	"errors"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/ledger"
)

// batch is how many ids one transaction reads.
const batch = 500

// changes are the work between two audits.
type changes struct {
	chains []digest.Digest // each child with its root
	days   directory.Period
}

func (a Auditor) changesBetween(from, to bookmark) (changes, error) {
	c := changes{days: directory.Period{From: from.Day, To: to.Day}}
	firstAdded := map[digest.Digest]uint64{}
	err := a.Store.View(func(t *store.Tx) error {
		entries, err := t.Feed().After(from.Feed.Number, maxEntries)
		for _, e := range entries {
			if first, seen := firstAdded[e.Chain]; !seen || e.Seq < first {
				firstAdded[e.Chain] = e.Seq
			}
		}
		return err
	})
	if err != nil {
		return c, err
	}
	for chain, seq := range firstAdded {
		if err := a.Store.View(func(t *store.Tx) error { return c.add(t, a.Code, chain, seq) }); err != nil {
			return c, err
		}
	}
	return c, nil
}

// add adds a chain, and the days of the office's own events from seq on. A wrong clock may have dated them anywhere.
func (c *changes) add(t *store.Tx, here directory.OfficeCode, chain digest.Digest, seq uint64) error {
	c.chains = append(c.chains, chain, t.Feed().RootOf(chain))
	records, err := t.ChainFrom(chain, seq)
	for _, r := range records {
		e, err := dossier.ReadEvent(r)
		if err == nil && e.Event.Office == string(here) {
			c.days = including(c.days, finding.Day(e.Event.At))
		}
	}
	return ledger.UnlessGone(err)
}

// WholeScope has every chain. Its period has today, and the days on which dossiers were accepted or last changed.
func (a Auditor) WholeScope(ctx context.Context) (consistency.Scope, error) {
	s := consistency.Scope{
		From: a.Today(), To: a.Today(),
		Whole:  true,
		Chains: func(visit func(digest.Digest) error) error { return a.everyChain(ctx, visit) },
	}
	err := s.Chains(func(chain digest.Digest) error {
		return a.Store.View(func(t *store.Tx) error {
			row, err := t.Rows().Get(chain)
			for _, at := range []int64{row.Accepted, row.Updated} {
				if at > 0 {
					s.Period = including(s.Period, finding.Day(at))
				}
			}
			return ledger.UnlessGone(err)
		})
	})
	return s, err
}

// everyChain visits whatever has events, a submission or a row: one of these may be lost.
func (a Auditor) everyChain(ctx context.Context, visit func(digest.Digest) error) error {
	var after digest.Digest
	for {
		var next []digest.Digest
		err := a.Store.View(func(t *store.Tx) error {
			stored, errStored := t.Feed().Chains(after, batch)
			listed, errListed := t.Rows().Chains(after, batch)
			next = finding.SortedSet(append(stored, listed...))
			return errors.Join(errStored, errListed)
		})
		if err != nil || len(next) == 0 {
			return err
		}
		next = next[:min(batch, len(next))]
		if err := visitAll(ctx, next, visit); err != nil {
			return err
		}
		after = next[len(next)-1]
	}
}

func visitAll(ctx context.Context, chains []digest.Digest, visit func(digest.Digest) error) error {
	for _, chain := range chains {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := visit(chain); err != nil {
			return err
		}
	}
	return nil
}
