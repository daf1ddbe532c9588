package dossier

import (
	"errors"

	"motcua/crypto/digest"
	"motcua/node/dossier/action"
)

// A dossier that was accepted under a wrong procedure is received again under the right one. One commit ends the
// first chain and begins the second, which takes its place in all statistics.

// Changed is what a submission says of the dossier whose place it takes. Keys are append only.
type Changed struct {
	Chain digest.Digest `cbor:"1,keyasint"`
	Code  string        `cbor:"2,keyasint"`

	// The first receipt. It stays the same through further changes.
	FirstChain digest.Digest `cbor:"3,keyasint"`
	FirstCode  string        `cbor:"4,keyasint"`
	Accepted   int64         `cbor:"5,keyasint"` // Unix milliseconds

	// Missed is a due date that had passed, in Unix seconds; 0 for none. The change gives no later one.
	Missed int64 `cbor:"6,keyasint,omitempty"`
}

func (c *Changed) validate() error {
	if c == nil {
		return nil
	}
	if c.Accepted <= 0 || c.Accepted > MaxAt || c.Missed < 0 {
		return errors.New("submission: the first receipt is not dated")
	}
	return validNames(c.Code, c.FirstCode)
}

// FirstReceipt names the dossier as it was first accepted, before any change of procedure.
func (s State) FirstReceipt() (chain digest.Digest, code string) {
	if c := s.Submission.Changed; c != nil {
		return c.FirstChain, c.FirstCode
	}
	return s.Chain, s.Code
}

// procedureChanged ends the wrong dossier, and names the right one.
type procedureChanged struct {
	Code string `cbor:"1,keyasint"`
}

// Validate checks form and bounds.
func (b procedureChanged) Validate() error {
	_, err := ParseCode(b.Code)
	return err
}

func (b procedureChanged) facts() Facts { return Facts{Note: b.Code} }

func (s State) workBegun() bool {
	return s.DecidedAt > 0 || len(s.Children)+len(s.Referrals)+len(s.Issues)+len(s.Entries)+len(s.Remarks) > 0
}

// MayChangeProcedure is the rule that forbids changing the procedure of a dossier, nil for none.
func MayChangeProcedure(s State, pl Plan, a Act) *Rule {
	if r := permit(action.ProcedureChanged, s, pl, a); r != nil {
		return r
	}
	if s.workBegun() {
		return said(RuleFixed,
			"Hồ sơ đã có quyết định, có ý kiến hoặc đã gửi nơi khác nên không đổi thủ tục được. Hãy báo người ký duyệt.",
			"The dossier was decided, objected to or sent elsewhere, so its procedure stays. Ask a signatory.")
	}
	return nil
}

// ChangeProcedure ends a dossier whose place the one with a code takes.
func ChangeProcedure(s State, pl Plan, a Act, code string) (Event, error) {
	if r := MayChangeProcedure(s, pl, a); r != nil {
		return Event{}, r
	}
	return a.event(s, action.ProcedureChanged, procedureChanged{code})
}

func foldProcedureChanged(s State, e Signed, b procedureChanged) (State, error) {
	if s.Code == "" || s.workBegun() || s.Bill.Received() > 0 {
		return s, chainError("a procedure is changed before work begins, and no money stays behind")
	}

	s = s.goesOn(e.Event.At)
	s.Status = StatusStopped
	s.ChangedTo = b.Code
	return s, s.free()
}
