package office

import (
	"context"
	"errors"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Forward asks the office of the step at hand for it, and the offices of the steps that run in parallel to it. The
// requests are in the outbox when it returns. If the node has asked by itself, Forward does nothing, and the note is
// not kept.
func (ac *Acts) Forward(ctx context.Context, actor directory.Account, chain digest.Digest, note, token string) error {
	err := Batches{ac}.Do(ctx, actor, action.Requested, chain, token, func(batch *ledger.Batch, by dossier.Act) error {
		return ac.forward(ctx, batch, by, note)
	})
	if _, refused := errors.AsType[*dossier.Rule](err); refused && ac.forwardedByNode(actor, chain) {
		return nil
	}
	return err
}

func (ac *Acts) forward(ctx context.Context, batch *ledger.Batch, by dossier.Act, note string) error {
	for asked := 0; ; asked++ {
		due, err := ac.childDue(batch.Held, by.At)
		if err != nil {
			return err
		}

		event, err := dossier.Forward(batch.State, batch.Plan, by, env.Visible(note), due)
		if _, refused := errors.AsType[*dossier.Rule](err); refused && asked > 0 {
			return nil // no other office can be asked yet
		}
		if err != nil {
			return err
		}

		if err := ac.Add(ctx, batch, event); err != nil {
			return err
		}
	}
}

// childDue is when the answer to a request is expected: after the time of its steps, but within the asker's due date.
func (ac *Acts) childDue(held ledger.Held, at int64) (int64, error) {
	first, ok := held.Plan.Next(held.State)
	if !ok {
		return held.State.Due, nil
	}
	budget := held.Plan.Time(first, held.Plan.Reach(held.State, first))
	if budget == 0 {
		return held.State.Due, nil
	}

	days, err := ac.Days()
	if err != nil {
		return 0, err
	}
	return min(held.State.Due, days.AddTime(time.UnixMilli(at), budget).Unix()), nil
}

// Receive takes a request of another office in hand: the first event of its child chain.
func (ac *Acts) Receive(ctx context.Context, actor directory.Account, child digest.Digest, token string) error {
	token = ledger.ActToken(action.Of(action.Received).Name, token)
	_, err := ac.Ledger.OnlyOnce(token, func() (string, error) { return "", ac.receive(ctx, actor, child, token) })
	return err
}

func (ac *Acts) receive(ctx context.Context, actor directory.Account, child digest.Digest, token string) error {
	if err := ac.RequireStaff("receive", actor); err != nil {
		return err
	}

	root, err := ac.rootOfRequest(child)
	if err != nil {
		return env.AsNotFound("receive", err)
	}
	plan, err := ac.Routes.PlanOf(root)
	if err != nil {
		return err
	}
	if err := ac.Rights.RequireSight("receive", actor, root.Procedure, root.ProcVersion); err != nil {
		return err
	}

	request, asker, err := ac.Ledger.RequestHere(root, child)
	if err != nil {
		return env.AsNotFound("receive", err)
	}
	works := account.Receiving(plan.Procedure, request.First)
	event, err := dossier.Receive(asker, child, ac.Rights.ActOn(actor, works...))
	if err != nil {
		return ac.Rights.NameWhoMay(err, action.Received, works...)
	}

	return ac.append(ctx, ledger.Held{Plan: plan}, event, token)
}

// rootOfRequest reads the copy of the root chain that came with a request.
func (ac *Acts) rootOfRequest(child digest.Digest) (root dossier.State, err error) {
	err = ac.Store.View(func(tx *store.Tx) error {
		row, err := tx.Rows().Get(child)
		if err != nil {
			return err
		}
		_, root, err = ledger.ReadChain(tx, row.Parent)
		return err
	})
	return root, err
}

// Report sends a child chain whose steps are done back to its asker. If the node has done that by itself, Report
// does nothing, and the note is not kept.
func (ac *Acts) Report(ctx context.Context, actor directory.Account, chain digest.Digest, note, token string) error {
	return ac.Record(ctx, actor, action.Reported, chain, note, token)
}
