package dossier

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/crypto/record"
	"motcua/crypto/wire"
	"motcua/directory"
	"motcua/node/act"
)

// Act is who does something, when and where. Roles are those the actor has of his own, in the office, on that day, for
// the work at hand; Acting are those that others have delegated to him.
type Act struct {
	At      int64 // Unix milliseconds; see After
	Account directory.AccountID
	Name    string
	Roles   []directory.Role
	Acting  []Acting
	Office  string
	Edition uint64
	// DeskAside says that the role of the desk is for all its acts but finishing a check, and taking one back.
	DeskAside bool
	// Booked says that the same commit enters the dossier's certification in its book, under an official who may sign.
	Booked bool
	// Working tells the working days of the published calendar; nil: Monday to Friday.
	Working func(directory.Date) bool
}

// Acting is a role by delegation, and on whose behalf.
type Acting struct {
	Role directory.Role
	For  Principal
}

// SystemRole is the role of what the node does by itself.
const SystemRole = "system"

// Acceptance is what the office adds to a submission it accepts.
type Acceptance struct {
	Code     string
	Due      int64 // Unix seconds
	Calendar uint32
}

// Accept makes a dossier of a verified submission. Its root chain begins with that, and s is the zero State; but where
// it was handed over it has one. The error is a *Rule if the act is forbidden, as with every function here.
func Accept(s State, sub record.Record, pl Plan, a Act, in Acceptance) (Event, error) {
	v, err := toBeDecided(s, sub, a)
	if err != nil {
		return Event{}, err
	}
	if pl.Procedure.Code != v.Procedure || pl.Procedure.Version != v.ProcVersion {
		return Event{}, rule(RuleProcedure)
	}
	if c, err := ParseCode(in.Code); err != nil || string(c.Office) != a.Office {
		return Event{}, rule(RuleCodeForm)
	}
	body := Accepted{Code: in.Code, Submission: sub, Due: in.Due, Calendar: in.Calendar, Case: pl.Case}
	if c := v.Changed; c != nil { // its clock runs already
		body.Due = min(in.Due, cmp.Or(c.Missed, in.Due))
	} else if v.ForAnother() != "" && pl.Places[0] != a.Office && pl.ByLetter(0) == "" && !pl.OwnCounter {
		body.Due, body.OnArrival = 0, true
	}
	return begin(s, sub.ID(), a, act.Accepted, body)
}

// Refuse ends the root chain of a verified submission that is not accepted. It has one as with Accept.
func Refuse(s State, sub record.Record, a Act, reason string) (Event, error) {
	if _, err := toBeDecided(s, sub, a); err != nil {
		return Event{}, err
	}
	if reason = strings.TrimSpace(reason); reason == "" {
		return Event{}, rule(RuleReason)
	}
	return begin(s, sub.ID(), a, act.Refused, Refused{Submission: sub, Reason: reason})
}

// toBeDecided reads a submission that is for the office of an act, or has the chain that this one took over.
func toBeDecided(s State, sub record.Record, a Act) (Submission, error) {
	v, err := ReadSubmission(sub)
	if err != nil {
		return v, err
	}
	if s.Length == 0 && v.Office != a.Office || s.Length > 0 && s.Chain != sub.ID() {
		return v, rule(RuleAddressee)
	}
	return v, nil
}

// begin makes the first event of a chain, or that by which a submission which was handed over is decided.
func begin(s State, chain digest.Digest, a Act, k act.Kind, body interface{ Validate() error }) (Event, error) {
	if r := permit(k, s, Plan{}, a); r != nil {
		return Event{}, r
	}
	s.Chain = chain
	return a.event(s, k, body)
}

// plainBody is the body of an act for which a person gives one text and no more.
type plainBody interface {
	// fromText makes the body of an act that is permitted, or returns the rule that refuses the text.
	fromText(s State, pl Plan, text string) (eventBody, *Rule)
}

// IsPlain tells whether [Record] does the acts of a kind.
func IsPlain(k act.Kind) bool {
	_, ok := bodies[k].zero.(plainBody)
	return ok
}

// Record does an act for which a person gives one text and no more, such as ending a check step.
func Record(k act.Kind, s State, pl Plan, a Act, text string) (Event, error) {
	plain, ok := bodies[k].zero.(plainBody)
	if !ok {
		return Event{}, fmt.Errorf("an event of kind %d cannot be made from a text alone", k)
	}
	if r := permit(k, s, pl, a); r != nil {
		return Event{}, r
	}
	body, r := plain.fromText(s, pl, strings.TrimSpace(text))
	if r != nil {
		return Event{}, r
	}
	return a.event(s, k, body)
}

func (b StepDone) fromText(s State, pl Plan, note string) (eventBody, *Rule) {
	i, _ := pl.Next(s)
	if note == "" && len(RemarksOn(s, pl.Procedure.Route[i].ID)) > 0 {
		return nil, rule(RuleRemarks)
	}
	return StepDone{Step: pl.Procedure.Route[i].ID, Note: note}, nil
}

func (b Reported) fromText(_ State, _ Plan, note string) (eventBody, *Rule) {
	return Reported{Note: note}, nil
}

// Forward asks the office of the step at hand for it and the steps after it that are done there too. Due is when its
// answer is expected, Unix seconds.
func Forward(s State, pl Plan, a Act, note string, due int64) (Event, error) {
	if r := permit(act.Requested, s, pl, a); r != nil {
		return Event{}, r
	}
	b := pl.request(s)
	b.Note, b.Due = strings.TrimSpace(note), due
	return a.event(s, act.Requested, b)
}

// Receive begins the child chain that a chain asks this office for.
func Receive(asker State, child digest.Digest, a Act) (Event, error) {
	body, r := receiving(asker, child, a)
	if r != nil {
		return Event{}, r
	}
	return begin(State{}, child, a, act.Received, body)
}

// Decision is an outcome with its reason and results.
type Decision struct {
	Outcome Outcome
	Reason  string
	Results []Attachment
}

// Decide ends the decide step at hand. A rejection needs a reason; the approval that concludes the route needs a
// result. The file of an entry in a ministry's register is one.
func Decide(s State, pl Plan, a Act, in Decision) (Event, error) {
	if r := permit(act.Decided, s, pl, a); r != nil {
		return Event{}, r
	}
	i, _ := pl.Next(s)
	in.Reason = strings.TrimSpace(in.Reason)
	if in.Outcome == Approved {
		in.Results = withEntry(s, pl.Procedure.Route[i].ID, in.Results)
	}
	switch {
	case in.Outcome == Rejected && in.Reason == "":
		return Event{}, rule(RuleReason)
	case in.Outcome == Approved && len(in.Results) == 0 && (pl.finalDecision(i) || pl.How(i).Result.VI != ""):
		return Event{}, rule(RuleResult)
	}
	return a.event(s, act.Decided, Decided{
		Step: pl.Procedure.Route[i].ID, Outcome: in.Outcome, Reason: in.Reason, Results: in.Results,
	})
}

// Note takes note of a child that has been verified and has reported. The plan is that of the asker: the child must
// have done all it was asked for, as the route has it, for what it says is a decision of the dossier from here on.
func Note(asker, child State, pl Plan, a Act) (Event, error) {
	if r := permit(act.Noted, asker, Plan{}, a); r != nil {
		return Event{}, r
	}
	i := childIndex(asker, child.Chain)
	if i < 0 || asker.Children[i].Noted {
		return Event{}, rule(RuleNoRequest)
	}
	c := asker.Children[i]
	if r := cmp.Or(answers(asker, c, child), unless(child.Status == StatusReported, RuleUnanswered)); r != nil {
		return Event{}, r
	}
	if r := pl.completes(asker, child); r != nil {
		return Event{}, r
	}
	in := Noted{Child: c.ID, Head: child.End, Outcome: child.Outcome, Wants: child.Wished, Opinion: child.Opinion}
	in.CalledOff, in.Apart = child.Cause, c.Parallel && in.Outcome == Rejected && pl.standsApart(asker, c.Last)
	if len(in.Wants) > 0 || in.CalledOff != 0 {
		in.Done = pl.reached(child)
	}
	return a.event(asker, act.Noted, in)
}

// answers checks that a child chain was begun for a request.
func answers(asker State, c Child, child State) *Rule {
	switch {
	case child.Chain != c.ID || child.Root != RootOf(asker) || child.Request != c.Request:
		return rule(RuleNoRequest)
	case child.Origin != c.To || child.First != c.First || child.Last != c.Last,
		child.Nests != c.Nests || child.Question != c.Question || !slices.Equal(child.Granted, c.Granted):
		return rule(RuleAddressee)
	case child.Procedure != asker.Procedure || child.ProcVersion != asker.ProcVersion:
		return rule(RuleProcedure)
	}
	return nil
}

// Return hands the result to the applicant. Where the fee is not settled the note says why.
func Return(s State, pl Plan, a Act, method, note string) (Event, error) {
	if r := permit(act.Returned, s, pl, a); r != nil {
		return Event{}, r
	}
	note = strings.TrimSpace(note)
	if !pl.Bill(s).Settled() && note == "" {
		return Event{}, rule(RuleOwed)
	}
	return a.event(s, act.Returned, Returned{Method: method, Note: note})
}

// event makes the event that follows a state.
func (a Act) event(s State, k act.Kind, body interface{ Validate() error }) (Event, error) {
	if body.Validate() != nil {
		return Event{}, rule(RuleText)
	}
	b, err := wire.Marshal(body)
	if err != nil {
		return Event{}, fmt.Errorf("make event: %w", err)
	}
	role, behalf, _ := a.role(act.Of(k), s)
	actor := Actor{Account: a.Account, Name: a.Name, Role: role, For: behalf}
	if role == SystemRole {
		actor = Actor{Role: role}
	}
	e := Event{
		Chain: s.Chain, Seq: s.Length, Prev: s.Head, Office: a.Office, At: a.After(s),
		Actor: actor, Edition: a.Edition, Kind: k, Body: b,
	}
	e.Version, e.Back = e.format(), s.Length > 0 && e.At < s.Dated()
	if s.Keeper != "" {
		e.KeptFor = s.Office
		e.KeptDetails = amendsDetails(k)
	}
	return e, nil
}

// clocksApart is how far the clocks of two offices may differ while both are believed, in milliseconds.
const clocksApart = 10 * 60 * 1000

// After is the date of the act's event behind a state. It lies after the last event, unless that one is dated so far
// ahead that its clock was wrong: then the act keeps its own time.
func (a Act) After(s State) int64 {
	if last := s.Dated(); last-a.At <= clocksApart {
		return max(a.At, last+1)
	}
	return a.At
}
