package tombstone

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// compare takes back what only the directory has, and queues what only this node has. After a crash it begins again.
func (k *Keeper) compare(ctx context.Context, key key) error {
	var loss int64
	var own map[directory.Tag]bool
	err := k.Store.View(func(t *store.Tx) (err error) {
		if loss, err = ledger.LastLoss(t); err == nil {
			own, err = store.DepositsOf(t).Current()
		}
		return err
	})
	if err == nil && k.Servers != nil {
		err = k.reconcile(ctx, key, own)
	}
	if err != nil {
		return err
	}

	err = k.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		return changeProgress(t, func(p *progress) {
			p.Loss = loss
			p.Behind = false
		})
	})
	if err != nil || loss == 0 {
		return err
	}
	return k.Ledger.RecountReady(ctx)
}

// reconcile reads the directory's list. A fact that its table refuses does not hold up the others.
func (k *Keeper) reconcile(ctx context.Context, key key, unlisted map[directory.Tag]bool) error {
	var q directory.DepositQuery
	for id := range unlisted {
		q.Known.Toggle(id)
	}
	var refused error
	for {
		page, err := k.list(ctx, q)
		if err != nil || page.Same {
			return errors.Join(refused, err)
		}
		if len(page.Deposits) == 0 {
			return errors.Join(refused, k.resend(ctx, unlisted))
		}
		for _, d := range page.Deposits {
			if slices.Compare(d.ID[:], q.After[:]) <= 0 {
				return errors.New("the directory lists deposits out of order")
			}
			if !unlisted[d.ID] {
				err := k.takeBack(ctx, key, d)
				refused = cmp.Or(refused, err)
			}
			delete(unlisted, d.ID)
			q.After = d.ID
		}
	}
}

func (k *Keeper) list(ctx context.Context, q directory.DepositQuery) (directory.DepositPage, error) {
	ctx, cancel := context.WithTimeout(ctx, env.CallTime)
	defer cancel()
	return k.Servers.List(ctx, q)
}

func (k *Keeper) resend(ctx context.Context, ids map[directory.Tag]bool) error {
	for some := range slices.Chunk(slices.Collect(maps.Keys(ids)), directory.MaxDepositBatch) {
		err := k.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) (err error) {
			for _, id := range some {
				err = errors.Join(err, store.DepositsOf(t).Resend(id))
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// takeBack handles a deposit that this node has dropped or forgotten.
func (k *Keeper) takeBack(ctx context.Context, key key, encrypted directory.Deposit) error {
	var known bool
	err := k.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) (err error) {
		if _, known, err = store.DepositsOf(t).Get(encrypted.ID); err != nil {
			return err
		}
		if known {
			return store.DepositsOf(t).Resend(encrypted.ID)
		}
		return changeProgress(t, func(p *progress) { p.Behind = true })
	})
	if err != nil || known {
		return err
	}
	// A crash or an error from here on leaves the status Waiting.
	d, err := key.decrypt(encrypted)
	if err != nil {
		return err
	}
	return k.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		latest, err := store.DepositsOf(t).Learn(d)
		switch {
		case err != nil:
			return err
		case d.Fact == nil:
			return k.noteUnreadable(t)
		case latest:
			return k.restore(t, *d.Fact)
		}
		return nil
	})
}

// restore gives a fact to its table.
func (k *Keeper) restore(t *store.Tx, f store.Fact) error {
	if table, ok := k.LifeCycles.OfFact(f); ok {
		return table.Loss.Restore(t.Inherited(f.Office), string(f.Name), f.Value)
	}
	return fmt.Errorf("this version takes back no deposit of %s: upgrade this node", f.Place)
}
