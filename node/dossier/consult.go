package dossier

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/action"
)

// MaxAsked bounds how often one chain consults offices and writes to outside bodies. The route's own letters go
// beyond it.
const MaxAsked = 48

// Verdict is what an answer comes to. Append only.
type Verdict uint8

// The verdicts.
const (
	Agrees  Verdict = 1 // of a step: it is done, or approved
	Objects Verdict = 2 // of a decision: it is rejected
	Lacks   Verdict = 3 // it cannot answer before the dossier is completed
)

// Opinion is the answer of a consulted office or of an outside body.
type Opinion struct {
	Verdict Verdict `cbor:"1,keyasint"`
	Text    string  `cbor:"2,keyasint,omitempty"` // required unless it agrees
	Number  string  `cbor:"3,keyasint,omitempty"` // number and date of its letter
}

// Consulted asks another office for its opinion. The child's id is chosen as in [Requested].
type Consulted struct {
	Child    digest.Digest `cbor:"1,keyasint"`
	To       string        `cbor:"2,keyasint"`
	Step     string        `cbor:"3,keyasint"` // at hand
	Question string        `cbor:"4,keyasint"`
	Due      int64         `cbor:"5,keyasint"`           // Unix seconds
	Silence  string        `cbor:"6,keyasint,omitempty"` // the legal basis by which no answer is consent
}

// Opined ends the chain of a consulted office.
type Opined struct {
	Opinion Opinion      `cbor:"1,keyasint"`
	Files   []Attachment `cbor:"2,keyasint,omitempty"`
}

// Lapsed closes a consultation, a referral or a request that has no answer.
type Lapsed struct {
	Of      digest.Digest `cbor:"1,keyasint"`           // ID of the child or of the referral
	Consent bool          `cbor:"2,keyasint,omitempty"` // the silence counts as consent
	Reason  string        `cbor:"3,keyasint"`           // its legal basis, or why the office goes on without
	To      string        `cbor:"4,keyasint,omitempty"` // the office,
	Body    string        `cbor:"5,keyasint,omitempty"` // or the outside body
	// TakenBack and Clock are those of [TakeBack]. Their keys make an older node wait for its upgrade.
	TakenBack bool    `cbor:"6,keyasint,omitempty"`
	Clock     Arrived `cbor:"7,keyasint,omitzero"`
}

// Validate checks form and bounds.
func (o Opinion) Validate() error {
	switch {
	case o.Verdict > Lacks:
		return newer("verdict", o.Verdict)
	case o.Verdict == 0:
		return errors.New("no verdict")
	}
	return errors.Join(validText("opinion", o.Text, o.Verdict != Agrees), validNames(o.Number))
}

func (o Opinion) validIfGiven() error {
	if o == (Opinion{}) {
		return nil
	}
	return o.Validate()
}

// Validate checks form and bounds.
func (b Consulted) Validate() error {
	return errors.Join(Requested{To: b.To, First: b.Step, Last: b.Step, Due: b.Due}.Validate(),
		validText("question", b.Question, true), validNames(b.Silence))
}

// Validate checks form and bounds.
func (b Opined) Validate() error { return errors.Join(b.Opinion.Validate(), validFiles(b.Files)) }

// Validate checks form and bounds.
func (b Lapsed) Validate() error {
	err := errors.Join(validText("reason", b.Reason, true), validNames(b.To, b.Body))
	switch {
	case b.Clock == Arrived{}:
		return err
	case !b.TakenBack:
		return errors.New("only a request that is taken back starts the clock")
	}
	return errors.Join(err, b.Clock.Validate())
}

func (b Consulted) facts() Facts     { return Facts{To: b.To, Note: b.Question, Until: b.Due} }
func (b Opined) facts() Facts        { return Facts{Note: b.Opinion.Text, Verdict: b.Opinion.Verdict} }
func (b Opined) files() []Attachment { return b.Files }

func (b Lapsed) facts() Facts {
	f := Facts{To: b.To, Body: b.Body, Note: b.Reason, Due: b.Clock.Due}
	if b.Consent {
		f.Verdict = Agrees
	}
	return f
}

// Question is what an office or an outside body is asked.
type Question struct {
	To   string // the code of the office, or the name of the body
	Text string
	Due  int64 // Unix seconds
	// Lawful is the end of the time that the law gives for an answer. Silence is no consent where Due is before it.
	Lawful int64
}

// refused is the rule that refuses a question, nil for none.
func (q Question) refused(a Act) *Rule {
	switch {
	case strings.TrimSpace(q.To) == "" || q.To == a.Office:
		return rule(RuleWhom)
	case strings.TrimSpace(q.Text) == "":
		return rule(RuleQuestion)
	}
	return unless(q.Due > a.At/1000, RuleDate)
}

func (q Question) silence(pl Plan) string {
	if q.Due < q.Lawful {
		return ""
	}
	return pl.Course.Consult.Silence
}

// Consult asks another office for its opinion. The clock runs on.
func Consult(s State, pl Plan, a Act, q Question) (Event, error) {
	if r := cmp.Or(permit(action.Consulted, s, pl, a), q.refused(a)); r != nil {
		return Event{}, r
	}
	if slices.ContainsFunc(Pending(s), func(c Child) bool { return c.To == q.To && c.Consults() }) {
		return Event{}, rule(RuleTwice)
	}
	step := s.Last
	if i, left := pl.Next(s); left {
		step = pl.Procedure.Route[i].ID
	}
	return a.event(s, action.Consulted, Consulted{
		Child: ChildID(s.Chain, len(s.Children)), To: q.To, Step: step, Question: strings.TrimSpace(q.Text),
		Due: q.Due, Silence: q.silence(pl),
	})
}

// Opine answers a consultation.
func Opine(s State, pl Plan, a Act, in Opined) (Event, error) {
	if r := permit(action.Opined, s, pl, a); r != nil {
		return Event{}, r
	}
	if in.Opinion.unexplained() {
		return Event{}, rule(RuleReason)
	}
	return a.event(s, action.Opined, in)
}

func (o Opinion) unexplained() bool { return o.Verdict != Agrees && strings.TrimSpace(o.Text) == "" }

// ConsentAfter is the moment after which an office's silence is consent, false if there is none. Received is when it
// had the question, by its receipt; 0 if it has not. The days on the way are added to its time. Both are Unix seconds.
func (c Child) ConsentAfter(received int64) (int64, bool) {
	return c.Due + max(0, dayStart(received)-dayStart(c.At/1000)), c.Silence != "" && received > 0
}

func dayStart(at int64) int64 { return directory.DateOf(time.Unix(at, 0)).Time().Unix() }

// Lapse stops waiting for an answer. Where the law makes silence consent and the time is over, it records that, and
// the node may do it by itself. Otherwise it takes a reason, and counts as no opinion. A step that an outside body
// was asked for is then to be asked for again. Received is as in [Child.ConsentAfter].
func Lapse(s State, pl Plan, a Act, of digest.Digest, received int64, reason string) (Event, error) {
	if r := permit(action.Lapsed, s, pl, a); r != nil {
		return Event{}, r
	}
	if !slices.Contains(Lapsable(s), of) {
		return Event{}, rule(RuleNoRequest)
	}
	b := Lapsed{Of: of}
	if i := childIndex(s, of); i >= 0 {
		c := s.Children[i]
		after, counts := c.ConsentAfter(received)
		b.To, b.Reason, b.Consent = c.To, c.Silence, counts && a.At/1000 > after
	} else {
		r := s.Referrals[referralIndex(s, of)]
		b.Body, b.Reason, b.Consent = r.Body, r.Silence, r.Silence != "" && a.At/1000 > r.Due
	}
	if !b.Consent {
		b.Reason = strings.TrimSpace(reason)
	}
	if b.Reason == "" {
		return Event{}, rule(RuleReason)
	}
	return a.event(s, action.Lapsed, b)
}

// openQuestions are the ids of the offices and outside bodies whose opinion is expected.
func openQuestions(s State) (out []digest.Digest) {
	for _, c := range Pending(s) {
		if c.Consults() {
			out = append(out, c.ID)
		}
	}
	for _, r := range s.Referrals {
		if r.Open() && r.Step == "" && !r.Duty {
			out = append(out, r.ID)
		}
	}
	return out
}

// ReadyAt is since when only the return was left of a dossier, in Unix milliseconds. The result waits for every
// opinion and supplement, and a route may have nothing but the return.
func ReadyAt(s State) int64 {
	at := max(s.DoneAt, s.AcceptedAt())
	for _, supplied := range s.Supplements {
		if !supplied.Unasked {
			at = max(at, supplied.At)
		}
	}
	for _, c := range s.Children {
		if c.Consults() {
			at = max(at, c.NotedAt)
		}
	}
	for _, r := range s.Referrals {
		if r.Step == "" && !r.Duty {
			at = max(at, r.ClosedAt)
		}
	}
	return at
}

// Lapsable are the ids of what a chain may stop waiting for.
func Lapsable(s State) []digest.Digest {
	out := openQuestions(s)
	for _, r := range s.Referrals {
		if r.Open() && r.Step != "" && !r.Duty {
			out = append(out, r.ID)
		}
	}
	return out
}

func foldConsulted(s State, e Signed, b Consulted) (State, error) {
	return addChild(s, e, Child{
		ID: b.Child, To: b.To, First: b.Step, Last: b.Step, Due: b.Due, Question: b.Question, Silence: b.Silence,
	})
}

func foldOpined(s State, _ Signed, b Opined) (State, error) {
	if s.Question == "" {
		return s, chainError("only an office that was consulted gives an opinion")
	}
	s.Status, s.Opinion = StatusReported, b.Opinion
	return s, allAnswered(s)
}

func foldLapsed(s State, e Signed, b Lapsed) (State, error) {
	if b.TakenBack {
		return foldTakenBack(s, e, b)
	}
	if !slices.Contains(Lapsable(s), b.Of) {
		return s, chainError("no such answer is expected")
	}
	at, lawful := e.Event.At, false
	if i := childIndex(s, b.Of); i >= 0 {
		c := s.editChild(i)
		c.Noted, c.NotedAt, c.Lapsed, c.Consents = true, at, true, b.Consent
		lawful = c.Silence != "" && at/1000 > c.Due
	} else {
		s.Referrals = slices.Clone(s.Referrals)
		r := &s.Referrals[referralIndex(s, b.Of)]
		r.ClosedAt, r.Lapsed, r.Consents = at, true, b.Consent
		lawful = r.Silence != "" && at/1000 > r.Due
	}
	if b.Consent && !lawful {
		return s, chainError("silence is consent only by law, and after its time")
	}
	return s, nil
}
