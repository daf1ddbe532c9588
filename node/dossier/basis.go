package dossier

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/node/act"
)

// BearsOnDecision tells whether a decision may rest on an event of a kind.
func BearsOnDecision(k act.Kind) bool {
	immaterial := []act.Kind{
		act.Extended, act.Apologised, act.Interrupted, act.Linked, act.DeliveryChosen, act.PartReturned,
		act.SlipRenewed,
	}
	return !k.OfFee() && !k.OfMessages() && !slices.Contains(immaterial, k)
}

// LastAct is the ID of the last event that an asked office must know of before it decides.
func (s State) LastAct() digest.Digest { return s.lastAct }

// isAct is false also for what a root only notes of the asked offices' progress.
func isAct(k act.Kind) bool {
	return BearsOnDecision(k) && k != act.Arrived && k != act.Progressed && k != act.PaperArrived
}
