package web

import (
	"net/url"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/blob"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/till"
)

// actField shows and reads a field of the table of acts.
type actField struct {
	show  func(*actCall) []page.Field
	read  func(*actCall) []page.Problem // into actCall.got; nil where there is nothing to parse
	files bool                          // it may bring files
}

// actInput is what the fields of a form have read.
type actInput struct {
	liaisonInput
	note, reason string
	method       string
	day          directory.Date
	outcome      dossier.Outcome
	cause        dossier.Cause
	delivery     dossier.Delivery
	collector    dossier.Collector
	wants        []dossier.Want
	charges      []dossier.Charge
	paid         till.Tender
	settling     till.Choice
	payment      digest.Digest
	given        office.Given
	result       digest.Digest // its blob
	file         *blob.Upload
	done         string // names the notice that follows, where it is not the act's own
}

var actFields = map[act.Field]actField{
	act.Question:   {show: askedWhatFields},
	act.Consultees: {show: consulteeFields, read: readConsultees},
	act.Addressee:  {show: addresseeFields, read: readAddressee},
	act.Awaited:    {show: awaitedFields, read: readAwaited},
	act.Opinion:    {show: opinionFields, read: readOpinion},
	act.Settlement: {show: settlementFields, read: readSettlement},
	act.Enclosure:  {show: enclosureFields, files: true},
	act.Part:       {show: partFields, read: readPart},
	act.Remark:     {show: remarkFields},

	act.Note:           {show: noteFields},
	act.Reason:         {show: reasonFields(false)},
	act.OptionalReason: {show: reasonFields(true)},
	act.Ground:         {show: actGroundFields, read: readGround},
	act.Requester:      {show: requesterFields},
	act.Decision:       {show: decisionFields, read: readOutcome},
	act.Result:         {show: resultFields, read: readResult, files: true},
	act.ResultGiven:    {show: givenFields, read: readGiven},
	act.RegisterEntry:  {show: entryFields, read: readEntry, files: true},
	act.LastStep:       {show: lastStepFields},
	act.Delivery:       {show: returnFields, read: readMethod},
	act.Wants:          {show: askFields, read: readWants},
	act.ReplyDay:       {show: replyDayFields, read: readDay},
	act.Brought:        {show: completeFields, files: true},
	act.DueDay:         {show: dueDayFields, read: readDay},
	act.Cause:          {show: causeFields, read: readCause},
	act.StopGround:     {show: stopGroundFields, read: readStopGround},
	act.ReopenFrom:     {show: reopenFields},
	act.DeliveryChoice: {show: choiceFields, read: readChoice},
	act.Collector:      {show: collectorFields, read: readCollector},
	act.Charges:        {show: chargeFields, read: readCharges},
	act.Payment:        {show: payFields, read: readPaid},
	act.PaymentMade:    {show: refundFields, read: readPayment},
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
		day = x.l.Day(x.acts.NextDay(office.ReplyDays))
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

func readMethod(x *actCall) []page.Problem {
	x.got.method = x.typed.Get("method")
	return append(x.faultUnless(x.got.method != "", "method", "fault.method"), readSettling(x)...)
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

func readCharges(x *actCall) (faults []page.Problem) {
	x.got.charges, faults = typedCharges(x.l, x.shown, x.typed)
	return faults
}

func readPaid(x *actCall) (faults []page.Problem) {
	x.got.paid, faults = typedTender(x.l, x.typed)
	return faults
}

func readPayment(x *actCall) []page.Problem {
	id, err := digest.Parse(x.typed.Get("payment"))
	x.got.payment = id
	return x.faultUnless(err == nil, "payment", "fault.payment")
}
