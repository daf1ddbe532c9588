package dossier

import (
	"motcua/crypto/digest"
	"motcua/node/dossier/action"
)

// Facts are what an event says, whatever its kind. History, evidence and letters are made from them. What an event
// does not say is zero.
type Facts struct {
	Note     string // note or reason
	Code     string // that the dossier is given
	Due      int64  // of the dossier from here on, Unix seconds
	Until    int64  // by when the applicant or another office is to answer, Unix seconds
	Was      int64  // the due date that the office in charge apologises for, Unix seconds
	Step     string // id of the step that is done
	First    string // id of the first step that another office is asked for
	To       string // the office that is asked, or takes over
	Decision string // by which the office closed
	By       string // who did at another office what the node records
	Outcome  Outcome
	Wants    []Want
	Cause    Cause
	Method   string // how a result was returned, or money came
	Amount   uint64 // đồng, charged or paid
	Receipt  string // as people name it
	Payment  Paid
	Amends   string        // reference of the result that is corrected or recalled
	Undoes   digest.Digest // ID of the event that is taken back
	Child    digest.Digest // the chain whose report is taken in
	Follows  digest.Digest // ID of the event of another chain that this one answers

	Body       string // the outside body that is written to, or answers
	Verdict    Verdict
	Settlement Settlement
	Since      int64 // when the clock stopped for a duty or before a move, or a reply was sent; Unix milliseconds
}

// FactsOf reads an event that [Apply] takes. Of a malformed one it may return any part.
func FactsOf(e Event) Facts {
	if b, ok, _ := bodyAs[eventBody](e); ok {
		return b.facts()
	}
	return Facts{}
}

func (b Accepted) facts() Facts   { return Facts{Code: b.Code, Due: b.Due} }
func (b Refused) facts() Facts    { return Facts{Note: b.Reason} }
func (b StepDone) facts() Facts   { return Facts{Step: b.Step, Note: b.Note} }
func (b Requested) facts() Facts  { return Facts{First: b.First, Note: b.Note, To: b.To, Until: b.Due} }
func (b Received) facts() Facts   { return Facts{Follows: b.Request} }
func (b Decided) facts() Facts    { return Facts{Step: b.Step, Note: b.Reason, Outcome: b.Outcome} }
func (b Reported) facts() Facts   { return Facts{Note: b.Note} }
func (b Returned) facts() Facts   { return Facts{Method: b.Method, Note: b.Note} }
func (b HandedOver) facts() Facts { return Facts{To: b.To, Decision: b.Decision} }
func (b Taken) facts() Facts      { return Facts{} }
func (b Submitted) facts() Facts  { return Facts{} }
func (b Asked) facts() Facts {
	return Facts{Note: b.Note, Wants: b.Wants, Until: b.Until, Since: b.Since}
}
func (b Extended) facts() Facts { return Facts{Due: b.Due, Note: b.Reason, By: b.From.Officer} }
func (b Stopped) facts() Facts  { return Facts{Cause: b.Cause, Note: b.Reason, By: agentOf(b.Reply)} }
func (b SentBack) facts() Facts { return Facts{Note: b.Note, Wants: b.Wants} }
func (b Charged) facts() Facts  { return Facts{Amount: Bill{Charged: b}.Total(), Note: b.Reason} }
func (b Refunded) facts() Facts { return Facts{Undoes: b.Payment, Note: b.Reason} }

func (b Noted) facts() Facts {
	return Facts{
		Outcome: b.Outcome, Wants: b.Wants, Child: b.Child, Follows: b.Head, Cause: b.CalledOff,
		Verdict: b.Opinion.Verdict,
	}
}

func (b Supplemented) facts() Facts {
	r, _ := ReadReply(b.Reply) // Apply has read it
	return Facts{Due: b.Due, Note: r.Note, Wants: b.Open, By: r.Agent, Since: b.Sent}
}

func (b Paid) facts() Facts {
	return Facts{Amount: b.Amount, Receipt: b.Receipt(), Method: meansNames[b.Means], Payment: b}
}

// meansNames name means of payment as a history does.
var meansNames = map[Means]string{Cash: "cash", Transfer: "transfer"}

// Name is the means as a history names it.
func (m Means) Name() string { return meansNames[m] }

// ChildNamed is the child chain that an event asks for or takes note of; zero for none.
func ChildNamed(e Event) digest.Digest {
	switch e.Kind {
	case action.Requested:
		b, _ := BodyOf[Requested](e)
		return b.Child
	case action.Consulted:
		b, _ := BodyOf[Consulted](e)
		return b.Child
	case action.Progressed:
		b, _ := BodyOf[Progressed](e)
		return b.Child
	case action.Noted:
		return FactsOf(e).Child
	case action.AmendmentNoted:
		b, _ := BodyOf[AmendmentNoted](e)
		return b.Child
	}
	return digest.Digest{}
}

// SentTo is the office that an event asks for work, or hands the chain over to; "" for none.
func SentTo(e Event) string {
	if !e.Kind.Asks() && e.Kind != action.HandedOver {
		return ""
	}
	return FactsOf(e).To
}
