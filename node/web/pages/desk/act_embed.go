package desk

import (
	"net/url"

	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier/action"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// A later feature may show the form of an act on a page of its own. Fields, rules and rights stay those of the act.
// This is for acts without files and without a second factor.

// Embedded begins such an act.
func (h *ActPages) Embedded(c *site.Request, a directory.Account, k action.Kind) *ActRequest {
	return &ActRequest{Request: c, pages: h, Actor: a, Entry: action.Of(k), handler: h.handlerOf(k), Typed: url.Values{}}
}

// FieldsFor returns the controls of the act for a dossier, with what was typed.
func (x *ActRequest) FieldsFor(v query.Dossier) []ui.Field {
	x.Dossier = v
	return x.controls()
}

// Perform reads the form that was sent, and does the act on the dossier of the path's value "chain". The act is done
// if there is neither a fault nor an error.
func (x *ActRequest) Perform() ([]ui.Problem, error) {
	faults, err := x.read()
	if err != nil || len(faults) > 0 {
		return faults, err
	}
	return x.mendable(x.handler.Do(Showing(x.Request, x.Actor, x.Typed), x, x.Token(x.Actor, x.Typed)))
}
