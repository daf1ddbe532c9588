package outage

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
	"motcua/replication"
	"motcua/replication/job"
)

// Topic is that of the message by which the office in charge tells the receiving office of its head's order.
const Topic = "outage/order"

// Told is the body of that message.
type Told struct {
	Root  digest.Digest       `cbor:"1,keyasint"`
	Order dossier.OutageOrder `cbor:"2,keyasint"`
}

// Clocks carries out orders.
type Clocks struct {
	*env.Env
	Ledger *ledger.Ledger
	Acts   interface {
		Add(context.Context, *ledger.Batch, dossier.Event) error
	}
	Post interface {
		Commit(context.Context, ledger.Change) (string, error)
		Send(ctx context.Context, c *ledger.Change, to, topic string, body any, files ...dossier.Attachment) error
	}

	working sync.Mutex
}

// Jobs carry out orders as their outages end, and follow the calendar.
func (k *Clocks) Jobs() []job.Job {
	return []job.Job{
		{Name: "outage/orders", Do: k.CarryOut, Every: env.RefreshEvery, Records: true},
		{Name: "outage/holidays", Do: k.PassHolidays, Every: env.RefreshEvery, Records: true},
	}
}

// CarryOut moves the due dates for all outages that have an order and are over. After a failure or a crash, the next
// call does the rest.
func (k *Clocks) CarryOut(ctx context.Context) error {
	k.working.Lock()
	defer k.working.Unlock()
	all, err := lifecycle.List(k.Store, unsettled, "", maxListed)
	for _, o := range slices.Backward(all) { // the earliest first: it decides what was overdue when the next began
		if o.To != 0 && o.Order != nil {
			err = cmp.Or(err, k.carryOut(ctx, o))
		}
	}
	return cmp.Or(err, k.carryOutInherited(ctx))
}

// covers tells whether an order is for the chain of a row.
func (k *Clocks) covers(o *Order, r *store.Row) bool {
	p, _ := k.Catalogue.Procedure(r.Procedure, r.ProcVersion)
	return r.Accepted != 0 && (len(o.Fields) == 0 || slices.Contains(o.Fields, p.Field))
}

func (k *Clocks) carryOut(ctx context.Context, o Outage) error {
	rows, failed := k.Ledger.InProgress()
	for _, r := range rows {
		if k.covers(o.Order, r) {
			count := amend(o.ID(), func(o *Order) { o.Moved++ })
			failed = cmp.Or(failed, ledger.UnlessDamaged(k.move(ctx, o, r.Chain, count)))
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
	if failed != nil {
		return failed
	}
	if err := k.tellCounters(ctx, o); err != nil {
		return fmt.Errorf("tell the counters of outage %s: %w", o.ID(), err)
	}
	return k.Store.Update(ctx, amend(o.ID(), func(o *Order) { o.Done = true }))
}

func amend(id string, change func(*Order)) func(*store.Tx) error {
	return func(t *store.Tx) error {
		o, err := get(t, id)
		if err != nil {
			return err
		}
		change(o.Order)
		return put(t, o)
	}
}

// move carries out an order on one chain.
func (k *Clocks) move(ctx context.Context, o Outage, chain digest.Digest, also func(*store.Tx) error) error {
	h, err := k.Ledger.Load("outage", chain)
	if err != nil || !h.State.IsChild && k.isOrderedElsewhere(h.Root) {
		return err
	}
	order := recordedOrder(o)
	c, err := k.change(ctx, h, order)
	if err != nil || len(c.Events) == 0 {
		return err
	}
	if h.State.IsChild && k.decides(h.Root, string(k.Code)) {
		told := ledger.ForRoot(h.Root.Chain, Told{h.Root.Chain, order})
		if err := k.Post.Send(ctx, &c, h.Root.Answers(), Topic, told); err != nil {
			return err
		}
	}
	c.Also(also)
	_, err = k.Post.Commit(ctx, c)
	return err
}

// isOrderedElsewhere tells whether a dossier was sent to the node of its office in charge. Then only the head of that
// office moves its due date. Otherwise the head of the receiving office does, even if the other has got a node since.
func (k *Clocks) isOrderedElsewhere(root dossier.State) bool {
	inCharge := root.Submission.ForAnother()
	sentThere := func(c dossier.Child) bool {
		return !c.Consults() && !c.TakenBack() && k.Routes.MayHold(c.To, inCharge, root.Code)
	}
	if inCharge == "" || !slices.ContainsFunc(root.Children, sentThere) {
		return false
	}

	heir := k.Routes.HeirFor(inCharge, root.Submission, "")
	_, err := k.Directory.Resolve(replication.Name(heir))
	return err == nil
}

// recordedOrder is the order of an outage as a chain records it.
func recordedOrder(o Outage) dossier.OutageOrder {
	return dossier.OutageOrder{
		System: o.System, From: o.From, To: o.To, Number: o.Order.Number, By: o.Order.By, Notice: o.Notice.Plain,
	}
}

// decides tells whether an office is in charge of a dossier that another received, or has taken over from that one.
func (k *Clocks) decides(root dossier.State, office string) bool {
	inCharge := root.Submission.ForAnother()
	return inCharge != "" && (office == inCharge || office == k.Routes.HeirFor(inCharge, root.Submission, ""))
}

// change is what an order does to a chain; nothing where it has lost no time.
func (k *Clocks) change(ctx context.Context, h ledger.Held, o dossier.OutageOrder) (ledger.Change, error) {
	resume, err := k.Ledger.Resume(h.Plan.Procedure)
	if err != nil {
		return ledger.Change{}, err
	}
	due := h.State.Due
	for _, x := range dossier.LostTo(h.State, o) {
		due = resume(due, x)
	}
	e, err := dossier.Interrupt(h.State, h.Plan, k.System(), o, due)
	b := ledger.Batch{Held: h}
	if err == nil {
		err = k.Acts.Add(ctx, &b, e)
	}
	if _, refused := errors.AsType[*dossier.Rule](err); refused {
		return ledger.Change{}, nil
	}
	return b.Change, err
}

// Take is the [ledger.Reader] of Topic.
func (k *Clocks) Take(ctx context.Context, from string, m Told) (ledger.Change, error) {
	h, err := k.Ledger.Load("outage", m.Root)
	switch {
	case err != nil:
		return ledger.Change{}, err
	case m.Order.Validate() != nil || h.State.IsChild || !k.decides(h.State, from):
		return ledger.Change{}, message.Refuse("only the office in charge moves a due date by an outage", nil)
	case h.State.OnItsWay() || m.Order.To > k.Now().UnixMilli():
		return ledger.Change{}, fmt.Errorf("the order for %s comes too early, and will be sent again", h.State.Code)
	}
	return k.change(ctx, h, m.Order)
}
