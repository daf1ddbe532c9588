package office

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/status"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
)

// Work that came back undone goes out again in the commit that makes this possible, and so exactly once.

// followSupplement forwards a dossier to the offices that have sent it back, if the batch has ended the wait for the
// applicant. Before is the state without the batch.
func (ac *Acts) followSupplement(ctx context.Context, batch *ledger.Batch, before dossier.State) error {
	if !before.Paused() {
		return nil
	}

	for lackedDocument(&batch.Held) {
		if sent, err := ac.forwardByNode(ctx, batch); !sent {
			return err
		}
	}
	return nil
}

// lackedDocument tells whether the last request for the step at hand came back for something from the applicant, and
// the applicant has been asked for all that the offices miss.
func lackedDocument(held *ledger.Held) bool {
	next, left := held.Plan.Next(held.State)
	if !left || len(held.State.Wished) > 0 {
		return false
	}

	route := held.Plan.Procedure.Route
	for _, request := range slices.Backward(held.State.Children) {
		coversStep := status.StepIndex(route, request.First) <= next && next <= status.StepIndex(route, request.Last)
		if request.Consults() || !coversStep {
			continue
		}

		return !request.Void && slices.ContainsFunc(held.Chain, func(signed dossier.Signed) bool {
			event := signed.Event
			return dossier.ChildNamed(event) == request.ID && len(dossier.FactsOf(event).Wants) > 0
		})
	}
	return false
}

// forwardByNode asks the office of the step at hand, in nobody's name. Where a rule forbids that, the office has no
// node, or a file is lost, it adds nothing and returns false: the dossier stays on this office's list.
func (ac *Acts) forwardByNode(ctx context.Context, batch *ledger.Batch) (sent bool, _ error) {
	by := ac.System()
	due, err := ac.childDue(batch.Held, by.At)
	if err != nil {
		return false, err
	}

	event, err := dossier.Forward(batch.State, batch.Plan, by, "", due)
	if err == nil {
		err = ac.Add(ctx, batch, event)
	}

	_, forbidden := errors.AsType[*dossier.Rule](err)
	lostFile := errors.Is(err, blob.ErrNotFound) || errors.Is(err, blob.ErrDamaged)
	switch {
	case err == nil:
		return true, nil
	case forbidden, lostFile, directory.CodeOf(err) == directory.NotFound:
		return false, nil
	}
	return false, fmt.Errorf("forward chain %s: %w", batch.State.Chain.Short(), err)
}

// forwardedByNode tells whether a chain waits for a request that this node has made by itself, and the actor may see
// that chain.
func (ac *Acts) forwardedByNode(actor directory.Account, chain digest.Digest) bool {
	held, err := ac.loadFor(actor, "forward", chain)
	if err != nil {
		return false
	}

	return slices.ContainsFunc(held.Chain, func(signed dossier.Signed) bool {
		request, _ := ledger.ChildOf(held.State, dossier.ChildNamed(signed.Event))
		byNode := signed.Event.Kind == action.Requested && signed.Event.Actor.Role == dossier.SystemRole
		return byNode && !request.Noted
	})
}

func noMemoToReturn() *dossier.Rule {
	const key = "memo.none_to_return"
	return label.Refusal(dossier.RuleKind, key)
}

// followReturnedMemo passes a memorandum that has come back on to the office that wrote it, if that is another.
func (ac *Acts) followReturnedMemo(ctx context.Context, batch *ledger.Batch, child dossier.State) error {
	next, left := batch.Plan.Next(batch.State)
	if !left || batch.Plan.Procedure.Route[next].ID == child.First {
		return nil
	}

	// Steps that are done again go to whoever is in charge today.
	plan, err := ac.Routes.PlanOf(batch.Root)
	if err != nil {
		return err
	}
	batch.Plan = plan.Asked(batch.State)

	_, err = ac.forwardByNode(ctx, batch)
	return err
}
