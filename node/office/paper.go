package office

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store/ledger"
)

// paperAt is [dossier.Event.PaperAt] for an event by which a root takes note of another office's work, or of the
// wish for the original. It is "" for any other event, and unless the applicant is to get an original of that office.
func (ac *Acts) paperAt(held *ledger.Held, event dossier.Event) (string, error) {
	notes := event.Kind == action.Noted || event.Kind == action.AmendmentNoted || event.Kind == action.Progressed
	asks := dossier.AsksOriginal(event) && held.State.PaperAt == ""
	if !notes && !asks || held.State.IsChild || held.State.Ended() {
		return "", nil
	}

	next, err := dossier.Apply(held.State, dossier.Signed{Event: event})
	if err != nil {
		return "", err
	}

	switch concluded := onlyDeskWorkLeft(&next, &held.Plan); {
	case event.Kind == action.Progressed && !hasMoreParts(&held.State, &next):
		return "", nil
	case (event.Kind == action.Noted || asks) && !concluded:
		return "", nil
	case event.Kind == action.Noted && held.State.PaperAt == "", asks:
		// An office that has reported earlier may have signed one.
		stored, err := chainsBelow(ac.Post, held.State)
		return signerOnPaper(slices.Concat(held.Brought, stored), &next), err
	case event.Kind == action.AmendmentNoted && !concluded && held.State.PaperAt == "":
		return "", nil
	}
	return signerOnPaper(held.Brought, &next), nil
}

// onlyDeskWorkLeft tells whether no office has anything left to decide, and no other office anything to do.
func onlyDeskWorkLeft(s *dossier.State, plan *dossier.Plan) bool {
	next, left := plan.Next(*s)
	for i := next; left && i < len(plan.Places); i++ {
		if plan.Places[i] != s.Office || plan.Procedure.Route[i].Kind == directory.StepDecide {
			return false
		}
	}
	return left
}

// hasMoreParts tells whether another office has told of a partial result, or of the correction of one.
func hasMoreParts(before, next *dossier.State) bool {
	for i, c := range before.Children {
		now := next.Children[i].Progress
		if len(now.Ready) > len(c.Progress.Ready) || now.Amended > c.Progress.Amended {
			return true
		}
	}
	return false
}

// signerOnPaper is the office of the first chain with an original that the applicant has still to get, "" for none.
// Of two copies of a chain, the first counts.
func signerOnPaper(chains [][]dossier.Signed, root *dossier.State) string {
	for i, chain := range chains {
		same := func(earlier []dossier.Signed) bool { return earlier[0].ID() == chain[0].ID() }
		part, err := dossier.Replay(chain)
		if err != nil || !part.IsChild || part.Question != "" || slices.ContainsFunc(chains[:i], same) {
			continue
		}

		toHand := func(is dossier.Issue) bool { return root.OwesPaper(is) && root.PartsReturned[is.Step] == 0 }
		if slices.ContainsFunc(part.Issues, toHand) {
			return part.Answers()
		}
	}
	return ""
}
