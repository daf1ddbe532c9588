package dossier

import (
	"fmt"

	"motcua/crypto/cbor"
	"motcua/node/dossier/action"
)

// bodies gives each act of the table the body of its event, and the fold by which that changes a state.
var bodies = map[action.Kind]bodyType{
	action.Accepted:     foldedBy(foldAccepted),
	action.Refused:      foldedBy(foldRefused),
	action.StepDone:     foldedBy(foldStepDone),
	action.Requested:    foldedBy(foldRequested),
	action.Reported:     foldedBy(foldReported),
	action.Noted:        foldedBy(foldNoted),
	action.Decided:      foldedBy(foldDecided),
	action.Returned:     foldedBy(foldReturned),
	action.Received:     foldedBy(foldReceived),
	action.HandedOver:   foldedBy(foldHandedOver),
	action.Linked:       foldedBy(foldLinked),
	action.Taken:        foldedBy(foldTaken),
	action.Submitted:    foldedBy(foldSubmitted),
	action.Asked:        foldedBy(foldAsked),
	action.Supplemented: foldedBy(foldSupplemented),
	action.Revised:      foldedBy(foldRevised),
	action.Rectified:    foldedBy(foldRectified),
	action.Extended:     foldedBy(foldExtended),
	action.Interrupted:  foldedBy(foldInterrupted),
	action.Postponed:    foldedBy(foldPostponed),
	action.Stopped:      foldedBy(foldStopped),
	action.SentBack:     foldedBy(foldSentBack),
	action.Scanned:      foldedBy(foldScanned),
	action.ScanAdded:    foldedBy(foldScanAdded),
	action.Apologised:   foldedBy(foldApologised),
	action.Struck:       foldedBy(foldStruck),
	action.Charged:      foldedBy(foldCharged),
	action.Paid:         foldedBy(foldPaid),
	action.Refunded:     foldedBy(foldRefunded),
	action.Arrived:      foldedBy(foldArrived),
	action.Served:       foldedBy(foldServed),

	action.Reopened:       foldedBy(foldReopened),
	action.Discontinued:   foldedBy(foldStopped),
	action.StopAsked:      foldedBy(foldStopAsked),
	action.CalledOff:      foldedBy(foldCalledOff),
	action.StopDeclined:   foldedBy(foldStopDeclined),
	action.DeliveryChosen: foldedBy(foldDeliveryChosen),
	action.Collected:      foldedBy(foldCollected),

	action.PaperArrived: foldedBy(foldPaperArrived),
	action.Mailed:       foldedBy(foldMail),
	action.Delivered:    foldedBy(foldMail),
	action.Undelivered:  foldedBy(foldMail),
	action.Lost:         foldedBy(foldMail),
	action.StillMailed:  foldedBy(foldMail),

	action.ProcedureChanged: foldedBy(foldProcedureChanged),
	action.EndedInError:     foldedBy(foldStopped),
	action.ReceivedAgain:    foldedBy(foldReceivedAgain),

	action.Consulted:    foldedBy(foldConsulted),
	action.Opined:       foldedBy(foldOpined),
	action.MemoIssued:   foldedBy(foldMemo),
	action.MemoReturned: foldedBy(foldMemoReturned),
	action.Referred:     foldedBy(foldReferred),
	action.Answered:     foldedBy(foldAnswered),
	action.Lapsed:       foldedBy(foldLapsed),
	action.DutyAsked:    foldedBy(foldReferred),
	action.DutySettled:  foldedBy(foldDutySettled),
	action.Progressed:   foldedBy(foldProgressed),
	action.PartReturned: foldedBy(foldPartReturned),
	action.Remarked:     foldedBy(foldRemarked),

	action.CaseCorrected:  foldedBy(foldCaseCorrected),
	action.SlipRenewed:    foldedBy(foldSlipRenewed),
	action.Rescheduled:    foldedBy(foldRescheduled),
	action.Registered:     foldedBy(foldRegistered),
	action.HandSigned:     foldedBy(foldHandSigned),
	action.Corrected:      foldedBy(foldCorrected),
	action.Recalled:       foldedBy(foldRecalled),
	action.StepUndone:     foldedBy(undoLast),
	action.DecisionUndone: foldedBy(undoLast),
	action.AmendmentNoted: foldedBy(foldAmendmentNoted),

	action.MessageReceived: foldedBy(foldMessaged),
	action.MessageSent:     foldedBy(foldMessaged),
	action.MessageSettled:  foldedBy(foldMessaged),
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
	if err := cbor.Unmarshal(e.Body, &b); err != nil {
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
