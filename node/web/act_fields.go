package web

import (
	"net/url"

	"motcua/directory"
	"motcua/node/act"
	"motcua/node/blob"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/page"
)

// actField shows and reads a field of the table of acts.
type actField struct {
	show  func(*actCall) []page.Field
	read  func(*actCall) []page.Problem // into actCall.got; nil where there is nothing to parse
	files bool                          // it may bring files
}

// actInput is what the fields of the desk have read.
type actInput struct {
	note, reason string
	method       string
	day          directory.Date
	outcome      dossier.Outcome
	cause        dossier.Cause
	wants        []dossier.Want
	file         *blob.Upload
	done         string // names the notice that follows, where it is not the act's own
}

// inputOf is where a feature's fields put what they have read, for its handlers. T is a type of that feature. A request
// has one value of it, which starts as zero.
func inputOf[T any](x *actCall) *T {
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
var actFields = map[act.Field]actField{
	act.Note:           {show: noteFields},
	act.Reason:         {show: reasonFields(false)},
	act.OptionalReason: {show: reasonFields(true)},
	act.Ground:         {show: actGroundFields, read: readGround},
	act.Requester:      {show: requesterFields},
	act.Decision:       {show: decisionFields, read: readOutcome},
	act.LastStep:       {show: lastStepFields},
	act.Wants:          {show: askFields, read: readWants},
	act.ReplyDay:       {show: replyDayFields, read: readDay},
	act.Brought:        {show: completeFields, files: true},
	act.DueDay:         {show: dueDayFields, read: readDay},
	act.Cause:          {show: causeFields, read: readCause},
}

func noteFields(x *actCall) []page.Field {
	return []page.Field{page.NoteField(x.l, x.typed.Get("note"))}
}

func reasonFields(optional bool) func(*actCall) []page.Field {
	return func(x *actCall) []page.Field {
		return []page.Field{page.WhyField(x.l, x.typed.Get("reason"), optional)}
	}
}

func decisionFields(x *actCall) []page.Field {
	return page.DecideFields(x.l, x.typed.Get("outcome"), x.typed.Get("reason"))
}

func replyDayFields(x *actCall) []page.Field {
	day := x.typed.Get("until")
	if len(x.typed) == 0 {
		day = x.l.Day(x.pages.acts.NextDay(office.ReplyDays))
	}
	return []page.Field{page.ReplyDayField(x.l, day)}
}

func dueDayFields(x *actCall) []page.Field {
	return []page.Field{page.DayField(x.l, "until", "act.new_due", x.typed.Get("until"))}
}

// faultUnless says the words of a key beside a control, unless its value is good.
func (x *actCall) faultUnless(good bool, control, key string) []page.Problem {
	if good {
		return nil
	}
	return []page.Problem{{Field: control, Text: x.l.T(key)}}
}

func typedOutcome(v url.Values) dossier.Outcome {
	return map[string]dossier.Outcome{"approved": dossier.Approved, "rejected": dossier.Rejected}[v.Get("outcome")]
}

func readOutcome(x *actCall) []page.Problem {
	x.got.outcome = typedOutcome(x.typed)
	return x.faultUnless(x.got.outcome != 0, "outcome", "fault.outcome")
}

func readCause(x *actCall) []page.Problem {
	x.got.cause = map[string]dossier.Cause{"1": dossier.Withdrawn, "2": dossier.Unanswered}[x.typed.Get("cause")]
	return x.faultUnless(x.got.cause != 0, "cause", "fault.cause")
}

func readWants(x *actCall) (faults []page.Problem) {
	x.got.wants, faults = typedWants(x.l, x.shown, x.typed)
	return faults
}

func readDay(x *actCall) (faults []page.Problem) {
	x.got.day, faults = typedDay(x.l, x.typed, "until")
	return faults
}

func lineField(x *actCall, name, label string) page.Field {
	return page.Field{
		Name: name, Label: x.l.T(label), Kind: page.TextField, Value: x.typed.Get(name), Max: 200,
		MaxBytes: dossier.MaxName, Optional: true,
	}
}
