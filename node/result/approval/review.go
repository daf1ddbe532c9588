package approval

import (
	"context"
	"errors"
	"regexp"
	"slices"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/team"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/warning"
	"motcua/node/store"
)

// Where a field of work has a head of division, a proposal comes to the signatory's queue after that person's review.
// The signatory may still decide without it, and is warned.

const (
	unreviewed warning.Kind = "draft_unreviewed"
	ownReview  warning.Kind = "draft_own_review" // with the person's name
)

// division tells whether the field of a case has a head today, and whether that is the actor.
type division struct{ headed, byHead bool }

func (c *Case) readDivision(ds *Drafts, actor directory.Account) error {
	if ds.Team == nil {
		return nil
	}
	all, err := ds.Team.Headed("")
	if !slices.Contains(all, c.Plan.Procedure.Field) {
		return err
	}

	own, err := ds.Team.Headed(actor.ID)
	c.division = division{headed: true, byHead: slices.Contains(own, c.Plan.Procedure.Field)}
	return err
}

// AwaitsReview tells whether the proposal is with the head of division.
func (c *Case) AwaitsReview() bool {
	return c.headed && c.Proposal.Stage == Proposed && c.Proposal.Reviewed.Account == ""
}

// Reviewable tells whether the actor may pass the proposal on, or send it back, as the head of division.
func (c *Case) Reviewable() bool { return c.byHead && c.Proposal.Stage == Proposed }

// Signable tells whether the case is ready in the actor's queue. One that awaits its review must be ticked first.
func (it Item) Signable() bool {
	return it.Case.Signable() && (!it.AwaitsReview() || it.byHead || it.Ticked)
}

// reviewOf is the review with which a changed proposal starts. The head's own goes straight to the signatory.
func (c *Case) reviewOf(author Hand) Hand {
	if c.byHead {
		return author
	}
	return Hand{}
}

// review passes a proposal on to the signatory.
func (q *Queue) review(ctx context.Context, actor directory.Account, c *Case) error {
	chain, by := c.State.Chain, q.Drafts.Templates.hand(actor)
	note := team.Entry{At: by.At, By: actor.ID, Text: i18n.VI.T("proposal.noted_review")}

	return q.Drafts.Store.Update(ctx, func(t *store.Tx) error {
		p, _, err := proposals.Get(t, chain.String())
		if err != nil {
			return err
		}
		p.Version = c.Proposal.Version
		p.Reviewed = by
		p.Notes++ // this note is no news to the signatory
		return errors.Join(put(t, chain, p), team.Write(t, chain, note))
	})
}

// reviewWarnings tell whoever may decide that no second person has reviewed the work.
func (c *Case) reviewWarnings(actor directory.Account) (found warning.List) {
	p := c.Proposal
	reviewed := p.Stage == Proposed && p.Reviewed.Account != ""
	switch {
	case c.WhyNotDecide != nil, c.byHead, p.Stage == Signed, reviewed && p.Reviewed.Account != p.By.Account:
		return nil
	case c.IsMemo() && p.Stage != Proposed: // only a proposed one can be signed
		return nil
	case reviewed:
		return warning.List{warning.New(ownReview, p.By.Name)}
	case c.headed:
		found = warning.List{warning.New(unreviewed)}
	}

	if by := c.ownReviewer(); by.Account != "" && by.Account != actor.ID {
		found = append(found, warning.New(ownReview, by.Name))
	}
	return found
}

// headsStep matches the check of a head of division. A route says who does a step only by its name.
var headsStep = regexp.MustCompile(`(?i)^(phó )?(trưởng|lãnh đạo) phòng`)

// ownReviewer returns who has finished a check, and then the head's step behind it. It is zero for nobody.
func (c *Case) ownReviewer() (found dossier.Actor) {
	finishedBy := map[string]dossier.Actor{}
	for _, e := range c.Chain {
		var done dossier.StepDone
		if e.Event.Kind == action.StepDone && cbor.Unmarshal(e.Event.Body, &done) == nil {
			finishedBy[done.Step] = e.Event.Actor
		}
	}

	var checker directory.AccountID
	for _, step := range c.Plan.Procedure.Route {
		by := finishedBy[step.ID]
		if !headsStep.MatchString(step.Name.VI) {
			checker = by.Account
		} else if checker != "" && by.Account == checker {
			return by
		}
	}
	return found
}
