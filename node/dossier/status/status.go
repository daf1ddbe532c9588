// Package status says where a dossier stands: its phase, who holds it, who must act next, whether its time runs, and
// under which code it goes on. It is pure.
//
// [Of] is the only function that works this out from [Facts]. Lists, pages, messages, books, exports and the API put
// its [Summary] into words, and test no status code themselves. Where no chain is at hand, [FromRecord] reads the
// summary from the fields that every release stores and sends.
//
// To add an ending, give it a row in the table of phases, a case in phaseOf, and its words.
package status

import (
	"time"

	"motcua/node/dossier"
)

// Summary is where a dossier stands, or the part of it that an office was asked for. It is stored and sent, so its
// keys are append only. It holds no personal data.
type Summary struct {
	Phase Phase `cbor:"1,keyasint"`
	// Code is the released status, for programs. Several phases share one: a changed procedure is "stopped" too.
	Code   dossier.Status `cbor:"2,keyasint"`
	Holder Holder         `cbor:"3,keyasint,omitzero"`
	Turn   Turn           `cbor:"4,keyasint,omitempty"`
	Clock  Clock          `cbor:"5,keyasint,omitempty"`
	// Due is the date that counts now, in Unix seconds. While the applicant is asked for something, it is the last day
	// for the reply. It is 0 until the clock starts, and while a financial duty stops it.
	Due  int64 `cbor:"6,keyasint,omitempty"`
	Next Ref   `cbor:"7,keyasint,omitzero"`
	// Unsigned tells staff that a result waits to be signed by hand. That can be so in any phase: a partial result is
	// signed while the work goes on, and a replacement after the end.
	Unsigned bool `cbor:"8,keyasint,omitempty"`
	// Partial tells that only the status code was known: see [FromDirectory].
	Partial bool `cbor:"9,keyasint,omitempty"`
	Post    Post `cbor:"10,keyasint,omitempty"`
}

// Post is where a result is that was returned by post. It is "" once the applicant has it. The API returns it.
type Post string

// The places of such a result. Append only.
const (
	InThePost Post = "sent"
	CameBack  Post = "came_back"
	Lost      Post = "lost"
	PostVoid  Post = "recalled" // every result was recalled before it was delivered
)

// Holder is who has a dossier. It is zero after the end, and where that is not known.
type Holder struct {
	// Office is the code of the office. It is "" for an outside body, such as the police.
	Office string `cbor:"1,keyasint,omitempty"`
	// Body is the name of whoever got the dossier by letter: an outside body, or an office without a node.
	Body string `cbor:"2,keyasint,omitempty"`
}

// Ref names the dossier that goes on in the place of one that has ended.
type Ref struct {
	System string `cbor:"1,keyasint,omitempty"` // "" for this one
	Code   string `cbor:"2,keyasint,omitempty"`
	// Note says both in Vietnamese, of a dossier in another system. Release 0.5 has recorded nothing else.
	Note string `cbor:"3,keyasint,omitempty"`
}

// Turn is who must act next. The API returns it. Append only.
type Turn string

// The turns.
const (
	Nobody    Turn = ""
	Applicant Turn = "applicant" // completes the dossier, pays a financial duty, or collects the result
	Desk      Turn = "desk"      // accepts it, takes a request in hand, or ends what got no reply
	Officer   Turn = "officer"   // does the step at hand
	Signatory Turn = "signatory" // signs a result by hand
	Other     Turn = "other"     // another office or an outside body answers
)

// Clock tells whether the time limit runs. Append only.
type Clock uint8

// The states of the clock.
const (
	NotStarted     Clock = iota // before the acceptance, and on the way to the office in charge
	Running                     // also once it was overdue when a financial duty began
	PausedForReply              // the applicant is asked for something
	PausedForDuty               // the tax office sets a financial duty, and the applicant meets it
	Over                        // the result is signed, or the dossier has ended without one
)

// At is the summary at a moment. Time changes one thing: once the last day for a reply has passed, the desk must act.
func (s Summary) At(now time.Time) Summary {
	if s.Phase == Supplement && s.passed(now) {
		s.Phase = Unanswered
		s.Turn = Desk
	}
	return s
}

// AwaitsDuty tells whether the tax office has given its notice, and the applicant has yet to pay.
func (s Summary) AwaitsDuty() bool { return s.Phase.InProgress() && s.Turn == Applicant }

// Overdue tells whether the clock runs, and the date that was last promised has passed.
func (s Summary) Overdue(now time.Time) bool { return s.Clock == Running && s.passed(now) }

func (s Summary) passed(now time.Time) bool { return s.Due > 0 && s.Due < now.Unix() }

// DueTime is Due as a time, zero for none.
func (s Summary) DueTime() time.Time {
	if s.Due <= 0 {
		return time.Time{}
	}
	return time.Unix(s.Due, 0)
}

// ForApplicant is the summary as the applicant is told it. An unsigned result is not ready, and calls nobody.
// Nor does one that is on its way.
func (s Summary) ForApplicant() Summary {
	s.Unsigned = false
	neverSigned := s.Phase == Recalled && s.Clock == Running
	if s.Phase == Unsigned || neverSigned {
		s = s.in(Decided)
		s.Code = dossier.StatusDecided
	}
	if s.Phase == OnItsWay {
		s.Code = dossier.StatusDecided
	}
	return s
}

// AtOneDoor is the summary for words that an applicant reads: a dossier is in progress at whichever office it is.
func (s Summary) AtOneDoor() Summary {
	if s.Phase == Waiting {
		s.Phase = Processing
	}
	return s
}

// ForDirectory is the status code that the directory is told. It keeps nothing else of a phase, so what is
// unsigned, recalled or void must not read as ready or returned there.
func (s Summary) ForDirectory() dossier.Status {
	switch s.Phase {
	case Uncertified, Recalled:
		return dossier.StatusDecided
	case Void:
		return dossier.StatusStopped
	default:
		return s.ForApplicant().Code
	}
}

// MayHaveEnded tells whether [Summary.ForDirectory] gives a code for some chain that has ended. A certification that
// was served reads as decided until it is signed.
func MayHaveEnded(told dossier.Status) bool { return told.Ended() || told == dossier.StatusDecided }

// in puts a summary into a phase, with the turn and the clock that go with it.
func (s Summary) in(p Phase) Summary {
	row := p.row()
	s.Phase = p
	s.Turn = row.turn
	s.Clock = row.clock

	if s.Clock == Running && s.Due == 0 {
		s.Clock = NotStarted
	}
	if p.Ended() {
		s.Holder = Holder{}
	}
	return s
}
