package office

import (
	"context"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// outsideActs are the acts that a word from outside the province brings about.
type outsideActs struct{ acts *Acts }

// Take is the effect of a supplement or withdrawal whose applicant the nation has identified.
func (oa outsideActs) Take(ctx context.Context, h ledger.Held, r dossier.Reply) (c ledger.Change, err error) {
	ac := oa.acts
	signed, err := dossier.SignReply(ac.Key(), r)
	if err != nil {
		return c, err
	}
	var e dossier.Event
	if r.Withdraw {
		e, err = dossier.Withdraw(h.State, h.Plan, ac.System(), "", &signed)
	} else {
		e, err = ac.complete(h, signed, ac.System(), leftOpen(h.State, signed))
	}
	if err != nil {
		return c, err
	}

	batch := &ledger.Batch{Held: h}
	if err := ac.Add(ctx, batch, e); err != nil {
		return c, err
	}
	err = ac.followSupplement(ctx, batch, h.State)
	batch.Change.Files = append(ledger.Attachments(h.Begun), r.Attachments...)
	return batch.Change, err
}

// Pay records a transfer with its receipt, as an officer or, for the zero account, as the node.
func (oa outsideActs) Pay(ctx context.Context, by directory.Account, h ledger.Held, amount uint64,
	note func(*store.Tx, dossier.Payment) error) error {
	ac := oa.acts
	works := account.WorksFor(action.Paid, h.Plan, h.State)
	f := feeAct{Held: h, act: ac.Rights.ActOn(by, works...), drawer: ac.Till.Drawer()}
	defer f.drawer.Close()
	var after dossier.State
	c, err := f.change(ctx, ac, func(f feeAct) (err error) {
		in := payment.Tender{Amount: amount, Means: dossier.Transfer}
		after, err = f.drawer.Pay(ctx, f.State, f.Plan, f.act, in, f.add)
		return err
	})
	if err != nil {
		return err
	}
	c.Also(func(t *store.Tx) error { return note(t, after.Bill.Payments[len(after.Bill.Payments)-1]) })
	_, err = ac.Post.Commit(ctx, c)
	return err
}
