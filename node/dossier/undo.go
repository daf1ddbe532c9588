package dossier

import (
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/dossier/action"
)

// A step or decision that was finished in error is taken back on its chain, the last one first. Both events stay in
// the history, and the due date does not move. What another office has built on is not taken back.

// Undoable is a finished step that can be taken back, with what the chain was before it.
type Undoable struct {
	Event digest.Digest
	Step  string
	By    action.Kind // the act that takes it back

	seq               uint64
	steps             int
	done, reason      string
	doneAt, decidedAt int64
	status            Status
	outcome           Outcome
}

// Undone takes back the last step or decision of a chain.
type Undone struct {
	Event  digest.Digest `cbor:"1,keyasint"`
	Reason string        `cbor:"2,keyasint"`
	Ref    string        `cbor:"3,keyasint,omitempty"` // of the result that is recalled with it
}

// Validate checks form and bounds.
func (b Undone) Validate() error {
	if b.Event.IsZero() || b.Ref != "" && len(b.Ref) != RefLength {
		return errors.New("no event, or no reference of a result")
	}
	return validText("reason", b.Reason, true)
}

func (b Undone) facts() Facts { return Facts{Note: b.Reason, Undoes: b.Event, Amends: b.Ref} }

// LastUndoable is the step that would be taken back, zero for none.
func LastUndoable(s State) (u Undoable) {
	if n := len(s.Undoable); n > 0 {
		u = s.Undoable[n-1]
	}
	return u
}

// undoableAfter is what can be taken back once an event has led from one state to the next.
func undoableAfter(s, next State, e Signed) []Undoable {
	by := action.StepUndone
	switch k := e.Event.Kind; {
	case k == action.Decided:
		by = action.DecisionUndone
	case k == action.StepDone:
	case !k.Undoes() && (next.Done != s.Done || len(next.Children) != len(s.Children)),
		!k.Undoes() && next.DoneAt != s.DoneAt, len(next.Referrals) != len(s.Referrals), k == action.PartReturned:
		return nil
	default:
		return next.Undoable
	}
	return append(slices.Clip(s.Undoable), Undoable{
		Event: e.ID(), Step: next.Done, By: by, seq: e.Event.Seq, steps: len(s.Steps), done: s.Done, reason: s.Reason,
		doneAt: s.DoneAt, decidedAt: s.DecidedAt, status: s.Status, outcome: s.Outcome,
	})
}

// result is the reference of the result of a decision, or of its correction, if that holds.
func (u Undoable) result(s State) string {
	for _, is := range s.Issues {
		if is.Seq >= u.seq && is.Step == u.Step && is.Amended.IsZero() {
			return is.Ref
		}
	}
	return ""
}

func undoLast(s State, e Signed, b Undone) (_ State, err error) {
	u := LastUndoable(s)
	if u.Event != b.Event || u.By != e.Event.Kind || u.result(s) != b.Ref || u.steps > len(s.Steps) {
		return s, chainError("only the last step is taken back, with its result")
	}
	if b.Ref != "" {
		s, err = s.amend(e, b.Ref, nil)
	}
	s.Issues = slices.Clone(s.Issues)
	for i, is := range s.Issues {
		s.Issues[i].Undone = is.Undone || is.Seq >= u.seq && is.Step == u.Step
	}
	s.Undoable, s.Steps = s.Undoable[:len(s.Undoable)-1], s.Steps[:u.steps]
	s.Done, s.DoneAt, s.Status, s.ResumedAt = u.done, u.doneAt, u.status, e.Event.At
	s.Outcome, s.Reason, s.DecidedAt = u.outcome, u.reason, u.decidedAt
	return s, err
}

// RuleNotLast refuses to take back what is not the last step of this office.
const RuleNotLast RuleCode = "not_last"

func notLast() *Rule {
	return said(RuleNotLast,
		"Chỉ hủy được bước vừa hoàn thành tại cơ quan mình, khi hồ sơ chưa chuyển đi. Về trang hồ sơ để xem.",
		"Only the last step of this office is taken back, before the dossier goes elsewhere. Open it again.")
}

// maxUndoLength keeps room in a chain for its end, however often steps were taken back: it travels in one parcel.
const maxUndoLength = 1000

func undoableBy(k action.Kind) needCheck {
	return func(t *attempt) *Rule {
		if LastUndoable(t.State).By != k {
			return notLast()
		}
		if len(t.Issues) >= maxIssues || t.Length > maxUndoLength {
			return said(RuleOften,
				"Hồ sơ đã sửa quá nhiều lần. Hãy dừng giải quyết và lập hồ sơ mới.",
				"The dossier was corrected too often. Stop it, and begin another.")
		}
		return nil
	}
}

// Undo takes back the last step or decision, if that is the step which the actor means.
func Undo(k action.Kind, s State, pl Plan, a Act, step, reason string) (Event, error) {
	if r := permit(k, s, pl, a); r != nil {
		return Event{}, r
	}
	u := LastUndoable(s)
	if u.Step != step || u.By != k {
		return Event{}, notLast()
	}
	if reason = strings.TrimSpace(reason); reason == "" {
		return Event{}, rule(RuleReason)
	}
	return a.event(s, k, Undone{Event: u.Event, Reason: reason, Ref: u.result(s)})
}

// WithoutUndone is a chain without the steps and decisions that were taken back. It does not replay.
func WithoutUndone(chain []Signed) []Signed {
	out := chain
	for _, e := range chain {
		if e.Event.Kind.Undoes() {
			undone := FactsOf(e.Event).Undoes
			out = slices.DeleteFunc(slices.Clone(out), func(x Signed) bool { return x.ID() == undone })
		}
	}
	return out
}
