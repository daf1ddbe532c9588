package dossieraudit

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/damage"
)

// Rebuild derives wrong rows, indexes and counts from the chains again. A code that still finds no dossier is then
// reported as damage, which an admin can settle. It changes no chain, and may be repeated after a crash.
func (c Checks) Rebuild(ctx context.Context, scope consistency.Scope) error {
	err := scope.Chains(func(id digest.Digest) error {
		return c.Store.Update(ctx, func(t *store.Tx) error { return c.relist(t, id) })
	})
	if err != nil {
		return err
	}
	wrong, err := c.miscounted(scope)
	if err != nil {
		return err
	}
	for _, list := range wrong {
		if err := c.Store.Update(ctx, func(t *store.Tx) error { return t.Rows().Recount(list) }); err != nil {
			return err
		}
	}
	return c.eachGap(ctx, scope, func(tr directory.Track) error {
		lost := damage.Damage{Kind: damage.OldCopy, Key: tr.Submission(), Code: tr.Code, Since: c.Now()}
		return c.Store.Update(ctx, func(t *store.Tx) error { return t.NoteDamage(lost) })
	})
}

func (c Checks) relist(t *store.Tx, id digest.Digest) error {
	listed, err := c.isListed(t, id)
	if err == nil && !listed {
		err = c.Relist(t, id)
	}
	if err != nil {
		return err
	}
	return t.Rows().Reindex(id)
}
