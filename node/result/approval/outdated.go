package approval

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// ReturnOutdated gives each outdated proposal back to its author, as if the signatory had sent it back. Lists read
// only rows, and so cannot judge a proposal themselves.
//
// It looks at a chain that has changed, and at this office's parts of it. For the zero chain it looks at all.
func (ds *Drafts) ReturnOutdated(ctx context.Context, changed digest.Digest) error {
	rows, failed := ds.Store.LiveRows(string(ledger.BucketWork))
	for _, r := range rows {
		concerned := changed.IsZero() || changed == r.Chain || changed == r.Parent
		if !concerned || r.SentBack() {
			continue
		}
		if err := ledger.UnlessDamaged(ds.returnIfOutdated(ctx, r)); err != nil {
			failed = cmp.Or(failed, fmt.Errorf("return the draft of chain %s: %w", r.Chain.Short(), err))
		}
	}
	return failed
}

func (ds *Drafts) returnIfOutdated(ctx context.Context, r *store.Row) error {
	stored, err := lifecycle.Get(ds.Store, proposals, r.Chain.String())
	stepsDone := r.Step == "" && stored.Step != store.OpinionStep
	if err != nil || stored.By.Account == "" || stored.Step == r.Handling.Back || stepsDone {
		return err
	}

	h, err := ds.Ledger.Load("draft", r.Chain)
	if err != nil {
		return err
	}
	c, err := ds.caseOf(directory.Account{}, h)
	if errors.Is(err, ErrNoDecision) {
		return nil
	}
	if err != nil || c.Proposal.Stage != Outdated || c.AtPen {
		return err
	}

	roster, err := ds.Team.Roster()
	if err != nil {
		return err
	}
	stillHere := roster.Member(stored.By.Account) != nil
	return ds.Store.Update(ctx, func(t *store.Tx) error { return giveBack(t, c, stillHere) })
}

// giveBack stores that the proposal of a case is outdated, unless it was saved again. Its version stays, so that its
// author loses no form that is open.
func giveBack(t *store.Tx, c *Case, toAuthor bool) error {
	chain := c.State.Chain
	p, _, err := proposals.Get(t, chain.String())
	if err != nil || p.Version != c.Proposal.Version {
		return err
	}

	p.Stage = Outdated
	mark := func(h *store.Handling) {
		h.Proposed, h.Back, h.Reviewed = "", p.Step, false
		if toAuthor {
			h.Officer = p.By.Account
		}
	}
	return errors.Join(proposals.Put(t, chain.String(), p), t.Rows().Handle(chain, mark), dropSignature(t, chain))
}
