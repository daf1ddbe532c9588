package office

import (
	"context"
	"slices"

	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/store/ledger"
)

// ForwardFinished asks the offices of the next steps in nobody's name, unless this office has something to do or to
// tell first. It is false if it has added nothing.
func (ac *Acts) ForwardFinished(ctx context.Context, batch *ledger.Batch) (sent bool, _ error) {
	if stays, err := ac.needsOfficer(batch.Held); stays || err != nil {
		return false, err
	}

	for {
		more, err := ac.forwardByNode(ctx, batch)
		if !more {
			return sent, err
		}
		sent = true
	}
}

// needsOfficer tells whether a person has to forward a chain.
func (ac *Acts) needsOfficer(h ledger.Held) (bool, error) {
	next, left := h.Plan.Next(h.State)
	if !left || next == 0 {
		return true, nil
	}

	route := h.Plan.Procedure.Route
	cameBack := slices.ContainsFunc(h.State.Children, func(c dossier.Child) bool {
		return !c.Consults() && status.StepIndex(route, c.First) <= next && next <= status.StepIndex(route, c.Last)
	})
	if cameBack || h.Plan.Places[next-1] != h.State.Office {
		return cameBack, nil
	}

	if onlyOnPaper := h.Root.Submission.Intake != nil && len(h.Root.Papers()) == 0; onlyOnPaper {
		return true, nil
	}
	if ledger.MemoDecision(h.Plan, next) == "" {
		return false, nil
	}

	headed, err := ac.team.Headed("")
	if err != nil {
		return false, err
	}
	passesHead := slices.Contains(headed, h.Plan.Procedure.Field)
	if passesHead || ledger.ExpectsMemo(ac.Env, h.State.Office, h.Plan.Places[next]) {
		return true, nil
	}
	return ac.Post.proposals.HasMemoDraft(h)
}
