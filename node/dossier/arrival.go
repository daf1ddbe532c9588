package dossier

import (
	"errors"

	"motcua/node/dossier/action"
)

// A counter receives for any office of the province. The root chain stays with it, for it gave the code, took the fee
// and hands out the result. The clock starts when the office in charge has the dossier (Decree 118/2025, art. 17(3)).
// It starts at the counter if that is the office's own, or if the office has no node to send a receipt.
//
//	receiving  Accepted Requested ───────── Arrived ──────────── Noted Returned
//	in charge                   └ Received ┘ … Decided Reported ┘

// RuleOnItsWay refuses what needs a due date before there is one.
const RuleOnItsWay RuleCode = "on_its_way"

// Arrived starts the clock of a dossier that was received for another office. Times are Unix seconds.
type Arrived struct {
	At       int64  `cbor:"1,keyasint"` // when that office had it, by its signed receipt
	Due      int64  `cbor:"2,keyasint"`
	Calendar uint32 `cbor:"3,keyasint"`
	PartDue  int64  `cbor:"4,keyasint"` // of the steps that it was asked for
}

// Validate checks form and bounds.
func (b Arrived) Validate() error {
	if b.At <= 0 || b.At > MaxAt/1000 || b.PartDue <= 0 || b.Due < b.PartDue {
		return errors.New("no arrival or no due date")
	}
	return nil
}

func (b Arrived) facts() Facts { return Facts{Due: b.Due} }

// OnItsWay tells whether a dossier has a code, but no due date yet.
func (s State) OnItsWay() bool { return s.Code != "" && s.Due == 0 }

// ClockFrom is the moment from which the time limit counts, Unix milliseconds.
func (s State) ClockFrom() int64 { return max(s.AcceptedAt(), s.ArrivedAt) }

// Arrive records that the office in charge has the dossier. The node does it by itself.
func Arrive(s State, a Act, in Arrived) (Event, error) {
	return a.permitted(s, action.Arrived, in)
}

// ReceiveOnArrival begins the chain of the office in charge. Its node does it by itself, so that nobody can put off
// the start of the clock. Due is in Unix seconds.
func ReceiveOnArrival(root State, a Act, due int64) (Event, error) {
	c, open := root.Open()
	if !open || root.Submission.ForAnother() == "" || root.ArrivedAt != 0 {
		return Event{}, rule(RuleNoRequest)
	}
	body, r := receiving(root, c.ID, a)
	if r != nil {
		return Event{}, r
	}
	body.Due = due
	return a.event(State{Chain: c.ID}, action.Received, body)
}

func foldArrived(s State, e Signed, b Arrived) (State, error) {
	if _, open := s.Open(); !open || !s.OnItsWay() {
		return s, chainError("only a dossier that is on its way arrives")
	}
	if b.At < min(s.Begun, e.Event.At)/1000 || b.At > e.Event.At/1000 {
		return s, chainError("it arrives after its acceptance, and not in the future")
	}
	s.Due, s.Calendar, s.ArrivedAt = b.Due, b.Calendar, b.At*1000
	s.editChild(len(s.Children) - 1).Due = b.PartDue
	return s, nil
}

func clockStarted(t *attempt) *Rule {
	if !t.OnItsWay() {
		return nil
	}
	return said(RuleOnItsWay,
		"Hồ sơ chưa đến cơ quan giải quyết nên chưa có ngày hẹn trả.",
		"The dossier has not reached the office in charge, so it has no due date yet.")
}
