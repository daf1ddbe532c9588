package dossier

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"sync"
	"unicode"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory/input"
	"motcua/node/dossier/action"
)

// Earlier is what the system before this one had recorded of a dossier that was moved in. The node signs that it was
// told so on the day of the move, and no more: no event is dated back, and none is made in an officer's name.
type Earlier struct {
	System   string `cbor:"1,keyasint"`
	Code     string `cbor:"2,keyasint"`
	By       string `cbor:"3,keyasint"` // who moved it in
	Accepted int64  `cbor:"4,keyasint"` // Unix milliseconds
	// Done is the id of the last step that was done there, DoneAt when, and Outcome that of its last decision.
	Done    string       `cbor:"5,keyasint,omitempty"`
	DoneAt  int64        `cbor:"6,keyasint,omitempty"`
	Outcome Outcome      `cbor:"7,keyasint,omitempty"`
	Note    string       `cbor:"8,keyasint,omitempty"`
	History []EarlierAct `cbor:"9,keyasint,omitempty"`
	// Source is the digest of its rows in the workbook, by which a repeat sees that they have changed.
	Source digest.Digest `cbor:"10,keyasint"`
}

// EarlierAct is a line of that system's history.
type EarlierAct struct {
	At   int64  `cbor:"1,keyasint"` // Unix milliseconds
	By   string `cbor:"2,keyasint,omitempty"`
	What string `cbor:"3,keyasint"`
}

// Bounds of an earlier history.
const (
	MaxEarlierActs  = 200
	maxEarlierBytes = 64 << 10
)

var earlierCode = sync.OnceValue(func() *regexp.Regexp { // compiling it takes 2 MB
	return regexp.MustCompile(`^[\pL\d][\pL\d./_-]{3,63}$`)
})

// EarlierAlias is the submission code of a dossier that was moved in. It follows from the earlier code, so every
// office finds the dossier by that code, and knows a repeat. It is false for what no system gives as a code.
func EarlierAlias(code string) (string, bool) {
	code = strings.TrimFunc(input.Code(code), unicode.IsPunct)
	d := digest.Of([]byte("motcua earlier code v1\n" + code))
	return SubmissionCode([8]byte(d[:8])), earlierCode().MatchString(code) && strings.ContainsAny(code, "0123456789")
}

func (s Submission) validEarlier() error {
	b := s.Earlier
	if b == nil {
		return nil
	}
	size, errs := 0, []error{validNames(b.System, b.Code, b.By, b.Done), validText("note", b.Note, false)}
	for _, a := range b.History {
		size += len(a.By) + len(a.What)
		errs = append(errs, validNames(a.By), validText("history", a.What, true))
	}
	switch {
	case b.Outcome > Rejected:
		return newer("outcome", b.Outcome)
	case s.Intake == nil || s.ForAnother() != "": // else a portal could hand in what is approved already
		return errors.New("submission: an office moves in its own dossiers alone")
	case b.System == "" || b.Code == "" || b.By == "":
		return errors.New("submission: moved in from no system, without a code, or by nobody")
	case b.Accepted <= 0 || max(b.Accepted, b.DoneAt) > s.At:
		return errors.New("submission: what the system before did is dated after the move")
	case len(b.History) > MaxEarlierActs || size > maxEarlierBytes:
		return fmt.Errorf("submission: a history of over %d lines or %d bytes", MaxEarlierActs, maxEarlierBytes)
	}
	return errors.Join(errs...)
}

// resume puts a chain that has just begun where the system before left it. The receiver may be nil.
func (b *Earlier) resume(s State) State {
	if b == nil || b.Done == "" {
		return s
	}
	s.Done, s.DoneAt, s.Status = b.Done, cmp.Or(b.DoneAt, s.Begun), StatusProcessing
	if b.Outcome != 0 {
		s.Outcome, s.DecidedAt, s.Status = b.Outcome, s.DoneAt, StatusDecided
	}
	if b.Outcome == Rejected {
		s.Reason = b.Note
	}
	return s
}

// AtStepSince is when a chain came to the step at hand, Unix milliseconds. That may have been in the system before.
func AtStepSince(s State) int64 {
	if s.Submission.Earlier != nil {
		return cmp.Or(s.DoneAt, s.Submission.Earlier.DoneAt, s.Begun)
	}
	return max(s.Begun, s.DoneAt)
}

// Move is how a dossier stands when it is moved in.
type Move struct {
	Acceptance
	Charged *Charged // what is still owed; nil where nothing is said of the fee
	Asked   *Asked   // nil unless it waits for its applicant
}

// MoveIn makes the first events of a submission that has an [Earlier]. Add signs each and returns the state after it.
func MoveIn(sub signed.Record, a Act, m Move, add func(Event) (State, error)) error {
	v, err := toBeDecided(State{}, sub, a)
	if err != nil || v.Earlier == nil {
		return cmp.Or(err, errors.New("move in: the submission comes from no earlier system"))
	}
	s := State{Chain: sub.ID()}
	next := func(k action.Kind, body eventBody) error {
		e, err := a.event(s, k, body)
		if err == nil {
			s, err = add(e)
		}
		return err
	}
	err = next(action.Accepted, Accepted{Code: m.Code, Submission: sub, Due: m.Due, Calendar: m.Calendar})
	if err == nil && m.Charged != nil {
		err = next(action.Charged, *m.Charged)
	}
	if err == nil && m.Asked != nil {
		err = next(action.Asked, *m.Asked)
	}
	return err
}
