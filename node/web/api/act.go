package api

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/account/apikey"
	"motcua/node/base/i18n"
	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office"
	"motcua/node/result/approval"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// addActs gives each act of the table of package action its operation.
func (s *service) addActs() {
	add(s, actOperation(action.Accepted, "accept"), s.accept)
	addAct(s, action.Refused, "refuse", (*actCall).refuse)
	addAct(s, action.Received, "receive", (*actCall).receive)
	addAct(s, action.StepDone, "finishStep", (*actCall).finishStep)
	addAct(s, action.Requested, "forward", (*actCall).forward)
	addAct(s, action.Decided, "decide", (*actCall).decide)
	addAct(s, action.Registered, "recordEntry", (*actCall).recordEntry)
	addAct(s, action.Reported, "report", (*actCall).record)
	addAct(s, action.Returned, "returnResult", (*actCall).returnResult)
	addAct(s, action.PaperArrived, "confirmArrival", (*actCall).record)
	addAct(s, action.Served, "serve", (*actCall).record)
	addAct(s, action.SentBack, "sendBack", (*actCall).sendBack)
	addAct(s, action.Asked, "ask", (*actCall).ask)
	addAct(s, action.Supplemented, "complete", (*actCall).complete)
	addAct(s, action.Extended, "extend", (*actCall).extend)
	addAct(s, action.Stopped, "stop", (*actCall).stop)
	addAct(s, action.Discontinued, "discontinue", (*actCall).discontinue)
	addAct(s, action.Reopened, "reopen", (*actCall).reopen)
	addAct(s, action.DeliveryChosen, "chooseDelivery", (*actCall).chooseDelivery)
	addAct(s, action.Scanned, "addPaper", (*actCall).scan)
	addAct(s, action.Struck, "strikePaper", (*actCall).strike)
	addAct(s, action.Rectified, "correctDetails", (*actCall).rectify)
	addAct(s, action.CaseCorrected, "correctCase", (*actCall).correctCase)
	addAct(s, action.SlipRenewed, "renewSlip", (*actCall).renewSlip)
	addAct(s, action.EndedInError, "endInError", (*actCall).endInError)
	addAct(s, action.Corrected, "correctResult", (*actCall).correct)
	addAct(s, action.Recalled, "recallResult", (*actCall).recall)
	addAct(s, action.StepUndone, "undoStep", (*actCall).undo)
	addAct(s, action.DecisionUndone, "undoDecision", (*actCall).undo)
	addAct(s, action.Charged, "charge", (*actCall).charge)
	addAct(s, action.Paid, "pay", (*actCall).pay)
	addAct(s, action.Refunded, "refund", (*actCall).refund)
	s.addConfirmSigned()
	s.addPropose()
}

// actCall is a call that acts on a chain.
type actCall struct {
	*call
	service   *service
	office    *office.Office
	acts      *office.Acts
	kind      action.Kind
	actor     directory.Account
	row       store.Row
	chain     digest.Digest // of the row
	procedure directory.Procedure
	warnings  []warning
}

type actInput[B any] struct {
	dossierPath
	Body B
}

func actPath(k action.Kind) string { return "/dossiers/{id}/" + action.Of(k).Name }

// addAct adds the operation of an act. It answers with the state that follows.
func addAct[B any](s *service, k action.Kind, id string, do func(*actCall, B) error) {
	add(s, actOperation(k, id), func(c *call, in actInput[B]) (state, error) {
		return s.runAct(c, k, in.ID, func(x *actCall) error { return do(x, in.Body) })
	})
}

func actOperation(k action.Kind, id string) operation {
	entry := action.Of(k)
	return operation{
		ID: id, Route: "POST " + actPath(k), Summary: i18n.EN.T(entry.Words().Label),
		Doc: fmt.Sprintf("Signs the event %s. It takes one of the roles %v.", entry.Event, entry.Roles),
	}
}

// runAct finds a dossier, does an act on it, and returns the state that follows.
func (s *service) runAct(c *call, k action.Kind, dossierID string, do func(*actCall) error) (state, error) {
	row, err := s.find(c, dossierID)
	if err != nil {
		return state{}, err
	}

	x := &actCall{
		call: c, service: s, office: s.office, acts: &s.office.Acts, kind: k, actor: s.actor(c),
		row: row, chain: row.Chain,
	}
	x.procedure, _ = s.office.Catalogue.Procedure(row.Procedure, row.ProcVersion)
	if warnings.Concerns(k) {
		x.warnings = each(warnings.Of(c.ctx, x.acts.Ledger, x.actor, row.Chain), c.warningOf)
		c.ctx = warnings.Showing(c.ctx, x.actor, warnings.Shown{})
	}
	if err := do(x); err != nil {
		return state{}, x.explain(err)
	}

	out, err := x.state()
	out.Warnings = x.warnings
	return out, err
}

func (x *actCall) state() (state, error) {
	return x.service.getState(x.call, dossierPath{x.chain.String()})
}

// explain words the refusal of an act on a request that has no chain yet: the office says that there is no dossier.
func (x *actCall) explain(err error) error {
	if ledger.Bucket(x.row.Bucket) == ledger.BucketArrived && directory.CodeOf(err) == directory.NotFound {
		return refuse(http.StatusConflict, "conflict", "take the request in hand first, with the action receive")
	}
	return err
}

// atStep does an act only if the dossier is at a step. Else a program that is slower than a colleague would finish the
// next step unseen. The actor is limited to that step, so the check is part of the act's own transaction.
func (x *actCall) atStep(id string, do func(directory.Account) error) error {
	i := slices.IndexFunc(x.procedure.Route, func(s directory.Step) bool { return s.ID == id })
	if i < 0 {
		return faultAt("/step", "procedure %s has no such step", x.row.Procedure)
	}
	work := directory.Work{
		Field: x.procedure.Field, Procedure: x.procedure.Code, Step: id, Kind: x.procedure.Route[i].Kind,
	}
	err := do(apikey.LimitTo(x.actor, work, x.acts.Today()))
	if errors.As(err, new(*dossier.Rule)) {
		if now, _ := x.state(); now.Step != "" && now.Step != id {
			return refuse(http.StatusConflict, "other_step", "the dossier is at the step %q; read it again", now.Step)
		}
	}
	return err
}

type reasonInput struct {
	Reason string `json:"reason" min:"1" doc:"The applicant reads it."`
}

func (x *actCall) refuse(in reasonInput) error {
	return x.acts.Refuse(x.ctx, x.actor, ledger.LineCode(x.row), input.Text(in.Reason), x.token)
}

func (x *actCall) receive(none) error {
	if x.row.Kind != store.RowChild {
		return refuse(http.StatusConflict, "conflict", "only work that another office has asked for is received")
	}
	return x.acts.Receive(x.ctx, x.actor, x.chain, x.token)
}

type noteInput struct {
	Note string `json:"note,omitempty" doc:"Up to 8,000 bytes. The history shows it."`
}

func (x *actCall) record(in noteInput) error {
	return x.acts.Record(x.ctx, x.actor, x.kind, x.chain, input.Text(in.Note), x.token)
}

func (x *actCall) forward(in noteInput) error {
	return x.acts.Forward(x.ctx, x.actor, x.chain, input.Text(in.Note), x.token)
}

type stepInput struct {
	Step string `json:"step" doc:"The step at hand. If the dossier has moved on, the action is refused."`
	noteInput
}

func (x *actCall) finishStep(in stepInput) error {
	return x.atStep(in.Step, func(a directory.Account) error {
		return x.acts.FinishStep(x.ctx, a, x.chain, input.Text(in.Note), x.token)
	})
}

type decisionInput struct {
	Step    string       `json:"step" doc:"The step at hand. If the dossier has moved on, the action is refused."`
	Outcome string       `json:"outcome" enum:"approved,rejected"`
	Reason  string       `json:"reason,omitempty" doc:"Required for a rejection."`
	Result  *namedUpload `json:"result,omitempty" doc:"An approval needs it. A rejection without it gets a notice."`
	numberInput
}

type numberInput struct {
	Number string `json:"number,omitempty" max:"40" doc:"That the result bears. It is entered in the register."`
}

func (x *actCall) decide(in decisionInput) error {
	result, err := x.enclosure(in.Result)
	if err != nil {
		return err
	}
	return x.atStep(in.Step, func(a directory.Account) error {
		outcome := numberOf(outcomes, in.Outcome)
		reason, number := input.Text(in.Reason), input.Line(in.Number)
		if outcome == dossier.Rejected && result == nil {
			_, err := x.office.Proposals.Reject(x.ctx, a, x.chain, approval.Rejection{Reason: reason, Number: number}, x.token)
			if !errors.Is(err, approval.ErrNoDecision) { // else another body has rejected it
				return err
			}
		}
		return x.office.Results.Decide(x.ctx, a, x.chain, outcome, reason, office.Given{File: result, Number: number},
			x.token)
	})
}

type wantsInput struct {
	Wants []want `json:"wants" min:"1" max:"64"`
	noteInput
}

func (w want) cleaned() dossier.Want {
	w.Title, w.Reason = input.Line(w.Title), input.Text(w.Reason)
	return dossier.Want(w)
}

func (x *actCall) sendBack(in wantsInput) error {
	return x.acts.SendBack(x.ctx, x.actor, x.chain, each(in.Wants, want.cleaned), input.Text(in.Note), x.token)
}

type askInput struct {
	wantsInput
	Until directory.Date `json:"until,omitempty" format:"date" doc:"For the reply; by default as the catalogue says, or in 7 working days."`
}

func (x *actCall) ask(in askInput) error {
	return x.acts.Ask(x.ctx, x.actor, x.chain, office.Demand{
		Wants: each(in.Wants, want.cleaned), Note: input.Text(in.Note),
		Until: cmp.Or(in.Until, x.acts.ReplyDay(x.procedure)),
	}, x.token)
}

type extendInput struct {
	Due directory.Date `json:"due" format:"date" doc:"A working day."`
	reasonInput
}

func (x *actCall) extend(in extendInput) error {
	return x.acts.Extend(x.ctx, x.actor, x.chain, in.Due, input.Text(in.Reason), x.token)
}

type stopInput struct {
	Cause  string `json:"cause" enum:"withdrawn,unanswered"`
	Reason string `json:"reason,omitempty"`
}

func (x *actCall) stop(in stopInput) error {
	return x.acts.Stop(x.ctx, x.actor, x.chain, numberOf(causes, in.Cause), input.Text(in.Reason), x.token)
}

type chargeInput struct {
	Items  []chargeItem `json:"items" max:"64" doc:"All that is owed. Empty for an exemption."`
	Reason string       `json:"reason,omitempty" doc:"Required where it differs from what the bill proposes."`
}

type chargeItem struct {
	Fee    uint16 `json:"fee" max:"63" doc:"Its place among the fees of the procedure, from 0."`
	Amount uint64 `json:"amount" min:"1" doc:"Đồng."`
}

func (x *actCall) charge(in chargeInput) error {
	items := []dossier.Charge{}
	for i, item := range in.Items {
		if int(item.Fee) >= len(x.procedure.Fees) {
			return faultAt(fmt.Sprintf("/items/%d/fee", i), "the procedure has %d fees", len(x.procedure.Fees))
		}
		name := x.procedure.Fees[item.Fee].Name.VI
		items = append(items, dossier.Charge{Name: name, Amount: item.Amount, Fee: item.Fee})
	}
	return x.acts.Charge(x.ctx, x.actor, x.chain, items, input.Text(in.Reason), x.token)
}

type payInput struct {
	Amount uint64 `json:"amount" min:"1" doc:"Đồng."`
	Means  string `json:"means" enum:"cash,transfer"`
	Series string `json:"series,omitempty" doc:"Of a paper receipt."`
	Number string `json:"number,omitempty" doc:"Of a paper receipt. Without it, an electronic one is issued."`
}

func (x *actCall) pay(in payInput) error {
	return x.acts.Pay(x.ctx, x.actor, x.chain, dossier.Paid{
		Amount: in.Amount, Means: numberOf(means, in.Means),
		Series: input.Code(in.Series), Number: input.Code(in.Number),
	}, x.token)
}

type refundInput struct {
	Payment digest.Digest `json:"payment" doc:"The id of a payment of the bill."`
	reasonInput
}

func (x *actCall) refund(in refundInput) error {
	return x.acts.Refund(x.ctx, x.actor, x.chain, in.Payment, input.Text(in.Reason), x.token)
}
