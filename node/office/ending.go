package office

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/delivery"
	"motcua/node/dossier"
	"motcua/node/ending"
	"motcua/node/ledger"
	"motcua/node/peer"
	"motcua/node/premises"
	"motcua/node/store"
)

// wireEndings makes the rooms that stop, reopen and return dossiers.
func (o *Office) wireEndings() {
	perform := performer(&o.Acts)
	o.Endings = ending.Endings{Premises: o.Premises, Ledger: &o.Ledger, Perform: perform, Acts: &o.Acts, Post: &o.Post}
	o.Returns = delivery.Returns{
		Premises: o.Premises, Ledger: &o.Ledger, Looks: &o.Looks, Asker: &o.Asker, Perform: perform, Post: &o.Post,
		Acts: &o.Acts, Portal: &o.Portal, Press: &o.Press,
	}
	o.Shelf = delivery.Shelf{
		Premises: o.Premises, Returns: &o.Returns, Looks: &o.Looks, Post: &o.Post, Rights: &o.Rights, Mender: &o.Mender,
	}
	o.Arrivals.Topics[ending.Topic] = ledger.Reading(o.Endings.Take)
	o.Arrivals.Topics[delivery.PacketTopic] = ledger.Reading(o.Shelf.Take)
	o.Arrivals.Topics[delivery.HandedTopic] = ledger.Reading(o.Returns.TakeHanded)
	o.Answers.Topics[delivery.WishTopic] = peer.Serving(o.Returns.Grant)
	o.Answers.Topics[delivery.ReturnedTopic] = peer.Serving(o.Returns.Hear)
	o.Post.Watches = ledger.NewWatches(o.Premises, o.Endings.Watch(), o.Returns.Watch(), o.Returns.Telling())
	o.Taker.Watches, o.Regainer.Watches = o.Post.Watches, o.Post.Watches
}

// performer is [Batches.Do] for acts that a closed office may not do on what has ended.
func performer(ac *Acts) ledger.Performer {
	return func(ctx context.Context, actor directory.Account, k act.Kind, chain digest.Digest, token string,
		decide func(*ledger.Batch, dossier.Act) (dossier.Event, error)) error {
		return Batches{ac}.Do(ctx, actor, k, chain, token, func(b *ledger.Batch, by dossier.Act) error {
			if closed := ac.Desk.FeeClosed(k, b.State); closed != nil {
				return closed
			}
			e, err := decide(b, by)
			if err != nil {
				return err
			}
			return ac.Add(ctx, b, e)
		})
	}
}

// ChooseDelivery notes in a draft how its result is to be returned.
func (dr *Drafts) ChooseDelivery(ctx context.Context, c premises.Citizen, id string, to dossier.Delivery) error {
	if err := delivery.Check(dr.Premises, to); err != nil {
		return err
	}
	return dr.changeDraft(ctx, c, id, func(_ *store.Tx, d *ledger.Draft) error {
		d.Delivery = to.At(d.Office)
		return nil
	})
}
