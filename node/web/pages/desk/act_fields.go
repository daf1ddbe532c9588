package desk

import (
	"net/url"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store/blob"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// ActField shows and reads a field of the table of acts.
type ActField struct {
	Show  func(*ActRequest) []ui.Field
	Read  func(*ActRequest) []ui.Problem // into actCall.got; nil where there is nothing to parse
	Files bool                           // it may bring files
}

// actInput is what the fields of the desk have read.
type actInput struct {
	Note, Reason string
	Method       string
	Day          directory.Date
	Outcome      dossier.Outcome
	Cause        dossier.Cause
	wants        []dossier.Want
	File         *blob.Upload
	Done         string // names the notice that follows, where it is not the act's own
}

// InputOf is where a feature's fields put what they have read, for its handlers. T is a type of that feature. A
// request has one value of it, which starts as zero.
func InputOf[T any](x *ActRequest) *T {
	for _, in := range x.inputs {
		if own, ok := in.(*T); ok {
			return own
		}
	}
	own := new(T)
	x.inputs = append(x.inputs, own)
	return own
}

// actFields are the fields that belong to no later feature.
var actFields = map[action.Field]ActField{
	action.CaseAnswers:    {Show: caseFields},
	action.Note:           {Show: noteFields},
	action.Reason:         {Show: reasonFields(false)},
	action.OptionalReason: {Show: reasonFields(true)},
	action.Ground:         {Show: actGroundFields, Read: readGround},
	action.Requester:      {Show: requesterFields},
	action.Decision:       {Show: decisionFields, Read: readOutcome},
	action.LastStep:       {Show: lastStepFields},
	action.Wants:          {Show: askFields, Read: readWants},
	action.ReplyDay:       {Show: replyDayFields, Read: readDay},
	action.Brought:        {Show: completeFields, Files: true},
	action.DueDay:         {Show: dueDayFields, Read: readDay},
	action.Cause:          {Show: causeFields, Read: readCause},
}

func noteFields(x *ActRequest) []ui.Field {
	return []ui.Field{ui.NoteField(x.Lang, x.Typed.Get("note"))}
}

func reasonFields(optional bool) func(*ActRequest) []ui.Field {
	return func(x *ActRequest) []ui.Field {
		field := ui.WhyField(x.Lang, x.Typed.Get("reason"), optional)
		if x.Entry.Kind == action.MemoReturned {
			field.Hint = "" // it says that the applicant is told
		}
		return []ui.Field{field}
	}
}

func decisionFields(x *ActRequest) []ui.Field {
	return ui.DecideFields(x.Lang, x.Typed.Get("outcome"), x.Typed.Get("reason"))
}

func replyDayFields(x *ActRequest) []ui.Field {
	day := x.Typed.Get("until")
	if len(x.Typed) == 0 {
		day = x.Lang.Day(x.pages.acts.ReplyDay(x.Dossier.Procedure))
	}
	return []ui.Field{ReplyDayField(x.Lang, day)}
}

func dueDayFields(x *ActRequest) []ui.Field {
	return []ui.Field{ui.DayField(x.Lang, "until", "act.new_due", x.Typed.Get("until"))}
}

// FaultUnless says the words of a key beside a control, unless its value is good.
func (x *ActRequest) FaultUnless(good bool, control, key string) []ui.Problem {
	return site.FaultIf(!good, control, x.Lang.T(key))
}

func TypedOutcome(v url.Values) dossier.Outcome {
	return map[string]dossier.Outcome{"approved": dossier.Approved, "rejected": dossier.Rejected}[v.Get("outcome")]
}

func readOutcome(x *ActRequest) []ui.Problem {
	x.Input.Outcome = TypedOutcome(x.Typed)
	return x.FaultUnless(x.Input.Outcome != 0, "outcome", "fault.outcome")
}

func readCause(x *ActRequest) []ui.Problem {
	x.Input.Cause = map[string]dossier.Cause{"1": dossier.Withdrawn, "2": dossier.Unanswered}[x.Typed.Get("cause")]
	return x.FaultUnless(x.Input.Cause != 0, "cause", "fault.cause")
}

func readWants(x *ActRequest) (faults []ui.Problem) {
	x.Input.wants, faults = TypedWants(x.Lang, x.Dossier, x.Typed)
	return faults
}

func readDay(x *ActRequest) (faults []ui.Problem) {
	x.Input.Day, faults = site.TypedDay(x.Lang, x.Typed, "until")
	return faults
}

func LineField(x *ActRequest, name, label string) ui.Field {
	return ui.Field{
		Name: name, Label: x.Lang.T(label), Kind: ui.TextField, Value: x.Typed.Get(name), Max: 200,
		MaxBytes: dossier.MaxName, Optional: true,
	}
}
