package dossier

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier/action"
)

// TakeBack ends a request for steps that no office has or can get. The node does it by itself. The steps are then to
// be asked for again, of whoever is in charge that day. A dossier that was on its way needs a clock: its time limit
// starts, although the office in charge has not got it.
func TakeBack(s State, a Act, child digest.Digest, reason string, clock Arrived) (Event, error) {
	if r := (&attempt{State: s, by: a}).writable(action.Of(action.Lapsed)); r != nil {
		return Event{}, r
	}
	i := untouchedIndex(s, child)
	if i < 0 {
		return Event{}, rule(RuleNoRequest)
	}
	b := Lapsed{Of: child, To: s.Children[i].To, Reason: reason, TakenBack: true, Clock: clock}
	return a.event(s, action.Lapsed, b)
}

// TakenBack tells whether the request was ended by [TakeBack]. Nothing that its office does afterwards counts.
func (c Child) TakenBack() bool { return c.Lapsed && !c.Consults() }

// Untouched tells whether a request for steps is open, and its office has told nothing of it.
func (c Child) Untouched() bool { return !c.Noted && !c.Consults() && c.Heard == 0 }

func untouchedIndex(s State, child digest.Digest) int {
	return slices.IndexFunc(s.Children, func(c Child) bool { return c.ID == child && c.Untouched() })
}

func foldTakenBack(s State, e Signed, b Lapsed) (_ State, err error) {
	i := untouchedIndex(s, b.Of)
	if i < 0 || b.Consent || s.OnItsWay() != (b.Clock != Arrived{}) {
		return s, chainError("no such request can be taken back")
	}
	if s.OnItsWay() {
		if s, err = foldArrived(s, e, b.Clock); err != nil {
			return s, err
		}
	}
	c := s.editChild(i)
	c.Noted = true
	c.NotedAt = e.Event.At
	c.Lapsed = true
	c.Unfinished = true
	s.Status = StatusProcessing
	s.DoneAt = e.Event.At
	return s, nil
}
