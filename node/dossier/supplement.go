package dossier

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/dossier/action"
)

// MaxWants bounds what an applicant is asked for at one go.
const MaxWants = 64

// maxAnswerID bounds the id of an answer: five names of 40 bytes, with dots between them.
const maxAnswerID = 204

// Want is one thing that a dossier misses: a paper that the procedure requires, an answer of its form, or another
// paper, by its title. Exactly one of the three is set.
type Want struct {
	Requirement string `cbor:"1,keyasint,omitempty"`
	Field       string `cbor:"2,keyasint,omitempty"`
	Title       string `cbor:"3,keyasint,omitempty"`
	Reason      string `cbor:"4,keyasint"` // what is wrong, and how to mend it
}

// Asked asks the applicant to complete the dossier (form 02 of Circular 01/2018/TT-VPCP).
type Asked struct {
	Wants []Want `cbor:"1,keyasint"`
	Note  string `cbor:"2,keyasint,omitempty"`
	// Until is by when the reply is expected, Unix seconds. After that the office may end the dossier.
	Until int64 `cbor:"3,keyasint"`
	// Since is when the system before asked, Unix milliseconds. Only the first request after a move may have it.
	Since int64 `cbor:"205,keyasint,omitempty"`
}

// Supplemented takes the applicant's reply in. Due is the due date from then on, with the version of the calendar it
// was computed with; both are 0 before the acceptance.
type Supplemented struct {
	Reply    signed.Record `cbor:"1,keyasint"`
	Due      int64         `cbor:"2,keyasint,omitempty"`
	Calendar uint32        `cbor:"3,keyasint,omitempty"`
	// Open is what the reply still lacks. With it the clock goes on standing, and the next reply answers this event.
	Open []Want `cbor:"180,keyasint,omitempty"`
	// Sent is when the clock went on, where the reply has waited for the office; Unix milliseconds.
	Sent int64 `cbor:"435,keyasint,omitempty"`
}

// Extended gives a later due date, once (form 04).
type Extended struct {
	Due    int64  `cbor:"1,keyasint"` // Unix seconds
	Reason string `cbor:"2,keyasint"`
	From   Asker  `cbor:"415,keyasint,omitzero"` // who apologised at the office in charge; its ID is the child chain
}

// PutOff is when a due date was put off, Unix milliseconds, and which it was, Unix seconds.
type PutOff struct{ At, Due int64 }

// Cause is why a dossier ends without a result. Append only.
type Cause uint8

// The causes.
const (
	Withdrawn  Cause = 1 // by its applicant
	Unanswered Cause = 2 // the applicant has not completed it in time
)

// Stopped ends a root chain without a result. Reply is the applicant's own word, where he withdrew at a portal.
type Stopped struct {
	Cause  Cause          `cbor:"1,keyasint"`
	Reason string         `cbor:"2,keyasint,omitempty"`
	Reply  *signed.Record `cbor:"3,keyasint,omitempty"`
	By     string         `cbor:"45,keyasint,omitempty"` // who asked at the desk, if not the applicant
	// AskedAt is when the stop was asked for, where it had to wait; Unix milliseconds.
	AskedAt int64 `cbor:"130,keyasint,omitempty"`
	// Continuation is set for the cause [EnteredElsewhere]. Release 0.5 has said it only in the Reason.
	Continuation Continuation `cbor:"610,keyasint,omitzero"`
}

// SentBack ends a child chain before its steps are done.
type SentBack struct {
	Wants []Want `cbor:"1,keyasint"`
	Note  string `cbor:"2,keyasint,omitempty"`
}

func validWants(ws []Want) error {
	if len(ws) > MaxWants {
		return fmt.Errorf("%d things are asked for, at most %d", len(ws), MaxWants)
	}
	for _, w := range ws {
		if n := len(w.Requirement) + len(w.Field) + len(w.Title); n == 0 ||
			n != max(len(w.Requirement), len(w.Field), len(w.Title)) {
			return errors.New("a document or an answer is asked for, one at a time")
		}
		if len(w.Requirement) > 40 || len(w.Field) > maxAnswerID || len(w.Title) > MaxName ||
			!utf8.ValidString(w.Title) {
			return errors.New("what is asked for has too long a name")
		}
		if err := validText("reason", w.Reason, true); err != nil {
			return err
		}
	}
	return nil
}

// Validate checks form and bounds.
func (b Asked) Validate() error {
	if len(b.Wants) == 0 || b.Until <= 0 {
		return errors.New("nothing is asked for, or without an end")
	}
	return errors.Join(validWants(b.Wants), validText("note", b.Note, false))
}

// Validate checks what stays open; ReadReply checks the reply.
func (b Supplemented) Validate() error { return validWants(b.Open) }

// Validate checks form and bounds.
func (b Extended) Validate() error {
	if b.Due <= 0 {
		return errors.New("no due date")
	}
	return validText("reason", b.Reason, true)
}

// Validate checks form and bounds.
func (b Stopped) Validate() error {
	switch {
	case b.Cause > lastCause:
		return newer("cause", b.Cause)
	case b.Cause == 0:
		return errors.New("no cause")
	}
	return errors.Join(validText("reason", b.Reason, false),
		validNames(b.By, b.Continuation.System, b.Continuation.Code))
}

// Validate checks form and bounds.
func (b SentBack) Validate() error {
	if len(b.Wants) == 0 {
		return errors.New("nothing is missing")
	}
	return errors.Join(validWants(b.Wants), validText("note", b.Note, false))
}

// Pause is what the applicant has been asked for and has not supplied. As long the clock stands.
type Pause struct {
	Ask digest.Digest // ID of the Asked event; zero where nothing is asked for
	At  int64         // since when, Unix milliseconds
	Asked
}

// Supplement is what an applicant has supplied.
type Supplement struct {
	At          int64 // Unix milliseconds
	Note        string
	Attachments []Attachment
	Unasked     bool // a correction: see [Revised]
}

// Paused tells whether the chain waits for its applicant.
func (s State) Paused() bool { return !s.Pause.Ask.IsZero() }

// Papers are all that the applicant has handed in, in the order in which they came.
func (s State) Papers() []Attachment {
	out := slices.Clip(s.Submission.Attachments)
	for _, v := range s.Supplements {
		out = append(out, v.Attachments...)
	}
	for _, v := range s.ValidScans() {
		out = append(out, v.File)
	}
	return out
}

// Enter begins the root chain of a submission that nobody has accepted or refused, so that its applicant can be asked
// for what it misses, or can withdraw it. The node does it by itself.
func Enter(sub signed.Record, a Act) (Event, error) {
	if _, err := toBeDecided(State{}, sub, a); err != nil {
		return Event{}, err
	}
	return a.event(State{Chain: sub.ID()}, action.Submitted, Submitted{sub})
}

// Ask asks the applicant to complete a dossier or submission, with everything that is missing at one go. A second time
// it takes a signatory.
func Ask(s State, pl Plan, a Act, in Asked) (Event, error) {
	r := cmp.Or(permit(action.Asked, s, pl, a), againstWants(in.Wants), unless(in.Until > a.At/1000, RuleDate))
	if r != nil {
		return Event{}, r
	}
	return a.event(s, action.Asked, in)
}

// Resumption is the due date of a dossier whose clock goes on, and the version of the calendar that it was computed
// with.
type Resumption struct {
	Due      int64 // Unix seconds
	Calendar uint32
	Open     []Want // what the reply lacks; with any, the clock does not go on
	Sent     int64  // as in [Supplemented]
}

// Complete takes in the verified reply to what the applicant was asked for. The clock goes on; before the acceptance
// there is none. Papers that come when the question has been answered already, as over the counter, are taken in too,
// and change nothing else.
func Complete(s State, pl Plan, reply signed.Record, a Act, in Resumption) (Event, error) {
	if r := permit(action.Supplemented, s, pl, a); r != nil {
		return Event{}, r
	}
	v, err := ReadReply(reply)
	if err != nil {
		return Event{}, err
	}
	if !answersLast(s, v) {
		return Event{}, rule(RuleNotAsked)
	}
	if s.replied(v) != nil {
		return Event{}, rule(RuleUnasked)
	}
	if s.Paused() && len(in.Open) > 0 {
		return a.event(s, action.Supplemented, Supplemented{Reply: reply, Due: s.Due, Open: in.Open})
	}
	if !s.Paused() || pausedInDuty(s) {
		in = Resumption{Due: s.Due}
	}
	if s.Status == StatusSubmitted {
		in = Resumption{}
	}
	return a.event(s, action.Supplemented, Supplemented{Reply: reply, Due: in.Due, Calendar: in.Calendar, Sent: in.Sent})
}

// Extend gives a later due date, with the reason that the applicant is told.
func Extend(s State, pl Plan, a Act, due int64, reason string) (Event, error) {
	if r := permit(action.Extended, s, pl, a); r != nil {
		return Event{}, r
	}
	reason = strings.TrimSpace(reason)
	switch {
	case reason == "":
		return Event{}, rule(RuleReason)
	case due <= s.Due || due <= a.At/1000:
		return Event{}, rule(RuleDate)
	}
	return a.event(s, action.Extended, Extended{Due: due, Reason: reason})
}

// Withdraw ends a dossier or submission because its applicant says so: in a verified reply, or nil at the desk.
func Withdraw(s State, pl Plan, a Act, reason string, reply *signed.Record) (Event, error) {
	if r := permit(action.Stopped, s, pl, a); r != nil {
		return Event{}, r
	}
	if reply != nil {
		v, err := ReadReply(*reply)
		if err != nil {
			return Event{}, err
		}
		if !v.Withdraw || v.Chain != s.Chain {
			return Event{}, rule(RuleNotAsked)
		}
		reason = v.Note
	}
	return a.stop(s, action.Stopped, Stopped{Cause: Withdrawn, Reason: reason, Reply: reply})
}

// WithdrawFor is Withdraw at the desk, at the request of somebody who acts for the applicant.
func WithdrawFor(s State, pl Plan, a Act, by, reason string) (Event, error) {
	if r := permit(action.Stopped, s, pl, a); r != nil {
		return Event{}, r
	}
	return a.stop(s, action.Stopped, Stopped{Cause: Withdrawn, Reason: reason, By: by})
}

// GiveUp ends a dossier or submission that its applicant has not completed in time.
func GiveUp(s State, pl Plan, a Act, reason string) (Event, error) {
	if r := permit(action.Stopped, s, pl, a); r != nil {
		return Event{}, r
	}
	if !s.Paused() || a.At/1000 <= s.Pause.Until {
		return Event{}, rule(RuleInTime)
	}
	return a.stop(s, action.Stopped, Stopped{Cause: Unanswered, Reason: reason})
}

// SendBack ends a child chain because something is missing that the applicant must be asked for. The root's desk does.
func SendBack(s State, pl Plan, a Act, wants []Want, note string) (Event, error) {
	if r := cmp.Or(permit(action.SentBack, s, pl, a), againstWants(wants)); r != nil {
		return Event{}, r
	}
	return a.event(s, action.SentBack, SentBack{Wants: wants, Note: strings.TrimSpace(note)})
}

// replied checks that a reply answers what was asked last, and changes no other answer of the form. Where that was
// answered already, only its papers count.
func (s State) replied(v Reply) error {
	if v.Chain != s.Chain || !answersLast(s, v) || v.Withdraw {
		return chainError("the reply is to something else")
	}
	if len(v.Answers) == 0 || !s.Paused() {
		return nil
	}
	var before, after map[string]json.RawMessage
	if json.Unmarshal(s.Submission.Answers, &before) != nil || json.Unmarshal(s.answersAfter(v), &after) != nil {
		return fmt.Errorf("the answers are no JSON object: %w", ErrMalformed)
	}
	return onlyWantedDiffer(s.Pause.Wants, "", before, after)
}

// onlyWantedDiffer compares the members of the answers, or of a group with this prefix. It looks into a group only
// where one of its parts is asked for.
func onlyWantedDiffer(wants []Want, prefix string, before, after map[string]json.RawMessage) error {
	for _, all := range []map[string]json.RawMessage{before, after} {
		for name := range all {
			id := prefix + name
			wanted := func(w Want) bool { return w.Field == id }
			if bytes.Equal(before[name], after[name]) || slices.ContainsFunc(wants, wanted) {
				continue
			}
			was, wasGroup := groupOf(before[name])
			is, isGroup := groupOf(after[name])
			inside := func(w Want) bool { return strings.HasPrefix(w.Field, id+".") }
			if !wasGroup || !isGroup || !slices.ContainsFunc(wants, inside) {
				return chainError("the answer %.60q was not asked for", id)
			}
			if err := onlyWantedDiffer(wants, id+".", was, is); err != nil {
				return err
			}
		}
	}
	return nil
}

// groupOf reads the answers of a group. One that was left out has none.
func groupOf(answer json.RawMessage) (parts map[string]json.RawMessage, ok bool) {
	ok = answer == nil || json.Unmarshal(answer, &parts) == nil
	return parts, ok
}

func foldAsked(s State, e Signed, b Asked) (State, error) {
	if s.IsChild || s.Paused() {
		return s, chainError("only the root office asks the applicant, one thing after the other")
	}
	if was := s.Submission.Earlier; b.Since != 0 && (was == nil || s.Asks > 0 || b.Since != was.DoneAt) {
		return s, chainError("a request is not dated back")
	}
	s.Pause, s.LastAsk, s.Wished = Pause{Ask: e.ID(), At: cmp.Or(b.Since, e.Event.At), Asked: b}, e.ID(), nil
	s.Partly = nil
	if s.Status != StatusSubmitted {
		s.Asks++
	}
	return s, s.free()
}

func foldSupplemented(s State, e Signed, b Supplemented) (State, error) {
	v, err := ReadReply(b.Reply)
	if err != nil {
		return s, err
	}
	if s.LastAsk.IsZero() {
		return s, chainError("the applicant was asked for nothing")
	}
	if err := s.replied(v); err != nil {
		return s, err
	}
	if s.Status == StatusSubmitted && b.Due != 0 || b.Due < s.Due || !s.Paused() && b.Due != s.Due {
		return s, chainError("a reply never brings the due date forward, and one that is late does not move it")
	}
	if b.Sent != 0 && b.Sent != max(v.At, s.Pause.At) || b.Sent > e.Event.At {
		return s, chainError("a reply counts from when it was sent")
	}
	if len(v.Answers) > 0 && s.Paused() {
		s.Submission.Answers = s.answersAfter(v)
	}
	s.Supplements = append(slices.Clip(s.Supplements), Supplement{
		At: e.Event.At, Note: v.Note, Attachments: v.Attachments,
	})
	if len(b.Open) > 0 {
		return keepOpen(s, e, b)
	}
	s = s.goesOn(cmp.Or(b.Sent, e.Event.At))
	s.Due = b.Due
	return s, nil
}

// goesOn ends the pause of a clock, if it stands.
func (s State) goesOn(at int64) State {
	if s.Paused() && s.Status != StatusSubmitted && !pausedInDuty(s) {
		s.Stood = append(slices.Clip(s.Stood), Stretch{s.Pause.At, at})
	}
	s.Pause = Pause{}
	return s
}

func foldExtended(s State, e Signed, b Extended) (State, error) {
	ownInPause := s.Paused() && b.From.ID.IsZero() // the office in charge may not know of the pause
	if s.IsChild || s.Status == StatusSubmitted || ownInPause || s.Extended || b.Due <= s.Due {
		return s, chainError("the due date of a dossier is put off once, by its root office")
	}
	s.Due, s.Extended, s.PutOff = b.Due, true, PutOff{e.Event.At, s.Due}
	if s.Paused() {
		s.PutOff.At = s.Pause.At // the pause has yet to move both dates
	}
	if i := childIndex(s, b.From.ID); i >= 0 {
		s.editChild(i).Due = b.Due
	}
	return s, nil
}

func foldStopped(s State, e Signed, b Stopped) (State, error) {
	if s.IsChild || b.Cause == Unanswered && !s.Paused() && !s.Stopping.Waits() {
		return s, chainError("only a dossier that waits for its applicant ends for want of a reply")
	}
	if err := withdrawnBy(s, b.Reply); err != nil {
		return s, err
	}
	s = s.goesOn(e.Event.At)
	s.Status, s.Cause, s.Reason, s.Stopping = StatusStopped, b.Cause, b.Reason, Stopping{}
	s.Continuation = b.Continuation
	if b.Cause == WrongPerson {
		s = s.disowned(e)
	}
	return dropQuestions(s, e.Event.At), s.free()
}

func foldSentBack(s State, _ Signed, b SentBack) (State, error) {
	if !s.IsChild {
		return s, chainError("only a child is sent back")
	}
	s.Status, s.Wished = StatusReported, b.Wants
	return s, nil
}

// againstWants refuses a request for nothing, or for something without a reason.
func againstWants(wants []Want) *Rule {
	unexplained := slices.ContainsFunc(wants, func(w Want) bool { return strings.TrimSpace(w.Reason) == "" })
	return cmp.Or(unless(len(wants) > 0, RuleNothing), unless(!unexplained, RuleReason))
}
