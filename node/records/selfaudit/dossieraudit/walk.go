package dossieraudit

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/ledger"
)

// eachChain visits the chains of a scope, each in a transaction of its own.
func (c Checks) eachChain(scope consistency.Scope, visit func(*store.Tx, digest.Digest) error) error {
	return scope.Chains(func(id digest.Digest) error {
		return c.Store.View(func(t *store.Tx) error { return visit(t, id) })
	})
}

// eachOpen visits the rows of all open work, whatever the scope: it can get stuck without any change of its chains.
func (c Checks) eachOpen(visit func(*store.Tx, store.Row) error) error {
	open, err := c.InProgress()
	if err != nil {
		return err
	}
	for _, listed := range open {
		err := c.Store.View(func(t *store.Tx) error {
			r, err := t.Rows().Get(listed.Chain)
			if err != nil || !isOpen(r) { // it has ended meanwhile
				return ledger.UnlessNotFound(err)
			}
			return visit(t, r)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func isOpen(r store.Row) bool { return slices.Contains(ledger.Buckets(), ledger.Bucket(r.Bucket)) }

// awaited are the requests without whose answers a row cannot go on.
func awaited(t *store.Tx, r store.Row) []dossier.Child {
	if ledger.Bucket(r.Bucket) != ledger.BucketWait {
		return nil
	}
	_, s, _ := ledger.ReadChain(t, r.Chain) // checkChains reports one that cannot be read
	return dossier.Pending(s)
}
