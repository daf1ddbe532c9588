package dossier

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier/action"
)

// BearsOnDecision tells whether a decision may rest on an event of a kind.
func BearsOnDecision(k action.Kind) bool {
	immaterial := []action.Kind{
		action.Extended, action.Apologised, action.Interrupted, action.Linked, action.DeliveryChosen, action.PartReturned,
		action.SlipRenewed, action.ReceivedAgain, action.Postponed,
	}
	return !k.OfFee() && !k.OfMessages() && !slices.Contains(immaterial, k)
}

// LastAct is the ID of the last event that an asked office must know of before it decides.
func (s State) LastAct() digest.Digest { return s.lastAct }

// isAct is false also for what a root only notes of the asked offices' progress.
func isAct(k action.Kind) bool {
	return BearsOnDecision(k) && k != action.Arrived && k != action.Progressed && k != action.PaperArrived
}
