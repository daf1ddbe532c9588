package dossier

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/dossier/action"
)

// Police, insurance, tax and other bodies outside the federation write no chain. The office that has the dossier
// records its letter to them, and their answer.

// Letter records a letter to an outside body. It is the body of action.Referred and action.DutyAsked.
type Letter struct {
	Body     string `cbor:"1,keyasint"`           // its name
	Step     string `cbor:"2,keyasint,omitempty"` // that it does; "" where the route has none for it
	Question string `cbor:"3,keyasint"`
	Due      int64  `cbor:"4,keyasint"`           // Unix seconds
	Silence  string `cbor:"5,keyasint,omitempty"` // the legal basis by which no answer is consent
}

// Answered records what an outside body has answered, as an officer has typed or scanned it.
type Answered struct {
	Referral digest.Digest `cbor:"1,keyasint"` // ID of the event of the letter
	Body     string        `cbor:"2,keyasint"`
	Opinion  Opinion       `cbor:"3,keyasint"`
	Files    []Attachment  `cbor:"4,keyasint,omitempty"` // of an approval, they are a result
	Step     string        `cbor:"5,keyasint,omitempty"` // that is done by it
	Outcome  Outcome       `cbor:"6,keyasint,omitempty"` // where that step is a decision
	Apart    bool          `cbor:"7,keyasint,omitempty"` // as in Noted
	Amount   uint64        `cbor:"8,keyasint,omitempty"` // đồng, of a notice of a financial duty
}

// Referral is what a chain knows of a letter to an outside body. Its moments are Unix milliseconds, 0 before.
type Referral struct {
	Letter
	ID         digest.Digest // of its event
	Duty       bool          // it is open, and the clock stands, until the applicant has met what the body sets
	At         int64
	AnsweredAt int64
	ClosedAt   int64
	Answer     Answered
	Lapsed     bool // it was closed without an answer, which may have come later
	Consents   bool // by its silence
	Void       bool // the dossier was reopened, and its step is done again
}

// Open tells whether the chain waits for it.
func (r Referral) Open() bool { return r.ClosedAt == 0 }

// Answerable tells whether an answer can be recorded. An opinion may come late, and a notice of a duty be replaced.
func (r Referral) Answerable() bool { return r.Open() || r.Step == "" && !r.Duty && r.AnsweredAt == 0 }

func (r Referral) mark() mark {
	switch {
	case r.Open():
		return away
	case r.Lapsed, !r.Duty && r.Answer.Step == "":
		return undone
	}
	return answered
}

func referralIndex(s State, id digest.Digest) int {
	return slices.IndexFunc(s.Referrals, func(r Referral) bool { return r.ID == id })
}

// Validate checks form and bounds.
func (b Letter) Validate() error {
	if b.Body == "" || b.Due <= 0 {
		return errors.New("a letter to nobody, or without a date")
	}
	return errors.Join(validNames(b.Body, b.Step, b.Silence), validText("question", b.Question, true))
}

// Validate checks form and bounds.
func (b Answered) Validate() error {
	if b.Outcome > Rejected {
		return newer("outcome", b.Outcome)
	}
	return errors.Join(b.Opinion.Validate(), validFiles(b.Files), validNames(b.Body, b.Step))
}

func (b Letter) facts() Facts          { return Facts{Body: b.Body, Note: b.Question, Until: b.Due} }
func (b Answered) files() []Attachment { return b.Files }

func (b Answered) facts() Facts {
	return Facts{Body: b.Body, Step: b.Step, Note: b.Opinion.Text, Verdict: b.Opinion.Verdict, Outcome: b.Outcome}
}

// OutsideAct is the act that the step at hand calls for if an outside body or an office without a node does it:
// action.Referred or action.DutyAsked. It is 0 for any other step, and once the letter is out.
func (p Plan) OutsideAct(s State) action.Kind {
	switch i, left := p.Next(s); {
	case !left || p.Away(s, i):
		return 0
	case p.ByLetter(i) == "" && (p.How(i).Outside == "" || p.Places[i] != s.Office):
		return 0
	case p.How(i).Duty:
		return action.DutyAsked
	}
	return action.Referred
}

// Refer records a letter to an outside body. K is action.Referred, or action.DutyAsked, which stops the clock. The
// letter is for the step at hand if that calls for it.
func Refer(k action.Kind, s State, pl Plan, a Act, q Question) (Event, error) {
	if r := cmp.Or(permit(k, s, pl, a), q.refused(a)); r != nil {
		return Event{}, r
	}
	b := Letter{Body: strings.TrimSpace(q.To), Question: strings.TrimSpace(q.Text), Due: q.Due}
	if pl.OutsideAct(s) == k {
		b.Step = pl.stepOfLetter(s, b.Body)
	}
	if b.Step == "" && k == action.Referred {
		b.Silence = q.silence(pl)
	}
	return a.event(s, k, b)
}

// Answer records the answer of an outside body. Of in it reads Referral, Opinion, Files and Amount.
func Answer(s State, pl Plan, a Act, in Answered) (Event, error) {
	if r := permit(action.Answered, s, pl, a); r != nil {
		return Event{}, r
	}
	n := referralIndex(s, in.Referral)
	switch {
	case n < 0 || !s.Referrals[n].Answerable():
		return Event{}, rule(RuleNoRequest)
	case in.Opinion.unexplained():
		return Event{}, rule(RuleReason)
	case strings.TrimSpace(in.Opinion.Text+in.Opinion.Number) == "" && len(in.Files) == 0:
		return Event{}, rule(RuleSource)
	}
	r := s.Referrals[n]
	b := Answered{Referral: r.ID, Body: r.Body, Opinion: in.Opinion, Files: in.Files}
	switch i := pl.index(r.Step); {
	case r.Duty:
		b.Amount = in.Amount
	case i < 0, in.Opinion.Verdict == Lacks:
	case !pl.decidedBy(s, r):
		b.Step = r.Step
	case in.Opinion.Verdict == Agrees:
		if pl.NeedsScan(r) && len(in.Files) == 0 {
			return Event{}, rule(RuleResult)
		}
		b.Step, b.Outcome = r.Step, Approved
	default:
		b.Step, b.Outcome, b.Apart = r.Step, Rejected, pl.standsApart(s, r.Step)
	}
	return a.event(s, action.Answered, b)
}

func foldReferred(s State, e Signed, b Letter) (State, error) {
	r := Referral{Letter: b, ID: e.ID(), At: e.Event.At, Duty: e.Event.Kind == action.DutyAsked}
	if r.Duty && owesDuty(s) {
		return s, chainError("one financial duty at a time")
	}
	s.Referrals, s.Status = append(slices.Clip(s.Referrals), r), StatusProcessing
	return followDispatch(s, r), s.free()
}

func foldAnswered(s State, e Signed, b Answered) (State, error) {
	i := referralIndex(s, b.Referral)
	if i < 0 || !s.Referrals[i].Answerable() || b.Step != "" && b.Step != s.Referrals[i].Step {
		return s, chainError("no such letter waits for its answer")
	}
	s.Referrals = slices.Clone(s.Referrals)
	r, at := &s.Referrals[i], e.Event.At
	r.Answer, r.AnsweredAt = b, at
	if r.Open() && !r.Duty {
		r.ClosedAt = at
	}
	if b.Step == "" {
		return followDispatch(s, *r), nil
	}
	s.DoneAt = at
	switch {
	case b.Apart:
		return s, nil
	case b.Outcome == Approved:
		s = s.issued(e, b.Step, b.Files)
	case b.Outcome == Rejected:
		s.Reason = b.Opinion.Text
	}
	return withOutcome(s, b.Outcome, at), nil
}

// Enclosures are the files that an event brings as an answer or a proof. They are papers of the dossier, not results.
func Enclosures(e Signed) []Attachment {
	k := e.Event.Kind
	if k == action.Opined || k == action.DutySettled || k == action.Answered && FactsOf(e.Event).Outcome != Approved {
		return AttachmentsOf(e)
	}
	return nil
}
