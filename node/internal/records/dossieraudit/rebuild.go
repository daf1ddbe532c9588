package dossieraudit

import (
	"context"
	"errors"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/damage"
	"motcua/node/internal/records/reconcile"
	"motcua/node/ledger"
	"motcua/node/store"
)

// Rebuild derives wrong rows, indexes and counts from the chains again. A code that still finds no dossier is then
// reported as damage, which an admin can settle. It changes no chain, and may be repeated after a crash.
func (c Checks) Rebuild(ctx context.Context, scope reconcile.Scope) error {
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
	old, err := t.Rows().Get(id)
	if ledger.UnlessNotFound(err) != nil {
		return err
	}
	missing := err != nil
	if missing && c.needsRow(t, id) || !missing && c.contradictsChain(t, old) {
		r, err := c.derive(t, id)
		if err != nil {
			return err
		}
		if r.Kind == store.RowSubmission {
			r.Extra = old.Extra // which tells it from another of the same code
		}
		if err := t.Rows().Put(r); err != nil {
			return err
		}
	}
	return t.Rows().Reindex(id)
}

// derive makes the row of a chain or submission that this office keeps.
func (c Checks) derive(t *store.Tx, id digest.Digest) (store.Row, error) {
	_, s, err := ledger.ReadChain(t, id)
	if errors.Is(err, store.ErrNotFound) {
		submission, err := ledger.SubmissionOf(t, id)
		return c.SubmissionRow(id, submission), err
	}
	root := s
	if err == nil && s.IsChild {
		_, root, err = ledger.ReadChain(t, s.Root)
	}
	if err != nil {
		return store.Row{}, err
	}
	plan, err := c.Routes.PlanOf(root)
	if err != nil && !s.Ended() {
		return store.Row{}, err
	}
	if s.Answers() != string(c.Code) { // it was handed over after its end
		s.Keeper = string(c.Code)
	}
	if !s.IsChild {
		return c.RootRow(s, plan), nil
	}
	asked, _, err := ledger.RequestOf(t, root, id)
	return c.ChildRow(root, asked, s, plan.Asked(s)), err
}
