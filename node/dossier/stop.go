package dossier

import (
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/dossier/action"
)

// A dossier may be withdrawn only while nobody has decided on it, and the stop notice certifies that (Circular
// 03/2025, art. 7). While another office has the dossier, only that office knows. So the root records the request,
// the other node ends its part if that is undecided, and the root ends when all parts are back.
//
//	root   Requested StopAsked ─────────── Noted Discontinued
//	child        └ Received … └ CalledOff ┘
//
// If the decision was first, StopDeclined takes the place of Discontinued and the dossier goes on.

// The causes for which a signatory ends a dossier.
const (
	Moot        Cause = 3 // the person has died, the organisation is dissolved, or the matter has ceased
	NotInCharge Cause = 4
	Duplicate   Cause = 5
	InError     Cause = 6 // it was accepted by mistake
	Ordered     Cause = 7 // by a court or another authority
	Unpaid      Cause = 8 // a financial duty was not met in time
)

// EnteredElsewhere ends a dossier that goes on in another system. Its reason names that system, and its code there.
const EnteredElsewhere Cause = 9

// WrongPerson ends a dossier that was received in error: see [EndInError].
const WrongPerson Cause = 10

// lastCause is the highest cause that this version knows.
const lastCause = WrongPerson

// GoesOn says, in Vietnamese, in which system and under which code a dossier goes on. It is "" unless the dossier has
// ended as [EnteredElsewhere]. Whatever tells of such a dossier says this, and not that it is stopped.
func (s State) GoesOn() string {
	if s.Cause != EnteredElsewhere || !s.Ended() {
		return ""
	}
	return s.Reason
}

// Continuation names a dossier in another system.
type Continuation struct {
	System string `cbor:"1,keyasint"`
	Code   string `cbor:"2,keyasint"`
}

// ContinueElsewhere ends a dossier as [EnteredElsewhere]. No other office may have it. The reason says the same as
// next, in Vietnamese, for the prints and for programs that read only the reason.
func ContinueElsewhere(s State, pl Plan, a Act, next Continuation, reason string) (Event, error) {
	if r := permit(action.Stopped, s, pl, a); r != nil {
		return Event{}, r
	}
	if _, away := s.Open(); away {
		return Event{}, rule(RuleWaiting)
	}
	return a.stop(s, action.Stopped, Stopped{Cause: EnteredElsewhere, Reason: reason, Continuation: next})
}

// Grounds lists the causes for which a signatory ends a dossier.
func Grounds() []Cause { return []Cause{Moot, NotInCharge, Duplicate, InError, Ordered, Unpaid} }

// RuleStopping refuses work on a dossier whose stop waits for another office.
const RuleStopping RuleCode = "stopping"

// Stopping is a stop that waits for the offices which have the dossier. It is zero for none.
type Stopping struct {
	Ask digest.Digest // ID of the StopAsked event
	At  int64         // Unix milliseconds
	Stopped
	PartEnded bool // an office has ended its part for it
}

// Waits tells whether there is such a stop.
func (p Stopping) Waits() bool { return p.At != 0 }

// StopDeclined records that a decision came before the request to stop.
type StopDeclined struct {
	Ask digest.Digest `cbor:"1,keyasint"` // ID of the StopAsked event
}

// Validate checks nothing: the fold does.
func (b StopDeclined) Validate() error { return nil }

func (b StopDeclined) facts() Facts { return Facts{Undoes: b.Ask} }

// stop makes the event of a kind that ends a chain, or the request for that while other offices have a part.
func (a Act) stop(s State, k action.Kind, b Stopped) (Event, error) {
	b.Reason = strings.TrimSpace(b.Reason)
	e, err := a.event(s, k, b)
	if _, away := s.Open(); away {
		e.Kind = action.StopAsked
	}
	return e, err
}

// Discontinue ends a dossier on one of the [Grounds], with the reason that the applicant is told.
func Discontinue(s State, pl Plan, a Act, ground Cause, reason string) (Event, error) {
	if r := permit(action.Discontinued, s, pl, a); r != nil {
		return Event{}, r
	}
	if !slices.Contains(Grounds(), ground) || strings.TrimSpace(reason) == "" {
		return Event{}, rule(RuleReason)
	}
	return a.stop(s, action.Discontinued, Stopped{Cause: ground, Reason: reason})
}

// ReceiveToCallOff begins the chain of a request that nobody has taken in hand, so that it can end.
func ReceiveToCallOff(root State, child digest.Digest, a Act) (Event, error) {
	return a.receive(root, child)
}

// tooLate tells whether a chain goes on in spite of a stop. Any decision bars a withdrawal. The office's own grounds
// hold as long as a step is left, such as a financial duty after the decision.
func tooLate(s State, pl Plan, cause Cause) bool {
	_, left := pl.Next(s)
	return pl.StatusIn(s) == StatusDone || s.DecidedAt > 0 && (cause == Withdrawn || !left)
}

// CallOff ends a child chain because its dossier is being stopped. The node does it by itself.
func CallOff(s State, pl Plan, a Act, cause Cause, reason string) (Event, error) {
	if r := permit(action.CalledOff, s, pl, a); r != nil {
		return Event{}, r
	}
	if tooLate(s, pl, cause) {
		return Event{}, rule(RuleConcluded)
	}
	return a.stop(s, action.CalledOff, Stopped{Cause: cause, Reason: reason})
}

// SettleStop ends a chain whose stop has waited, or declines the stop. Where one office has decided and another has
// ended its part, the rest of the dossier stops and the result stays. The node does it by itself.
func SettleStop(s State, pl Plan, a Act) (Event, error) {
	if r := permit(action.StopDeclined, s, pl, a); r != nil {
		return Event{}, r
	}
	p := s.Stopping
	switch _, away := s.Open(); {
	case away:
		return Event{}, rule(RuleWaiting)
	case !p.Waits():
		return Event{}, rule(RuleNoRequest)
	case tooLate(s, pl, p.Cause) && !p.PartEnded:
		return a.event(s, action.StopDeclined, StopDeclined{p.Ask})
	case s.IsChild:
		return a.event(s, action.CalledOff, p.Stopped)
	}
	p.AskedAt = p.At
	if p.Cause == WrongPerson {
		return a.event(s, action.EndedInError, p.Stopped)
	}
	return a.event(s, action.Discontinued, p.Stopped)
}

// dropQuestions closes the consultations of a chain that stops. A consulted office decides nothing, so no stop waits
// for it; and its silence must not count as consent if the dossier is reopened.
func dropQuestions(s State, at int64) State {
	s.Children = slices.Clone(s.Children)
	for i := range s.Children {
		if c := &s.Children[i]; c.Consults() && !c.Noted {
			c.Noted, c.NotedAt, c.Lapsed = true, at, true
		}
	}
	return s
}

// ToCallOff are the requests that are needed no more: those for steps while a stop waits, and the unanswered
// consultations of a chain that has ended, or was decided without them.
func ToCallOff(s State) (out []Child) {
	for _, c := range s.Children {
		dropped := c.Consults() && c.Lapsed && c.Opinion.Verdict == 0
		over := s.Ended() || s.DecidedAt >= c.NotedAt
		if s.Stopping.Waits() && !c.Noted && !c.Consults() || dropped && over {
			out = append(out, c)
		}
	}
	return out
}

func notStopping(t *attempt) *Rule {
	if !t.Stopping.Waits() {
		return nil
	}
	return said(RuleStopping,
		"Hồ sơ đã có yêu cầu dừng, đang chờ cơ quan giữ hồ sơ xác nhận.",
		"The dossier is being stopped. The office that has it is yet to confirm.")
}

// withdrawnBy checks the applicant's own word, if there is one.
func withdrawnBy(s State, reply *signed.Record) error {
	if reply == nil {
		return nil
	}
	v, err := ReadReply(*reply)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrChain, err)
	}
	if !v.Withdraw || v.Chain != s.Chain {
		return chainError("the applicant did not withdraw this dossier")
	}
	return nil
}

func foldStopAsked(s State, e Signed, b Stopped) (State, error) {
	if s.Stopping.Waits() || len(Pending(s)) == 0 {
		return s, chainError("a stop waits once, and only for another office")
	}
	s.Stopping = Stopping{Ask: e.ID(), At: e.Event.At, Stopped: b}
	if b.Cause == WrongPerson && !s.IsChild {
		s = s.disowned(e)
	}
	return s, withdrawnBy(s, b.Reply)
}

func foldStopDeclined(s State, _ Signed, b StopDeclined) (State, error) {
	if !s.Stopping.Waits() || b.Ask != s.Stopping.Ask {
		return s, chainError("no such stop waits")
	}
	s.Stopping = Stopping{}
	return s, nil
}

func foldCalledOff(s State, e Signed, b Stopped) (State, error) {
	if !s.IsChild {
		return s, chainError("only a child is called off")
	}
	s.Status, s.Cause, s.Reason, s.Stopping = StatusReported, b.Cause, b.Reason, Stopping{}
	return dropQuestions(s, e.Event.At), s.free()
}
