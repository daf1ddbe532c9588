package approval

import (
	"context"
	"slices"

	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/status"
	"motcua/node/dossier/warning"
)

func isValid(is dossier.Issue) bool { return is.Amended.At == 0 && !is.Undone }

// warnOfIssued keeps the warnings about the fields of a result until it is handed over.
func (q *Queue) warnOfIssued(_ context.Context, s warning.Subject) (warning.List, error) {
	if len(s.Events) == 0 || s.Dossier.Ended() || s.Dossier.Outcome != dossier.Approved || len(s.Dossier.Issues) == 0 {
		return nil, nil
	}
	ds, c := q.Drafts, &Case{Held: heldOf(s)}
	last := c.State.Issues[len(c.State.Issues)-1]
	step := status.StepIndex(c.Plan.Procedure.Route, last.Step)
	if step < 0 || !isValid(last) {
		return nil, nil
	}
	c.setDecision(step)
	if err := ds.readProposal(c); err != nil {
		return nil, err
	}
	if !c.proposalGave(last) {
		return nil, nil
	}
	c.Proposal.Typed = ds.stillTyped(c) // a later correction of the dossier has a warning of its own
	return slices.Concat(ds.departureWarnings(c), ds.allowanceWarnings(c, c.Proposal.Content)), nil
}

// proposalGave tells whether a result was made from the stored proposal. A signatory's file leaves that as it was.
func (c *Case) proposalGave(is dossier.Issue) bool {
	p := c.Proposal
	for _, e := range c.Chain[min(p.Length, len(c.Chain)):] {
		if e.Event.Kind == action.Decided || e.Event.Kind == action.Corrected {
			return p.Stage == Outdated && p.Step == is.Step && e.Event.Seq == is.Seq
		}
	}
	return false
}
