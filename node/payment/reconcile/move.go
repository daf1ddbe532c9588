package reconcile

import (
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// refunder takes payments back.
type refunder = interface {
	Refund(ctx context.Context, by directory.Account, chain, payment digest.Digest, reason, token string) error
}

// Refunded is how much of a credit's use went back to the payer, in đồng; 0 if the dossier cannot be read.
func (cs *Service) Refunded(c Credit, u Use) uint64 {
	x, err := cs.transferOf(c, u)
	if err != nil || x.credit == "" {
		return 0
	}
	return u.Amount - min(u.Amount, x.standing())
}

// transferOf returns the transfer behind a use, zero for none.
func (cs *Service) transferOf(c Credit, u Use) (found transfer, err error) {
	err = cs.Store.View(func(t *store.Tx) error {
		_, s, err := ledger.ReadChain(t, u.Chain)
		if err != nil {
			return err
		}

		all, err := transfersOf(t, s.Bill)
		for _, x := range all {
			if x.makes(c.Notice.Name(), u.Receipt) {
				found = x
			}
		}
		return err
	})
	return found, err
}

// Move takes back what a credit has paid for the dossier with the code from, and books the credit for another. If
// that dossier cannot take it, nothing changes. A refusal is a *dossier.Rule.
func (cs *Service) Move(ctx context.Context, a directory.Account, acts refunder, name, from, to string) error {
	if err := cs.require(a); err != nil {
		return err
	}
	c, in, err := cs.find(name)
	if err != nil {
		return err
	}
	if isSettledElsewhere(c, in) {
		return refusal("credit.at_closed_office")
	}

	i := slices.IndexFunc(c.Uses, func(u Use) bool { return u.Code == from })
	if i < 0 {
		return refusal("credit.not_movable", from)
	}

	wrong := c.Uses[i]
	x, err := cs.transferOf(c, wrong)
	switch {
	case ledger.UnlessGone(err) != nil:
		return err
	case x.credit == "" || x.standing() == 0:
		return refusal("credit.not_movable", from)
	}

	c.Uses[i].Amount -= x.standing() // as it will be
	right, _, err := cs.target(a, c, cs.typedCode(to))
	switch {
	case err != nil:
		return err
	case right.State.Chain == wrong.Chain:
		return refusal("credit.same_dossier")
	}

	// The applicant reads the reason, so it names no other dossier.
	if err := acts.Refund(ctx, a, wrong.Chain, x.last().ID, i18n.VI.T("credit.moved"), ""); err != nil {
		return err
	}

	// That has opened the credit, unless it looked like a refund to the payer. After a crash, the desk books it.
	err = cs.Store.Update(ctx, func(t *store.Tx) error { return shrinkUse(t, x, wrong.Chain, c.Uses[i].Amount) })
	if err != nil {
		return err
	}
	return cs.Assign(ctx, a, name, to)
}
