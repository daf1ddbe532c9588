package dossier

import (
	"slices"

	"motcua/directory"
	"motcua/node/act"
)

// This file keeps the names of earlier releases for the programs that use them.

// Deprecated: use [act.Kind].
type Kind = act.Kind

// Deprecated: use the constants of package act.
const (
	KindAccepted     = act.Accepted
	KindAsked        = act.Asked
	KindCharged      = act.Charged
	KindDecided      = act.Decided
	KindExtended     = act.Extended
	KindHandedOver   = act.HandedOver
	KindNoted        = act.Noted
	KindPaid         = act.Paid
	KindReceived     = act.Received
	KindRefunded     = act.Refunded
	KindRefused      = act.Refused
	KindReported     = act.Reported
	KindRequested    = act.Requested
	KindReturned     = act.Returned
	KindSentBack     = act.SentBack
	KindStepDone     = act.StepDone
	KindStopped      = act.Stopped
	KindSubmitted    = act.Submitted
	KindSupplemented = act.Supplemented
	KindTaken        = act.Taken
)

// Deprecated: use the Roles of [act.Of].
func Bearers(k Kind) []directory.Role { return slices.Clone(act.Of(k).Roles) }

// Deprecated: use [Record] with [act.StepDone].
func FinishStep(s State, pl Plan, a Act, note string) (Event, error) {
	return Record(act.StepDone, s, pl, a, note)
}

// Deprecated: use [Record] with [act.Reported].
func Report(s State, pl Plan, a Act, note string) (Event, error) {
	return Record(act.Reported, s, pl, a, note)
}

// Deprecated: use [ContinueElsewhere], which also records the system and the code by themselves.
func EndAsEntered(s State, pl Plan, a Act, reason string) (Event, error) {
	return ContinueElsewhere(s, pl, a, Continuation{}, reason)
}

// Told is a status as the applicant is told it: a result that is [Withheld] is not ready.
func (s Status) Told(withheld bool) Status {
	if s == StatusDone && withheld {
		return StatusDecided
	}
	return s
}

// StatusTold is [Plan.StatusIn] for the applicant.
func (p Plan) StatusTold(s State) Status { return p.StatusIn(s).Told(Withheld(s)) }
