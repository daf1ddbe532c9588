package office

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/inbox"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/result/delivery"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// performer is [Batches.Do] for acts that a closed office may not do on what has ended.
func performer(ac *Acts) ledger.Performer {
	return func(ctx context.Context, actor directory.Account, k action.Kind, chain digest.Digest, token string,
		decide func(*ledger.Batch, dossier.Act) (dossier.Event, error)) error {
		return Batches{ac}.Do(ctx, actor, k, chain, token, func(b *ledger.Batch, by dossier.Act) error {
			if closed := ac.Desk.FeeClosed(k, b.State); closed != nil {
				return closed
			}

			before := b.State
			e, err := decide(b, by)
			if err != nil {
				return err
			}
			if err := ac.Add(ctx, b, e); err != nil {
				return err
			}
			if err := ac.priceAgain(ctx, b, by, before); err != nil || k != action.Supplemented {
				return err
			}
			return ac.followSupplement(ctx, b, before)
		})
	}
}

// ChooseDelivery notes in a draft how its result is to be returned.
func (dr *Drafts) ChooseDelivery(ctx context.Context, c env.Citizen, id string, to dossier.Delivery) error {
	if err := delivery.Check(dr.Env, to); err != nil {
		return err
	}
	return dr.changeDraft(ctx, c, id, func(_ *store.Tx, d *ledger.Draft) error {
		d.Delivery = to.At(inbox.For(dr.Env, d.Office))
		return dr.termsOf(c, *d).Delivery.Check(d.Delivery)
	})
}
