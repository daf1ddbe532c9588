package api

import (
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/casework/consultation"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/store/blob"
)

// addLiaison gives the acts of the work with other offices and outside bodies their operations.
func (s *service) addLiaison() {
	addAct(s, action.Consulted, "consult", consult)
	addAct(s, action.Opined, "opine", opine)
	addAct(s, action.Referred, "refer", refer)
	addAct(s, action.DutyAsked, "askDuty", refer)
	addAct(s, action.Answered, "recordAnswer", recordAnswer)
	addAct(s, action.Lapsed, "lapse", lapse)
	addAct(s, action.DutySettled, "settleDuty", settleDuty)
	addAct(s, action.PartReturned, "returnPart", returnPart)
	addAct(s, action.Remarked, "remark", (*actCall).record)
	addAct(s, action.MemoReturned, "returnMemo", returnMemo)
}

type memoReasonInput struct {
	Reason string `json:"reason" min:"1" doc:"For the office that wrote the memorandum."`
}

func returnMemo(x *actCall, in memoReasonInput) error { return x.record(noteInput{Note: in.Reason}) }

var (
	verdicts = map[dossier.Verdict]string{dossier.Agrees: "agrees", dossier.Objects: "objects", dossier.Lacks: "lacks"}

	settlements = map[dossier.Settlement]string{
		dossier.DutyPaid: "paid", dossier.DutyDeferred: "deferred", dossier.DutyExempt: "exempt",
		dossier.DutyDropped: "dropped",
	}
)

type exchange struct {
	ID       digest.Digest        `json:"id"`
	Office   directory.OfficeCode `json:"office,omitempty" doc:"The office that is consulted."`
	Body     string               `json:"body,omitempty" doc:"The outside body that is written to."`
	Question string               `json:"question,omitempty"`
	Due      time.Time            `json:"due"`
	Closed   time.Time            `json:"closed,omitzero"`
	Verdict  string               `json:"verdict,omitempty" doc:"agrees, objects or lacks."`
	Text     string               `json:"text,omitempty"`
	Consents bool                 `json:"consents_by_silence,omitempty"`
	Duty     bool                 `json:"duty,omitempty" doc:"The clock stands until it is closed."`
}

func (c *call) exchangeOf(x overview.Exchange) exchange {
	return exchange{
		ID: x.ID, Office: x.Office.Code, Body: x.Body, Question: c.private(x.Question), Due: local(x.Due.Time()),
		Closed: local(x.Closed.Time()), Verdict: verdicts[x.Opinion.Verdict], Text: c.private(x.Opinion.Text),
		Consents: x.Consents, Duty: x.Duty,
	}
}

type partialResult struct {
	Step     string         `json:"step"`
	Name     directory.Text `json:"name"`
	Due      time.Time      `json:"due,omitzero"`
	Ready    bool           `json:"ready"`
	Returned time.Time      `json:"returned,omitzero" doc:"If before the rest."`
}

func partialResultOf(p overview.Part) partialResult {
	returned := momentOf(p.Part.ReturnedAt)
	return partialResult{p.Part.Step, p.Part.Name, local(p.Due.Time()), p.Part.Ready, returned}
}

func (x *actCall) on() consultation.On {
	return consultation.On{Actor: x.actor, Chain: x.chain, Token: x.token}
}

// enclosure opens an upload that may be left out.
func (x *actCall) enclosure(u *namedUpload) (*blob.Upload, error) {
	if u == nil {
		return nil, nil
	}
	return x.service.open(x.call, *u)
}

type consultee struct {
	Office string         `json:"office" min:"1"`
	Until  directory.Date `json:"until,omitempty" format:"date" doc:"By default as the catalogue has it."`
}

type consultInput struct {
	Question string      `json:"question" min:"1"`
	Offices  []consultee `json:"offices"`
}

func consult(x *actCall, in consultInput) error {
	to := each(in.Offices, func(c consultee) consultation.Addressee {
		return consultation.Addressee{Name: input.Code(c.Office), Day: c.Until}
	})
	x.warnIfLate(to...)
	return x.office.Liaison.Consult(x.ctx, x.on(), input.Text(in.Question), to...)
}

// warnIfLate notes that an answer is asked for by a day after the dossier is due.
func (x *actCall) warnIfLate(to ...consultation.Addressee) {
	if late, is, _ := x.office.Liaison.Late(x.kind, x.chain, to...); is { // the act meets the error too
		x.warnings = append(x.warnings, warning{"answer_after_due", late.Words(i18n.EN)})
	}
}

type opinionInput struct {
	Verdict string       `json:"verdict" enum:"agrees,objects,lacks"`
	Text    string       `json:"text,omitempty" doc:"Required unless it agrees."`
	Number  string       `json:"number,omitempty" doc:"Number and date of the letter."`
	File    *namedUpload `json:"file,omitempty"`
}

func (in opinionInput) opinion() dossier.Opinion {
	return dossier.Opinion{
		Verdict: numberOf(verdicts, in.Verdict), Text: input.Text(in.Text), Number: input.Line(in.Number),
	}
}

func opine(x *actCall, in opinionInput) error {
	file, err := x.enclosure(in.File)
	if err != nil {
		return err
	}
	return x.office.Liaison.Opine(x.ctx, x.on(), in.opinion(), file)
}

type referralInput struct {
	Body     string         `json:"body,omitempty" doc:"Its name. By default that of the step at hand."`
	Question string         `json:"question,omitempty" doc:"By default the name of that step."`
	Until    directory.Date `json:"until,omitempty" format:"date" doc:"By default as the catalogue has it."`
}

func refer(x *actCall, in referralInput) error {
	to := consultation.Addressee{Name: input.Line(in.Body), Day: in.Until}
	x.warnIfLate(to)
	return x.office.Liaison.Refer(x.ctx, x.on(), x.kind, to, input.Text(in.Question))
}

type outsideAnswer struct {
	Exchange digest.Digest `json:"exchange" doc:"The id of one of the dossier's exchanges."`
	opinionInput
	Amount uint64 `json:"amount,omitempty" doc:"Đồng, of a tax notice."`
}

func recordAnswer(x *actCall, in outsideAnswer) error {
	file, err := x.enclosure(in.File)
	if err != nil {
		return err
	}
	answer := dossier.Answered{Referral: in.Exchange, Opinion: in.opinion(), Amount: in.Amount}
	return x.office.Liaison.Answer(x.ctx, x.on(), answer, file)
}

type lapseInput struct {
	Exchange digest.Digest `json:"exchange" doc:"The id of one of the dossier's exchanges."`
	Reason   string        `json:"reason,omitempty" doc:"Required unless the silence is consent."`
}

func lapse(x *actCall, in lapseInput) error {
	return x.office.Liaison.Lapse(x.ctx, x.on(), in.Exchange, input.Text(in.Reason))
}

type settlementInput struct {
	How   string       `json:"how" enum:"paid,deferred,exempt,dropped"`
	Proof string       `json:"proof,omitempty" doc:"Give this, a file, or both."`
	File  *namedUpload `json:"file,omitempty"`
}

func settleDuty(x *actCall, in settlementInput) error {
	file, err := x.enclosure(in.File)
	if err != nil {
		return err
	}
	return x.office.Liaison.Settle(x.ctx, x.on(), numberOf(settlements, in.How), input.Text(in.Proof), file)
}

type partInput struct {
	Step   string `json:"step" doc:"Of one of the dossier's partial results."`
	Method string `json:"method" enum:"desk,post,electronic"`
	Card   string `json:"card,omitempty" doc:"The identity number of who takes it, where nobody has checked the applicant."`
	noteInput
}

func returnPart(x *actCall, in partInput) error {
	part := dossier.PartReturned{Step: in.Step, Method: in.Method, Note: input.Text(in.Note)}
	return x.office.Liaison.ReturnPart(x.ctx, x.on(), part, directory.NormalIdentity(in.Card))
}
