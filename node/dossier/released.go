package dossier

import (
	"slices"

	"motcua/directory"
	"motcua/node/act"
)

// This file keeps the names of release 0.1 for the programs that use them.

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
