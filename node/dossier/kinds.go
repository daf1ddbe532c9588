package dossier

import (
	"fmt"

	"motcua/crypto/wire"
	"motcua/node/act"
)

// bodies gives each act of the table the body of its event, and the fold by which that changes a state.
var bodies = map[act.Kind]bodyType{
	act.Accepted:     foldedBy(State.accepted),
	act.Refused:      foldedBy(State.refused),
	act.StepDone:     foldedBy(State.stepDone),
	act.Requested:    foldedBy(State.requested),
	act.Reported:     foldedBy(State.reported),
	act.Noted:        foldedBy(State.noted),
	act.Decided:      foldedBy(State.decided),
	act.Returned:     foldedBy(State.returned),
	act.Received:     foldedBy(State.received),
	act.HandedOver:   foldedBy(State.handedOver),
	act.Linked:       foldedBy(State.linked),
	act.Taken:        foldedBy(State.taken),
	act.Submitted:    foldedBy(State.submitted),
	act.Asked:        foldedBy(State.asked),
	act.Supplemented: foldedBy(State.supplemented),
	act.Revised:      foldedBy(foldRevised),
	act.Extended:     foldedBy(State.extended),
	act.Interrupted:  foldedBy(foldInterrupted),
	act.Stopped:      foldedBy(State.stopped),
	act.SentBack:     foldedBy(State.sentBack),
	act.Scanned:      foldedBy(State.scanned),
	act.Struck:       foldedBy(State.struck),
	act.Charged:      foldedBy(State.charged),
	act.Paid:         foldedBy(State.paid),
	act.Refunded:     foldedBy(State.refunded),
	act.Arrived:      foldedBy(State.arrived),
	act.Served:       foldedBy(State.served),

	act.Reopened:       foldedBy(foldReopened),
	act.Discontinued:   foldedBy(State.stopped),
	act.StopAsked:      foldedBy(foldStopAsked),
	act.CalledOff:      foldedBy(foldCalledOff),
	act.StopDeclined:   foldedBy(foldStopDeclined),
	act.DeliveryChosen: foldedBy(foldDeliveryChosen),
	act.Collected:      foldedBy(foldCollected),

	act.Consulted:    foldedBy(foldConsulted),
	act.Opined:       foldedBy(foldOpined),
	act.Referred:     foldedBy(foldReferred),
	act.Answered:     foldedBy(foldAnswered),
	act.Lapsed:       foldedBy(foldLapsed),
	act.DutyAsked:    foldedBy(foldReferred),
	act.DutySettled:  foldedBy(foldDutySettled),
	act.Progressed:   foldedBy(foldProgressed),
	act.PartReturned: foldedBy(foldPartReturned),
	act.Remarked:     foldedBy(foldRemarked),

	act.Corrected:      foldedBy(State.corrected),
	act.Recalled:       foldedBy(State.recalled),
	act.StepUndone:     foldedBy(undoLast),
	act.DecisionUndone: foldedBy(undoLast),
	act.AmendmentNoted: foldedBy(State.amendmentNoted),
}

// eventBody is the struct that events of one kind hold.
type eventBody interface {
	Validate() error
	facts() Facts
}

// bodyType reads and folds the events of one kind.
type bodyType struct {
	zero eventBody
	read func(Event) (eventBody, error)
	fold func(State, Signed) (State, error)
}

func foldedBy[T eventBody](fold func(State, Signed, T) (State, error)) bodyType {
	var zero T
	return bodyType{
		zero: zero,
		read: func(e Event) (eventBody, error) { return BodyOf[T](e) },
		fold: func(s State, e Signed) (State, error) {
			b, err := BodyOf[T](e.Event)
			if err != nil {
				return s, err
			}
			return fold(s, e, b)
		},
	}
}

// foldEvent is the one place where an event changes a state.
func foldEvent(s State, e Signed) (State, error) {
	t, ok := bodies[e.Event.Kind]
	if !ok {
		return s, newer("event kind", e.Event.Kind)
	}
	next, err := t.fold(s, e)
	next.Undoable = undoableAfter(s, next, e)
	return next, err
}

// BodyOf decodes and validates the body of an event. T is the struct of its kind.
func BodyOf[T interface{ Validate() error }](e Event) (T, error) {
	var b T
	if err := wire.Unmarshal(e.Body, &b); err != nil {
		return b, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	if err := b.Validate(); err != nil {
		return b, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	return b, nil
}

// bodyAs decodes the body of an event if its kind has the methods of I. Other bodies stay unread.
func bodyAs[I any](e Event) (b I, ok bool, err error) {
	t := bodies[e.Kind]
	if _, ok := t.zero.(I); !ok {
		return b, false, nil
	}
	read, err := t.read(e)
	return read.(I), true, err
}
