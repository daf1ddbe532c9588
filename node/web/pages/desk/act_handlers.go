package desk

import (
	"context"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// ActHandler is the code that the page of an act needs beyond its entry. An act that asks for one text needs none.
type ActHandler struct {
	Do   func(ctx context.Context, x *ActRequest, token string) error // gives the office what the fields have read
	post func(*ActRequest) error                                      // instead of do: reads and answers by itself
	Lead func(x *ActRequest, key string) string                       // fills in the sentence above the form
	Show func(*ActRequest, Do) error                                  // puts the form on a page of its own
	// words an error beside a control; nil for one that it does not know
	Fault func(*ActRequest, error) []ui.Problem
	Next  func(*ActRequest) string // where it leads, if not to the dossier
	Again func(*ActRequest) bool   // the post asks only for its form, with what was typed
}

// actHandlers are those of the acts that belong to no later feature.
var actHandlers = map[action.Kind]ActHandler{
	action.Received: {
		Do: func(ctx context.Context, x *ActRequest, token string) error {
			return x.pages.acts.Receive(ctx, x.Actor, x.Dossier.Chain, token)
		},
	},
	action.Requested: {
		Lead: func(x *ActRequest, key string) string { return x.Lang.T(key, x.OfficeName(x.Dossier.Forward)) },
		Do: func(ctx context.Context, x *ActRequest, token string) error {
			return x.pages.acts.Forward(ctx, x.Actor, x.Dossier.Chain, x.Input.Note, token)
		},
	},
	action.Reported: {Lead: leadWithAsker},
	action.SentBack: {
		Lead: leadWithAsker,
		Do: func(ctx context.Context, x *ActRequest, token string) error {
			return x.pages.acts.SendBack(ctx, x.Actor, x.Dossier.Chain, x.Input.wants, x.Input.Note, token)
		},
	},
	action.Asked: {
		Do: func(ctx context.Context, x *ActRequest, token string) error {
			demand := office.Demand{Wants: x.Input.wants, Note: x.Input.Note, Until: x.Input.Day}
			return x.pages.acts.Ask(ctx, x.Actor, x.Dossier.Chain, demand, token)
		},
	},
	action.Supplemented: {post: completeAtDesk},
	action.Extended: {
		Lead: func(x *ActRequest, key string) string { return x.Lang.T(key, x.Lang.Time(x.Dossier.Due.Time())) },
		Do: func(ctx context.Context, x *ActRequest, token string) error {
			return x.pages.acts.Extend(ctx, x.Actor, x.Dossier.Chain, x.Input.Day, x.Input.Reason, token)
		},
	},
	action.Stopped: {
		Lead: StopLead,
		Do: func(ctx context.Context, x *ActRequest, token string) error {
			if by := input.Line(x.Typed.Get("requester")); by != "" && x.Input.Cause == dossier.Withdrawn {
				return x.pages.acts.StopFor(ctx, x.Actor, x.Dossier.Chain, by, x.Input.Reason, token)
			}
			return x.pages.acts.Stop(ctx, x.Actor, x.Dossier.Chain, x.Input.Cause, x.Input.Reason, token)
		},
	},
	action.CaseCorrected:  {Do: correctCase},
	action.StepUndone:     {Do: undoLastStep},
	action.DecisionUndone: {Do: undoLastStep},
}

// intakeHandlers answer the forms on the page of a submission.
var intakeHandlers = map[action.Kind]func(*intakePages, *site.Request, directory.Account) error{
	action.Accepted: (*intakePages).accept,
	action.Refused:  (*intakePages).refuse,
}

func (h *ActPages) handlerOf(k action.Kind) ActHandler {
	handler := h.handlers[k]
	if handler.Do == nil && dossier.IsPlain(k) {
		handler.Do = recordText
	}
	return handler
}

func recordText(ctx context.Context, x *ActRequest, token string) error {
	return x.pages.acts.Record(ctx, x.Actor, x.Entry.Kind, x.Dossier.Chain, site.Multiline(x.Typed, x.Entry.Form.Text),
		token)
}

func leadWithAsker(x *ActRequest, key string) string {
	return x.Lang.T(key, x.OfficeName(x.Dossier.Asker))
}

func StopLead(x *ActRequest, key string) string {
	lead := x.Lang.T(key) + present.StopsElsewhere(x.Request, x.Dossier)
	if b := x.Dossier.Bill; b != nil && b.Received() > 0 {
		lead += " " + x.Lang.T("fee.taken", x.Lang.Money(b.Received()))
	}
	return lead
}
