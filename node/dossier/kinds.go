package dossier

import (
	"fmt"

	"motcua/crypto/wire"
	"motcua/node/act"
)

// bodies gives each act of the table the body of its event, and the fold by which that changes a state.
var bodies = map[act.Kind]bodyType{
	act.Accepted:     foldedBy(foldAccepted),
	act.Refused:      foldedBy(foldRefused),
	act.StepDone:     foldedBy(foldStepDone),
	act.Requested:    foldedBy(foldRequested),
	act.Reported:     foldedBy(foldReported),
	act.Noted:        foldedBy(foldNoted),
	act.Decided:      foldedBy(foldDecided),
	act.Returned:     foldedBy(foldReturned),
	act.Received:     foldedBy(foldReceived),
	act.HandedOver:   foldedBy(foldHandedOver),
	act.Linked:       foldedBy(foldLinked),
	act.Taken:        foldedBy(foldTaken),
	act.Submitted:    foldedBy(foldSubmitted),
	act.Asked:        foldedBy(foldAsked),
	act.Supplemented: foldedBy(foldSupplemented),
	act.Revised:      foldedBy(foldRevised),
	act.Rectified:    foldedBy(foldRectified),
	act.Extended:     foldedBy(foldExtended),
	act.Interrupted:  foldedBy(foldInterrupted),
	act.Stopped:      foldedBy(foldStopped),
	act.SentBack:     foldedBy(foldSentBack),
	act.Scanned:      foldedBy(foldScanned),
	act.ScanAdded:    foldedBy(foldScanAdded),
	act.Apologised:   foldedBy(foldApologised),
	act.Struck:       foldedBy(foldStruck),
	act.Charged:      foldedBy(foldCharged),
	act.Paid:         foldedBy(foldPaid),
	act.Refunded:     foldedBy(foldRefunded),
	act.Arrived:      foldedBy(foldArrived),
	act.Served:       foldedBy(foldServed),

	act.Reopened:       foldedBy(foldReopened),
	act.Discontinued:   foldedBy(foldStopped),
	act.StopAsked:      foldedBy(foldStopAsked),
	act.CalledOff:      foldedBy(foldCalledOff),
	act.StopDeclined:   foldedBy(foldStopDeclined),
	act.DeliveryChosen: foldedBy(foldDeliveryChosen),
	act.Collected:      foldedBy(foldCollected),

	act.PaperArrived: foldedBy(foldPaperArrived),
	act.Mailed:       foldedBy(foldMail),
	act.Delivered:    foldedBy(foldMail),
	act.Undelivered:  foldedBy(foldMail),
	act.Lost:         foldedBy(foldMail),
	act.StillMailed:  foldedBy(foldMail),

	act.ProcedureChanged: foldedBy(foldProcedureChanged),

	act.Consulted:    foldedBy(foldConsulted),
	act.Opined:       foldedBy(foldOpined),
	act.MemoIssued:   foldedBy(foldMemo),
	act.MemoReturned: foldedBy(foldMemoReturned),
	act.Referred:     foldedBy(foldReferred),
	act.Answered:     foldedBy(foldAnswered),
	act.Lapsed:       foldedBy(foldLapsed),
	act.DutyAsked:    foldedBy(foldReferred),
	act.DutySettled:  foldedBy(foldDutySettled),
	act.Progressed:   foldedBy(foldProgressed),
	act.PartReturned: foldedBy(foldPartReturned),
	act.Remarked:     foldedBy(foldRemarked),

	act.CaseCorrected:  foldedBy(foldCaseCorrected),
	act.SlipRenewed:    foldedBy(foldSlipRenewed),
	act.Rescheduled:    foldedBy(foldRescheduled),
	act.Registered:     foldedBy(foldRegistered),
	act.HandSigned:     foldedBy(foldHandSigned),
	act.Corrected:      foldedBy(foldCorrected),
	act.Recalled:       foldedBy(foldRecalled),
	act.StepUndone:     foldedBy(undoLast),
	act.DecisionUndone: foldedBy(undoLast),
	act.AmendmentNoted: foldedBy(foldAmendmentNoted),

	act.MessageReceived: foldedBy(foldMessaged),
	act.MessageSent:     foldedBy(foldMessaged),
	act.MessageSettled:  foldedBy(foldMessaged),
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
