package dossieraudit

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/damage"
	"motcua/node/store/ledger"
	"motcua/replication"
)

// checkChains verifies chains, own and copied. A fork is never repaired, so it is a difference for as long as the
// office works on its dossier.
func (c Checks) checkChains(_ context.Context, scope consistency.Scope, f *consistency.Findings) error {
	damages, err := c.Store.Damages()
	if err != nil {
		return err
	}
	err = c.eachChain(scope, func(t *store.Tx, id digest.Digest) error {
		err := c.verify(t, id)
		if errors.Is(err, store.ErrNotFound) { // not begun, or destroyed
			return nil
		}
		f.Compared++
		if err != nil && !isSettled(damages, id) {
			c.Log.Warn("a stored chain does not verify", "chain", id.Short(), "err", err)
			f.Add(chainBroken.of(id, nameOf(t, id)))
		}
		return nil
	})
	if err != nil {
		return err
	}
	return c.eachOpen(func(t *store.Tx, r store.Row) error {
		forked, err := hasFork(t, r)
		if forked {
			f.Add(chainForked.of(r.Chain, ledger.LineCode(r)))
		}
		return err
	})
}

func (c Checks) verify(t *store.Tx, id digest.Digest) error {
	chain, s, err := ledger.ReadChain(t, id)
	if err != nil {
		return err
	}
	if err := store.CheckLinks(t, id, ledger.Records(chain)); err != nil {
		return err
	}
	if err := ledger.CheckWriter(chain, cmp.Or(firstWriter(t, s), chain[0].Event.Office)); err != nil {
		return err
	}
	_, err = dossier.VerifiedAmong(chain, ledger.KeysOfStored(c.Directory.Signer), c.Directory.Office)
	if errors.Is(err, replication.ErrUnknown) { // the edition lacks a key, which says nothing against the chain
		return nil
	}
	return err
}

// firstWriter is the office that a submission is for, or that a request asks. It is empty if the request is not here.
func firstWriter(t *store.Tx, s dossier.State) string {
	if !s.IsChild {
		return s.Submission.Office
	}
	_, asker, _ := ledger.ReadChain(t, s.Asker) // it is verified in its own turn
	asked, _ := ledger.ChildOf(asker, s.Chain)
	return asked.To
}

func isSettled(damages []damage.Damage, chain digest.Digest) bool {
	key := chain.String()
	return slices.ContainsFunc(damages, func(d damage.Damage) bool { return d.Key == key && d.State() == damage.Settled })
}

// hasFork looks at the chain of a row, at its root, and at the children that it waits for.
func hasFork(t *store.Tx, r store.Row) (bool, error) {
	chains := []digest.Digest{r.Chain}
	if r.Kind == store.RowChild {
		chains = append(chains, r.Parent)
	}
	for _, child := range awaited(t, r) {
		chains = append(chains, child.ID)
	}
	for _, id := range chains {
		if forks, err := t.Forks(id, 1); err != nil || len(forks) > 0 {
			return len(forks) > 0, err
		}
	}
	return false, nil
}

// nameOf is the code of a chain's dossier, or else the beginning of its id.
func nameOf(t *store.Tx, id digest.Digest) string {
	if code := ledger.CodeOf(t, id); code != "" {
		return code
	}
	root := t.Feed().RootOf(id)
	_, s, _ := ledger.ReadChain(t, root)
	return cmp.Or(s.Code, s.Submission.Code, id.Short())
}
