package query

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/store/ledger"
)

// markUnknown is for a dossier that goes on elsewhere: a step that no event here shows as done may be done by now.
// The steps of the office known are left as they are.
func (v *Dossier) markUnknown(known directory.OfficeCode) {
	if v.Code == "" { // nothing is done before the acceptance
		return
	}
	v.LastStateOnly = true
	for i := range v.Steps {
		switch s := &v.Steps[i]; {
		case s.State == overview.StepDone, s.State == overview.StepSkipped, known != "" && s.Office.Code == known:
		case s.Step.Kind == directory.StepReturn && v.Overview.Summary().Phase == status.Returned:
			s.State = overview.StepDone
		default:
			s.Unknown = true
		}
	}
}

// addOwnParts adds to the copy of a root chain what this office has done since, and marks what it cannot know.
func (dk *Desk) addOwnParts(v *Dossier, d ledger.Tree) {
	if d.Root.Ended() || d.Root.Answers() == string(dk.Code) {
		return
	}
	own := dk.Ledger.OwnParts(d)
	open := func(p ledger.OwnPart) bool { return !p.State.Ended() }
	for _, p := range own {
		v.putDecision(p.State)
		if !slices.ContainsFunc(own, open) {
			v.leaveUndone(p, dk.Code)
		}
	}
	if slices.ContainsFunc(own, func(p ledger.OwnPart) bool { return open(p) && p.Serial() }) {
		return // nothing goes on without this office
	}
	if len(own) > 0 {
		v.markUnknown(dk.Code)
	} else {
		v.markUnknown("")
	}
}

// putDecision takes the decision of a child chain, if it has one.
func (v *Dossier) putDecision(part dossier.State) {
	if part.DecidedAt > 0 {
		v.Outcome, v.Reason, v.Decided = part.Outcome, part.Reason, overview.Millis(part.DecidedAt)
	}
}

// leaveUndone says of the steps that an ended part has left that nobody here works on them.
func (v *Dossier) leaveUndone(p ledger.OwnPart, here directory.OfficeCode) {
	for i, s := range v.Steps {
		if s.State != overview.StepSent || s.Office.Code != here {
			continue
		}
		v.Steps[i].State = overview.StepAhead
		if p.State.Outcome == dossier.Rejected || p.State.Cause != 0 {
			v.Steps[i].State = overview.StepSkipped
		}
	}
}
