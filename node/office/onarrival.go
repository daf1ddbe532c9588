package office

import (
	"context"
	"errors"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/attribution"
	"motcua/node/dossier"
	"motcua/node/dossier/incharge"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/replication"
)

// The clock of a dossier that one office received for another starts when its parcel is taken in. The office in charge
// begins its chain at that moment, and its receipt tells the receiving office, which sets the due date.

// atOwnCounter tells whether a dossier's clock starts at the counter that receives it for another office.
func atOwnCounter(here *env.Env, counter string, s dossier.Submission) bool {
	office := directory.OfficeCode(s.ForAnother())
	return incharge.OwnCounter(directory.OfficeCode(counter), office, here.Today(), here.Directory.Office)
}

// arrivalAt computes the dates of a dossier that reaches the office in charge at a moment.
func arrivalAt(here *env.Env, pl dossier.Plan, at time.Time) (dossier.Arrived, error) {
	days, err := here.Days()
	if err != nil {
		return dossier.Arrived{}, err
	}
	due, x, err := days.Due(at, pl.Procedure.Limit)
	in := dossier.Arrived{At: at.Unix(), Due: due.Unix(), Calendar: x.Calendar, PartDue: due.Unix()}
	last := slices.Index(pl.Places, pl.Places[len(pl.Places)-1]) - 1       // before the receiving office's first step
	if budget := pl.Time(0, last); budget > 0 && last < len(pl.Places)-2 { // which needs its time too
		in.PartDue = min(in.Due, days.AddTime(at, budget).Unix())
	}
	return in, err
}

// SendOn forwards a dossier that was just accepted for another office. It does nothing to any other.
func (ac *Acts) SendOn(ctx context.Context, b *ledger.Batch, by dossier.Act) error {
	b.Change.Also(attribution.Begin(b.State))

	sub := b.State.Submission
	forNode := sub.ForAnother() != "" && b.Plan.Places[0] != by.Office && b.Plan.ByLetter(0) == ""
	if !forNode {
		return nil
	}
	soonest, err := arrivalAt(ac.Env, b.Plan, time.UnixMilli(by.At))
	if err != nil {
		return err
	}
	if !b.State.OnItsWay() {
		soonest.PartDue = min(soonest.PartDue, b.State.Due)
	}
	e, err := dossier.Forward(b.State, b.Plan, by, "", soonest.PartDue)
	if err != nil {
		return err
	}
	return ac.Add(ctx, b, e)
}

// beginOnArrival makes of the change that stores a request one that also begins this office's chain.
func (ar *Arrivals) beginOnArrival(
	request ledger.Change, root dossier.State, asked dossier.Child, pl dossier.Plan,
) (ledger.Change, error) {
	if begun, err := ar.Ledger.HasChain(asked.ID); begun || err != nil {
		return request, err
	}
	by := ar.System()
	by.At = by.After(root)
	in, err := arrivalAt(ar.Env, pl, time.Unix(by.At/1000, 0))
	if err != nil {
		return request, err
	}
	if !root.OnItsWay() {
		in.PartDue = asked.Due
	}
	e, err := dossier.ReceiveOnArrival(root, by, in.PartDue)
	if err != nil {
		return request, message.Refuse("the dossier is not on its way to this office", err)
	}
	signed, _, err := ar.Ledger.Sign(dossier.State{}, e)
	c := ledger.Change{
		Chain: asked.ID, Events: []dossier.Signed{signed}, Files: request.Files, Extra: request.Write, TakenAt: in.At,
	}
	ar.Ledger.Lists(&c)
	c.Also(func(t *store.Tx) error { return ledger.Announce(t, asked.ID, ledger.NewsArrived) }) // its row needs the root
	return c, err
}

// receiptGate holds a receipt back while the backup may show that it was acted on.
type receiptGate interface {
	AwaitReceipt(ctx context.Context, signed time.Time)
}

// delivered starts the clock of the dossier that a receipt acknowledges, if it waits for that. It comes before the
// receipt is stored: after a crash in between, the parcel is sent again and gets the same receipt.
func (ar *Arrivals) delivered(ctx context.Context, v replication.Receipt) error {
	var row store.Row
	err := ar.Store.View(func(t *store.Tx) error {
		out, err := t.Parcels().Outgoing(v.Parcel)
		if err == nil && out.Kind == message.KindRequest.String() {
			row, err = t.Rows().Get(out.About)
		}
		return err
	})
	if err != nil || row.Code == "" || row.Due != 0 {
		return ledger.UnlessNotFound(err)
	}
	if r, ok := ar.Regainer.(receiptGate); ok {
		r.AwaitReceipt(ctx, time.Unix(v.At, 0))
	}

	defer ar.Post.Giver.Wake() // an office that has closed kept the dossier for this
	return ledger.UnlessDamaged(ar.startClock(ctx, row.Chain, v.At))
}

// startClock sets the due date of a dossier that is on its way. At is its arrival by the other office's clock, in Unix
// seconds: a wrong clock can put it neither before the acceptance nor after this moment.
func (ar *Arrivals) startClock(ctx context.Context, chain digest.Digest, at int64) error {
	h, err := ar.Ledger.Load("start the clock", chain)
	if err != nil {
		return err
	}
	by := ar.System()
	now := by.After(h.State) / 1000
	in, err := arrivalAt(ar.Env, h.Plan, time.Unix(min(max(h.State.Begun/1000, at), now), 0))
	if err != nil {
		return err
	}
	e, err := dossier.Arrive(h.State, by, in)
	if _, refused := errors.AsType[*dossier.Rule](err); refused {
		return nil // it runs already; or the chain was handed over, and the report starts it at the successor
	}
	if err == nil {
		err = ar.Acts.append(ctx, h, e, "")
	}
	if directory.CodeOf(err) == directory.Conflict {
		return store.ErrHeadMoved
	}
	return err
}
