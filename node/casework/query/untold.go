package query

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/store/ledger"
)

// tellsOutcome tells whether the headline of a sheet has said what a step has decided, or has gone past that.
func tellsOutcome(s *overview.Overview, step string) bool {
	isReady := func(p overview.Part) bool { return p.Part.Step == step && p.Part.Ready }
	phase := s.Summary().Phase
	return phase.HasResult() || phase.Ended() || phase == status.Recalled || slices.ContainsFunc(s.Parts, isReady)
}

// hideUntold takes out of an applicant's sheet every outcome that its headline does not tell yet. It comes after
// [hideUnsigned]. The last decision is then the step at hand.
func hideUntold(s *overview.Overview, d ledger.Tree) {
	decided := ""
	for i, e := range s.History {
		wasReturned := e.At < lastReopening(s.History)
		if e.Outcome == 0 || wasReturned || tellsOutcome(s, e.StepID) {
			continue
		}

		s.History[i].Outcome = 0
		s.History[i].Note = ""
		if at := status.StepIndex(d.Plan.Procedure.Route, e.StepID); at >= 0 {
			s.Steps[at].Note = ""
		}
		if e.Outcome == dossier.Rejected || awaitsPen(d, e.StepID) {
			decided = e.StepID
		}
	}
	if tellsOutcome(s, "") {
		return
	}

	s.Outcome = 0
	s.Reason = ""
	if at := status.StepIndex(d.Plan.Procedure.Route, decided); at >= 0 && s.Steps[at].State == overview.StepDone {
		for i := at; i < len(s.Steps); i++ {
			s.Steps[i] = overview.Step{Office: s.Steps[i].Office, State: overview.StepAhead}
		}
		s.Steps[at].State = overview.StepCurrent
	}
}

func lastReopening(history []overview.Event) overview.Millis {
	for _, e := range slices.Backward(history) {
		if e.Kind == action.Reopened {
			return e.At
		}
	}
	return 0
}

func awaitsPen(d ledger.Tree, step string) bool {
	return slices.ContainsFunc(d.Issues(), func(is dossier.Issue) bool { return is.Step == step && is.AwaitsSignature() })
}

// RefuseUntold keeps from an applicant what would tell a decision before her page does.
func (pt *Portal) RefuseUntold(root digest.Digest) error {
	d, err := pt.Ledger.ReadTree("dossier", root)
	if err != nil {
		return nil // a submission has no decision, and the caller reports what cannot be read
	}

	s := pt.Sheets.sheetOf(d)
	hideUnsigned(&s, d)
	if s.Outcome != 0 && !tellsOutcome(&s, "") {
		return directory.Errorf("dossier", directory.NotFound, "this is there once the result is signed")
	}
	return nil
}
