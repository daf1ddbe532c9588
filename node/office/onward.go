package office

import (
	"context"
	"errors"
	"fmt"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
	"motcua/replication"
)

// notHere answers a report on a dossier that is not here: it waits where one may still be handed over to this office.
func (ar *Arrivals) notHere() error {
	if ar.Taker.TookOver() {
		return errors.New("no such dossier here, but it may yet be handed over by an office that has closed")
	}
	return ar.Ledger.RefuseUnasked("no such dossier here")
}

// heldBy answers a report or reply for a chain that another office writes. A refusal is final, so the parcel waits if
// that office has closed in favour of this one: a copy of the chain can arrive before its hand-over.
func (ar *Arrivals) heldBy(holder string) error {
	f, known := ar.Directory.Office(directory.OfficeCode(holder))
	if holder == string(ar.Code) || known && ar.Ledger.IsClosed(f.Code) && ar.Routes.TookOver(f, ar.Code) {
		return directory.Errorf("take parcel", directory.Conflict, "the dossier is still on its way here")
	}
	return &message.Unwelcome{Why: replication.HandedOver, Note: holder}
}

// sendOn sends a report or reply that an office has refused because its dossier is another's by now to that one: the
// refusal settles the parcel, and the new one is in the outbox, in one commit. It is false for what is neither or
// names no office. While the edition here says nothing of that other office's taking over, it waits: nobody could send
// it again later.
func (ar *Arrivals) sendOn(
	ctx context.Context, p replication.Parcel, settle func(*store.Tx) (bool, error), to string,
) (bool, error) {
	out, err := lifecycle.View(ar.Store, func(t *store.Tx) (store.Outgoing, error) {
		return t.Parcels().Outgoing(p.ID())
	})
	f, _ := ar.Directory.Office(directory.OfficeCode(out.To))
	if err == nil && !out.Waits() {
		return true, nil
	}
	if err != nil || !followsDossier(out.Kind) || directory.OfficeCode(to).Validate() != nil {
		return false, err
	}
	if !ar.Routes.TookOver(f, directory.OfficeCode(to)) {
		return false,
			fmt.Errorf("office %s says that %s has the dossier now, and edition %d does not say that it took over: "+
				"what was sent waits for an edition that does", out.To, to, ar.Directory.Number())
	}
	c, err := ar.onward(ctx, store.Waiting{ID: p.ID(), Outgoing: out}, to)
	if err != nil {
		return false, err
	}
	again := c.Extra
	c.Extra = func(t *store.Tx) error {
		settled, err := settle(t)
		if err == nil && !settled {
			err = errSettled
		}
		if err != nil || again == nil {
			return err
		}
		return again(t)
	}
	if _, err = ar.Post.Commit(ctx, c); errors.Is(err, errSettled) {
		err = nil
	}
	return true, err
}

// errSettled keeps a parcel from being sent on twice.
var errSettled = errors.New("the parcel was settled meanwhile")

// onward is what a parcel carries, for another office or for this one.
func (ar *Arrivals) onward(ctx context.Context, w store.Waiting, to string) (c ledger.Change, err error) {
	if w.Kind == message.KindReport.String() {
		return ar.reportTo(ctx, w.About, to)
	}
	signed, r, err := ar.Drafts.replyOf(w)
	if err != nil {
		return c, err
	}
	if to != string(ar.Code) {
		out, err := ar.Drafts.replyParcel(ctx, signed, r, to)
		return ledger.Change{Sends: []ledger.Outgoing{out}}, err
	}
	return ar.Drafts.takeReply(ctx, to, message.Reply{Reply: signed})
}

// reportTo is the report of a child chain to an office that has its asker, which may be this one.
func (ar *Arrivals) reportTo(ctx context.Context, chain digest.Digest, to string) (c ledger.Change, err error) {
	h, err := ar.Ledger.Load("report", chain)
	if err != nil {
		return c, err
	}
	if to == string(ar.Code) {
		asker, errRoot := ar.Ledger.Load("report", h.State.Asker)
		if errRoot != nil || !asker.State.Holds(to) && asker.State.Keeper != to {
			return c, errors.Join(errRoot,
				directory.Errorf("report", directory.Conflict, "the dossier is still on its way here"))
		}
		err = ar.noteHere(ctx, &c, h)
		return c, err
	}
	out, err := ar.Post.reportParcel(ctx, h, to)
	c.Sends = []ledger.Outgoing{out}
	return c, err
}
