package dossier

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier/action"
	"motcua/node/dossier/localterms"
)

// Act is who does something, when and where. The functions of this package decide on it without touching a store: each
// returns the event of the act, or a *Rule that says why the law forbids it.
type Act struct {
	At      int64 // Unix milliseconds; see After
	Account directory.AccountID
	Name    string
	Roles   []directory.Role // the actor's own, at that office, on that day, for the work at hand
	Acting  []Acting         // the roles that others have delegated to the actor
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

// Accept makes a dossier of a verified submission. The state is zero, unless the submission has a chain already, as
// after a hand-over.
func Accept(state State, submission signed.Record, plan Plan, by Act, in Acceptance) (Event, error) {
	filed, err := toBeDecided(state, submission, by)
	if err != nil {
		return Event{}, err
	}
	version, lacksTerms := plan.Procedure.Version, filed.ProcVersion == localterms.Unentered
	fits := version != localterms.Unentered && (lacksTerms || version == filed.ProcVersion)
	if plan.Procedure.Code != filed.Procedure || !fits {
		return Event{}, rule(RuleProcedure)
	}
	if code, err := ParseCode(in.Code); err != nil || string(code.Office) != by.Office {
		return Event{}, rule(RuleCodeForm)
	}

	body := Accepted{Code: in.Code, Submission: submission, Due: in.Due, Calendar: in.Calendar, Case: plan.Case}
	if lacksTerms {
		body.ProcVersion = version
		body.Local = plan.Local
	}
	if earlier := filed.Changed; earlier != nil { // its clock has run under another procedure
		body.Due = min(in.Due, cmp.Or(earlier.Missed, in.Due))
	} else if startsOnArrival(filed, plan, by.Office) {
		body.Due = 0
		body.OnArrival = true
	}
	return begin(state, submission.ID(), by, action.Accepted, body)
}

// startsOnArrival tells whether a counter receives a dossier for another office, whose clock starts when it has it.
func startsOnArrival(filed Submission, plan Plan, counter string) bool {
	return filed.ForAnother() != "" && plan.Places[0] != counter && plan.ByLetter(0) == "" && !plan.OwnCounter
}

// Refuse ends the root chain of a verified submission that is not accepted. The state is as for [Accept].
func Refuse(state State, submission signed.Record, by Act, reason string) (Event, error) {
	if _, err := toBeDecided(state, submission, by); err != nil {
		return Event{}, err
	}
	if reason = strings.TrimSpace(reason); reason == "" {
		return Event{}, rule(RuleReason)
	}
	return begin(state, submission.ID(), by, action.Refused, Refused{Submission: submission, Reason: reason})
}

// toBeDecided reads a submission that is for the office of an act, or has the chain that this one took over.
func toBeDecided(state State, submission signed.Record, by Act) (Submission, error) {
	filed, err := ReadSubmission(submission)
	if err != nil {
		return filed, err
	}

	if state.Length == 0 && filed.Office != by.Office || state.Length > 0 && state.Chain != submission.ID() {
		return filed, rule(RuleAddressee)
	}
	return filed, nil
}

// validated is the body of an event, which checks its own fields.
type validated interface{ Validate() error }

// begin makes the first event of a chain, or that by which a submission which was handed over is decided.
func begin(state State, chain digest.Digest, by Act, kind action.Kind, body validated) (Event, error) {
	state.Chain = chain
	return by.permitted(state, kind, body)
}

// permitted makes the event of an action that needs no plan, or returns the rule that forbids the action.
func (by Act) permitted(state State, kind action.Kind, body validated) (Event, error) {
	if why := permit(kind, state, Plan{}, by); why != nil {
		return Event{}, why
	}
	return by.event(state, kind, body)
}

// plainBody is the body of an act for which a person gives one text and no more.
type plainBody interface {
	// fromText makes the body of an act that is permitted, or returns the rule that refuses the text.
	fromText(state State, plan Plan, text string) (eventBody, *Rule)
}

// IsPlain tells whether [Record] does the acts of a kind.
func IsPlain(kind action.Kind) bool {
	_, ok := bodies[kind].zero.(plainBody)
	return ok
}

// Record does an act for which a person gives one text and no more, such as ending a check step.
func Record(kind action.Kind, state State, plan Plan, by Act, text string) (Event, error) {
	plain, ok := bodies[kind].zero.(plainBody)
	if !ok {
		return Event{}, fmt.Errorf("an event of kind %d cannot be made from a text alone", kind)
	}
	if why := permit(kind, state, plan, by); why != nil {
		return Event{}, why
	}

	body, why := plain.fromText(state, plan, strings.TrimSpace(text))
	if why != nil {
		return Event{}, why
	}
	return by.event(state, kind, body)
}

func (StepDone) fromText(state State, plan Plan, note string) (eventBody, *Rule) {
	next, _ := plan.Next(state)
	step := plan.Procedure.Route[next].ID
	if note == "" && len(RemarksOn(state, step)) > 0 {
		return nil, rule(RuleRemarks)
	}
	return StepDone{Step: step, Note: note}, nil
}

func (Reported) fromText(_ State, _ Plan, note string) (eventBody, *Rule) {
	return Reported{Note: note}, nil
}

// Forward asks the office of the step at hand for it and the steps after it that are done there too. Due is when its
// answer is expected, Unix seconds.
func Forward(state State, plan Plan, by Act, note string, due int64) (Event, error) {
	if why := permit(action.Requested, state, plan, by); why != nil {
		return Event{}, why
	}

	request := plan.request(state)
	request.Note = strings.TrimSpace(note)
	request.Due = due
	return by.event(state, action.Requested, request)
}

// Receive begins the child chain that a chain asks this office for.
func Receive(asker State, child digest.Digest, by Act) (Event, error) {
	body, why := receiving(asker, child, by)
	if why != nil {
		return Event{}, why
	}
	return begin(State{}, child, by, action.Received, body)
}

// Decision is an outcome with its reason and results.
type Decision struct {
	Outcome Outcome
	Reason  string
	Results []Attachment
}

// Decide ends the decide step at hand. A rejection needs a reason; the approval that concludes the route needs a
// result. The file of an entry in a ministry's register is one.
func Decide(state State, plan Plan, by Act, in Decision) (Event, error) {
	if why := permit(action.Decided, state, plan, by); why != nil {
		return Event{}, why
	}

	next, _ := plan.Next(state)
	step := plan.Procedure.Route[next].ID
	in.Reason = strings.TrimSpace(in.Reason)
	if in.Outcome == Approved {
		in.Results = withEntry(state, step, in.Results)
	}

	needsResult := plan.finalDecision(next) || plan.How(next).Result.VI != ""
	switch {
	case in.Outcome == Rejected && in.Reason == "":
		return Event{}, rule(RuleReason)
	case in.Outcome == Approved && len(in.Results) == 0 && needsResult:
		return Event{}, rule(RuleResult)
	}

	body := Decided{Step: step, Outcome: in.Outcome, Reason: in.Reason, Results: in.Results}
	return by.event(state, action.Decided, body)
}

// Note takes note of a child that has been verified and has reported. The plan is that of the asker. The child must
// have done all that it was asked for, because what it says is a decision of the dossier from here on.
func Note(asker, child State, plan Plan, by Act) (Event, error) {
	if why := permit(action.Noted, asker, Plan{}, by); why != nil {
		return Event{}, why
	}

	at := childIndex(asker, child.Chain)
	if at < 0 || asker.Children[at].Noted {
		return Event{}, rule(RuleNoRequest)
	}
	asked := asker.Children[at]
	if why := answers(asker, asked, child); why != nil {
		return Event{}, why
	}
	if child.Status != StatusReported {
		return Event{}, rule(RuleUnanswered)
	}
	if why := plan.completes(asker, child); why != nil {
		return Event{}, why
	}

	body := Noted{
		Child:     asked.ID,
		Head:      child.End,
		Outcome:   child.Outcome,
		Wants:     child.Wished,
		Opinion:   child.Opinion,
		CalledOff: child.Cause,
		Apart:     asked.Parallel && child.Outcome == Rejected && plan.standsApart(asker, asked.Last),
	}
	if child.MemoReturned {
		body.Again, body.Done = plan.afterMemoReturned(asker, asked)
	} else if body.unfinished() {
		body.Done = plan.reached(child)
	}
	return by.event(asker, action.Noted, body)
}

// answers checks that a child chain was begun for a request.
func answers(asker State, asked Child, child State) *Rule {
	switch {
	case child.Chain != asked.ID || child.Root != RootOf(asker) || child.Request != asked.Request:
		return rule(RuleNoRequest)
	case child.Origin != asked.To || child.First != asked.First || child.Last != asked.Last,
		child.Nests != asked.Nests || child.Question != asked.Question || !slices.Equal(child.Granted, asked.Granted):
		return rule(RuleAddressee)
	case child.Procedure != asker.Procedure || child.ProcVersion != asker.ProcVersion:
		return rule(RuleProcedure)
	}
	return nil
}

// Return hands the result to the applicant. Where the fee is not settled the note says why, unless
// all that is handed over is a rejection.
func Return(state State, plan Plan, by Act, method, note string) (Event, error) {
	if why := permit(action.Returned, state, plan, by); why != nil {
		return Event{}, why
	}

	note = strings.TrimSpace(note)
	grants := state.Outcome != Rejected ||
		slices.ContainsFunc(plan.Parts(state), func(p Part) bool { return p.Waits() && p.Step != state.Done })
	if grants && !plan.Bill(state).Settled() && note == "" {
		return Event{}, rule(RuleOwed)
	}
	return by.event(state, action.Returned, Returned{Method: method, Note: note})
}

// event makes the event that follows a state.
func (by Act) event(state State, kind action.Kind, body validated) (Event, error) {
	if body.Validate() != nil {
		return Event{}, rule(RuleText)
	}
	encoded, err := cbor.Marshal(body)
	if err != nil {
		return Event{}, fmt.Errorf("make event: %w", err)
	}

	role, behalf, _ := by.role(action.Of(kind), state)
	actor := Actor{Account: by.Account, Name: by.Name, Role: role, For: behalf}
	if role == SystemRole {
		actor = Actor{Role: role}
	}

	event := Event{
		Chain: state.Chain, Seq: state.Length, Prev: state.Head, Office: by.Office, At: by.After(state),
		Actor: actor, Edition: by.Edition, Kind: kind, Body: encoded,
	}
	event.Version = event.format()
	event.Back = state.Length > 0 && event.At < state.Dated()
	if kind == action.Decided || kind == action.Corrected || kind == action.Answered {
		event.AfterLoss = state.AfterLoss
	}
	if state.Keeper != "" {
		event.KeptFor = state.Office
		event.KeptDetails = amendsDetails(kind)
	}
	return event, nil
}

// clocksApart is how far the clocks of two offices may differ while both are believed, in milliseconds.
const clocksApart = 10 * 60 * 1000

// After is the date of the act's event behind a state. It lies after the last event, unless that one is dated so far
// ahead that its clock was wrong: then the act keeps its own time.
func (by Act) After(state State) int64 {
	if last := state.Dated(); last-by.At <= clocksApart {
		return max(by.At, last+1)
	}
	return by.At
}
