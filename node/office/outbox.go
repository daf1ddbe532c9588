package office

import (
	"context"
	"errors"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/records/handover"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/replication"
)

// Outbox is the courier's replication.Outbox: the store's, which also tells the desk of parcels that were refused.
type Outbox struct {
	*store.Outbox
	post *Post
}

var _ replication.Outbox = Outbox{}

// Outbox returns the outbox of the office.
func (ps *Post) Outbox() Outbox { return Outbox{ps.Store.Outbox(), ps} }

// Settle stores the verified receipt and takes the parcel off the outbox. A refusal is kept for the desk in the same
// transaction.
func (b Outbox) Settle(ctx context.Context, p replication.Parcel, r signed.Record, v replication.Receipt) error {
	switch {
	case v.Outcome == replication.TakenOver:
		return b.settleTaken(ctx, r, v)
	case v.Outcome != replication.Refused:
		if err := b.post.Arrivals.delivered(ctx, v); err != nil {
			return err
		}
		err := b.Outbox.Settle(ctx, p, r, v)
		if err == nil {
			b.post.Reach.HeardFrom(p.Manifest.To)
		}
		return err
	case v.Refusal == replication.HandedOver:
		done, err := b.post.Arrivals.sendOn(ctx, p, func(t *store.Tx) (bool, error) {
			return t.Parcels().Settle(r, v)
		}, v.Note)
		if done || err != nil {
			return err
		}
	}
	b.post.Log.Error("parcel refused by its recipient", "parcel", v.Parcel.Short(), "to", p.Manifest.To,
		"refusal", v.Refusal)
	return b.post.Store.Update(ctx, func(t *store.Tx) error {
		out, err := t.Parcels().Outgoing(v.Parcel)
		if errors.Is(err, store.ErrNotFound) {
			return nil
		}
		if err != nil {
			return err
		}
		if settled, err := t.Parcels().Settle(r, v); err != nil || !settled {
			return err
		}
		return ledger.PutTrouble(t, ledger.Trouble{
			Parcel: v.Parcel, To: string(out.To), Kind: out.Kind, About: out.About,
			Refusal: string(v.Refusal), Note: v.Note, At: v.At,
		})
	})
}

// settleTaken settles a parcel that has handed a chain over.
func (b Outbox) settleTaken(ctx context.Context, r signed.Record, v replication.Receipt) error {
	err := b.post.Store.Update(ctx, func(t *store.Tx) error {
		settled, err := t.Parcels().Settle(r, v)
		if err != nil || !settled {
			return err
		}
		out, err := t.Parcels().Outgoing(v.Parcel)
		// nothing was offered to be taken over
		if err != nil || out.Kind != message.KindHandOver.String() && out.Kind != message.KindEnded.String() {
			return err
		}
		if err := handover.RelistKept(b.post.Ledger, t, out.About, string(out.To)); err != nil {
			return err
		}
		return handover.CountTaken(t, out)
	})
	if err == nil {
		b.post.Reach.Heard()
		b.post.Giver.Wake()
	}
	return err
}

// Retry has everything that waits for an office tried now; for every office where it is "".
func (ps *Post) Retry(ctx context.Context, actor directory.Account, to directory.OfficeCode) error {
	if err := ps.RequireStaff("retry", actor); err != nil {
		return err
	}
	return ps.RetryAll(ctx, to)
}

// RetryAll is Retry for the tools of this machine.
func (ps *Post) RetryAll(ctx context.Context, to directory.OfficeCode) error {
	names, err := ps.Store.Outbox().Peers(ctx)
	for _, name := range names {
		if to == "" || name == replication.Name(to) {
			ps.Wake(name)
		}
	}
	return err
}

// KeepSending gives a parcel past its lifetime another one, as a person has decided. One that is settled meanwhile is
// left alone.
func (ps *Post) KeepSending(ctx context.Context, actor directory.Account, parcel digest.Digest) error {
	if err := ps.RequireStaff("keep sending", actor); err != nil {
		return err
	}
	until := ps.Now().Add(parcelLife).Unix()
	err := ps.Store.Update(ctx, func(t *store.Tx) error { return t.Parcels().Extend(parcel, until) })
	if errors.Is(err, store.ErrNotFound) {
		return directory.Errorf("keep sending", directory.NotFound, "no such parcel was sent from here")
	}
	if err == nil {
		ps.Log.Info("parcel past its lifetime is sent on", "parcel", parcel.Short(), "account", actor.ID)
	}
	return err
}
