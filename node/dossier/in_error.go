package dossier

import (
	"errors"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/dossier/action"
)

// A dossier keeps its person. One that was received for the wrong person ends, and counts in no statistic. The counter
// then receives the right person's dossier, which may take over payments, scans and the time of receipt.

// After is what a submission says of the dossier that was received in error before it. Keys are append only.
type After struct {
	Chain digest.Digest `cbor:"1,keyasint"`
	// Accepted is that dossier's time of receipt if it goes along, in Unix milliseconds; else 0.
	Accepted int64 `cbor:"2,keyasint,omitempty"`
}

func (a *After) validate() error {
	if a != nil && (a.Accepted < 0 || a.Accepted > MaxAt) {
		return errors.New("submission: the first receipt is not dated")
	}
	return nil
}

// Predecessor is the chain whose place a submission takes, under another procedure or person. It is zero for none.
func (s Submission) Predecessor() digest.Digest {
	switch {
	case s.Changed != nil:
		return s.Changed.Chain
	case s.After != nil:
		return s.After.Chain
	}
	return digest.Digest{}
}

// FirstReceived is the time of receipt that a submission takes over from its predecessor, in Unix milliseconds.
// It is 0 for none.
func (s Submission) FirstReceived() int64 {
	switch {
	case s.Changed != nil:
		return s.Changed.Accepted
	case s.After != nil:
		return s.After.Accepted
	}
	return 0
}

// IsInError tells whether a dossier was received for the wrong person. Its end may still wait for another office.
func (s State) IsInError() bool { return s.Cause == WrongPerson || s.Stopping.Cause == WrongPerson }

func notInError(t *attempt) *Rule {
	if !t.IsInError() {
		return nil
	}
	return said(RuleEnded, "Hồ sơ đã tiếp nhận nhầm người.", "The dossier was received in error.")
}

// notOverdue keeps a clerk from taking a late dossier out of the statistics.
func notOverdue(t *attempt) *Rule {
	isLate := t.Due != 0 && !t.Paused() && t.by.At/1000 > t.Due
	if !isLate || t.by.signs() {
		return nil
	}
	return said(RuleRole, "Hồ sơ đã quá hạn nên chỉ người ký duyệt mới ghi nhận được là tiếp nhận nhầm người.",
		"The dossier is overdue, so only a signatory can end it as received in error.")
}

// EndInError ends a dossier that was received for the wrong person, and makes its slip void at once.
func EndInError(s State, pl Plan, a Act, reason string) (Event, error) {
	if r := permit(action.EndedInError, s, pl, a); r != nil {
		return Event{}, r
	}
	if strings.TrimSpace(reason) == "" {
		return Event{}, rule(RuleReason)
	}
	return a.stop(s, action.EndedInError, Stopped{Cause: WrongPerson, Reason: reason})
}

// disowned takes a dossier from the wrong person. What was filed from an account stays there.
func (s State) disowned(e Signed) State {
	if s.Submission.Intake != nil {
		s = s.heldBySlip(e)
	}
	return s.withoutSlips(e)
}

// receivedAgain names the right person's dossier.
type receivedAgain struct {
	Code string `cbor:"1,keyasint"`
}

// Validate checks form and bounds.
func (b receivedAgain) Validate() error {
	_, err := ParseCode(b.Code)
	return err
}

func (b receivedAgain) facts() Facts { return Facts{Note: b.Code} }

func awaitsRightPerson(t *attempt) *Rule {
	if t.IsInError() && t.ReceivedAgainAs == "" {
		return nil
	}
	return said(RuleFixed, "Hồ sơ này không phải tiếp nhận nhầm người, hoặc đã được tiếp nhận lại.",
		"That dossier was not received in error, or was received again already.")
}

// MayReceiveAgain is the rule that forbids taking anything over from a dossier, nil for none.
func MayReceiveAgain(s State, a Act) *Rule { return permit(action.ReceivedAgain, s, Plan{}, a) }

// ReceiveAgain records on a dossier in error that the right person's has a code. That happens once.
func ReceiveAgain(s State, a Act, code string) (Event, error) {
	return a.permitted(s, action.ReceivedAgain, receivedAgain{code})
}

func foldReceivedAgain(s State, _ Signed, b receivedAgain) (State, error) {
	if !s.IsInError() || s.ReceivedAgainAs != "" {
		return s, chainError("only a dossier in error is received again, and once")
	}
	s.ReceivedAgainAs = b.Code
	return s, nil
}
