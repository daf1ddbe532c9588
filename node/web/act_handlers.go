package web

import (
	"context"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/page"
)

// actHandler is the code that the page of an act needs beyond its entry. An act that asks for one text needs none.
type actHandler struct {
	do    func(ctx context.Context, x *actCall, token string) error // gives the office what the fields have read
	post  func(*actCall) error                                      // instead of do: reads and answers by itself
	lead  func(x *actCall, key string) string                       // fills in the sentence above the form
	show  func(*actCall, page.Do) error                             // puts the form on a page of its own
	fault func(*actCall, error) []page.Problem                      // words an error beside a control; nil for one that it does not know
	next  func(*actCall) string                                     // where it leads, if not to the dossier
}

// actHandlers are those of the acts that belong to no later feature.
var actHandlers = map[act.Kind]actHandler{
	act.Received: {
		do: func(ctx context.Context, x *actCall, token string) error {
			return x.pages.acts.Receive(ctx, x.actor, x.shown.Chain, token)
		},
	},
	act.Requested: {
		lead: func(x *actCall, key string) string { return x.l.T(key, x.name(x.shown.Forward)) },
		do: func(ctx context.Context, x *actCall, token string) error {
			return x.pages.acts.Forward(ctx, x.actor, x.shown.Chain, x.got.note, token)
		},
	},
	act.Reported: {lead: leadWithAsker},
	act.SentBack: {
		lead: leadWithAsker,
		do: func(ctx context.Context, x *actCall, token string) error {
			return x.pages.acts.SendBack(ctx, x.actor, x.shown.Chain, x.got.wants, x.got.note, token)
		},
	},
	act.Asked: {
		do: func(ctx context.Context, x *actCall, token string) error {
			demand := office.Demand{Wants: x.got.wants, Note: x.got.note, Until: x.got.day}
			return x.pages.acts.Ask(ctx, x.actor, x.shown.Chain, demand, token)
		},
	},
	act.Supplemented: {post: completeAtDesk},
	act.Extended: {
		lead: func(x *actCall, key string) string { return x.l.T(key, x.l.Time(x.shown.Due.Time())) },
		do: func(ctx context.Context, x *actCall, token string) error {
			return x.pages.acts.Extend(ctx, x.actor, x.shown.Chain, x.got.day, x.got.reason, token)
		},
	},
	act.Stopped: {
		lead: stopLead,
		do: func(ctx context.Context, x *actCall, token string) error {
			if by := input.Line(x.typed.Get("requester")); by != "" && x.got.cause == dossier.Withdrawn {
				return x.pages.acts.StopFor(ctx, x.actor, x.shown.Chain, by, x.got.reason, token)
			}
			return x.pages.acts.Stop(ctx, x.actor, x.shown.Chain, x.got.cause, x.got.reason, token)
		},
	},
	act.StepUndone:     {do: undoLastStep},
	act.DecisionUndone: {do: undoLastStep},
}

// intakeHandlers answer the forms on the page of a submission.
var intakeHandlers = map[act.Kind]func(*intakePages, *call, directory.Account) error{
	act.Accepted: (*intakePages).accept,
	act.Refused:  (*intakePages).refuse,
}

func (h *actPages) handlerOf(k act.Kind) actHandler {
	handler := h.handlers[k]
	if handler.do == nil && dossier.IsPlain(k) {
		handler.do = recordText
	}
	return handler
}

func recordText(ctx context.Context, x *actCall, token string) error {
	return x.pages.acts.Record(ctx, x.actor, x.entry.Kind, x.shown.Chain, multiline(x.typed, x.entry.Form.Text), token)
}

func leadWithAsker(x *actCall, key string) string { return x.l.T(key, x.name(x.shown.Asker)) }

func stopLead(x *actCall, key string) string {
	lead := x.l.T(key) + stopsElsewhere(x.call, x.shown)
	if b := x.shown.Bill; b != nil && b.Received() > 0 {
		lead += " " + x.l.T("fee.taken", x.l.Money(b.Received()))
	}
	return lead
}
