package web

import (
	"context"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/text"
)

// actHandler is the code that the page of an act needs beyond its entry. An act that asks for one text needs none.
type actHandler struct {
	do   func(ctx context.Context, x *actCall, token string) error // gives the office what the fields have read
	post func(*actCall) error                                      // instead of do: reads and answers by itself
	lead func(x *actCall, key string) string                       // fills in the sentence above the form
	show func(*actCall, page.Do) error                             // puts the form on a page of its own
	next func(*actCall) string                                     // where it leads, if not to the dossier
}

var actHandlers = map[act.Kind]actHandler{
	act.Received: {
		do: func(ctx context.Context, x *actCall, token string) error {
			return x.acts.Receive(ctx, x.actor, x.shown.Chain, token)
		},
	},
	act.Requested: {
		lead: func(x *actCall, key string) string { return x.l.T(key, x.name(x.shown.Forward)) },
		do: func(ctx context.Context, x *actCall, token string) error {
			return x.acts.Forward(ctx, x.actor, x.shown.Chain, x.got.note, token)
		},
	},
	act.Decided:   withResult(decideResult),
	act.Corrected: withResult(correctResult),
	act.Recalled:  {do: recallResult},
	act.Reported:  {lead: leadWithAsker},
	act.Returned:  {lead: returnLead, do: settled(returnResult)},

	act.Registered: {do: recordEntry, show: showEntry},

	act.Consulted:    {do: consultOffices},
	act.Opined:       {do: giveOpinion, lead: leadWithQuestion},
	act.Referred:     {do: writeOutside},
	act.DutyAsked:    {do: writeOutside},
	act.Answered:     {do: recordAnswer},
	act.Lapsed:       {do: stopWaiting},
	act.DutySettled:  {do: settleDuty},
	act.PartReturned: {do: settled(returnPart)},

	act.SentBack: {
		lead: leadWithAsker,
		do: func(ctx context.Context, x *actCall, token string) error {
			return x.acts.SendBack(ctx, x.actor, x.shown.Chain, x.got.wants, x.got.note, token)
		},
	},
	act.Asked: {
		do: func(ctx context.Context, x *actCall, token string) error {
			demand := office.Demand{Wants: x.got.wants, Note: x.got.note, Until: x.got.day}
			return x.acts.Ask(ctx, x.actor, x.shown.Chain, demand, token)
		},
	},
	act.Supplemented: {post: completeAtDesk},
	act.Extended: {
		lead: func(x *actCall, key string) string { return x.l.T(key, x.l.Time(x.shown.Due.Time())) },
		do: func(ctx context.Context, x *actCall, token string) error {
			return x.acts.Extend(ctx, x.actor, x.shown.Chain, x.got.day, x.got.reason, token)
		},
	},
	act.Stopped: {
		lead: stopLead,
		do: func(ctx context.Context, x *actCall, token string) error {
			if by := input.Line(x.typed.Get("requester")); by != "" && x.got.cause == dossier.Withdrawn {
				return x.acts.StopFor(ctx, x.actor, x.shown.Chain, by, x.got.reason, token)
			}
			return x.acts.Stop(ctx, x.actor, x.shown.Chain, x.got.cause, x.got.reason, token)
		},
	},
	act.Discontinued:   {lead: stopLead, do: discontinue},
	act.Reopened:       {do: reopen},
	act.DeliveryChosen: {do: chooseDelivery},
	act.Paid: {
		lead: payLead,
		do: func(ctx context.Context, x *actCall, token string) error {
			return x.acts.PayAs(ctx, x.actor, x.shown.Chain, x.got.paid, token)
		},
	},
	act.Charged: {
		do:   charge,
		next: afterCharge,
	},
	act.StepUndone:     {do: undoLastStep},
	act.DecisionUndone: {do: undoLastStep},
	act.Refunded: {
		do: func(ctx context.Context, x *actCall, token string) error {
			return x.acts.Refund(ctx, x.actor, x.shown.Chain, x.got.payment, x.got.reason, token)
		},
	},
}

// intakeHandlers answer the forms on the page of a submission.
var intakeHandlers = map[act.Kind]func(*intakePages, *call, directory.Account) error{
	act.Accepted: (*intakePages).accept,
	act.Refused:  (*intakePages).refuse,
}

func handlerOf(k act.Kind) actHandler {
	h := actHandlers[k]
	if h.do == nil && dossier.IsPlain(k) {
		h.do = recordText
	}
	return h
}

func recordText(ctx context.Context, x *actCall, token string) error {
	return x.acts.Record(ctx, x.actor, x.entry.Kind, x.shown.Chain, multiline(x.typed, x.entry.Form.Text), token)
}

func leadWithAsker(x *actCall, key string) string { return x.l.T(key, x.name(x.shown.Asker)) }

func returnLead(x *actCall, key string) string {
	if b := x.shown.Bill; b != nil && !b.Settled() {
		return x.l.T("fee.unpaid", text.Lower(billTag(x.l, *b).Label))
	}
	return x.l.T(key)
}

func stopLead(x *actCall, key string) string {
	lead := x.l.T(key) + stopsElsewhere(x.call, x.shown)
	if b := x.shown.Bill; b != nil && b.Received() > 0 {
		lead += " " + x.l.T("fee.taken", x.l.Money(b.Received()))
	}
	return lead
}

// afterCharge leads from the fee that was set straight to its payment.
func afterCharge(x *actCall) string {
	if v, err := x.desk.Dossier(x.r.Context(), x.actor, x.shown.Chain); err == nil && v.Bill != nil {
		if why, ok := allowed(v, act.Paid); ok && why == nil && v.Bill.Owed() > 0 {
			return actPath(v, act.Paid)
		}
	}
	return deskPath(x.shown)
}
