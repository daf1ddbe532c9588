package api

import (
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/result/delivery"
)

var stopGrounds = map[dossier.Cause]string{
	dossier.Moot: "moot", dossier.NotInCharge: "not_in_charge", dossier.Duplicate: "duplicate",
	dossier.InError: "in_error", dossier.Ordered: "ordered", dossier.Unpaid: "unpaid",
}

type discontinueInput struct {
	Ground string `json:"ground" enum:"moot,not_in_charge,duplicate,in_error,ordered,unpaid"`
	reasonInput
}

func (x *actCall) discontinue(in discontinueInput) error {
	ground := numberOf(stopGrounds, in.Ground)
	return x.office.Endings.Discontinue(x.ctx, x.actor, x.chain, ground, input.Text(in.Reason), x.token)
}

type reopenInput struct {
	From string `json:"from,omitempty" doc:"The first step to do again. By default it goes on where it ended."`
	reasonInput
}

func (x *actCall) reopen(in reopenInput) error {
	return x.office.Endings.Reopen(x.ctx, x.actor, x.chain, in.From, input.Text(in.Reason), x.token)
}

type deliveryChoice struct {
	Method   string `json:"method" enum:"desk,post,electronic"`
	Desk     string `json:"desk,omitempty" doc:"The code of the office, where it is collected at another."`
	Address  string `json:"address,omitempty" doc:"Required for the post."`
	Original bool   `json:"original,omitempty" doc:"The sheet that is signed by hand is wanted, besides its copy."`
}

func (c *call) deliveryOf(v query.Dossier) deliveryChoice {
	d := v.Delivery.Wished(v.Applicant, v.Intake)
	return deliveryChoice{d.Method, d.Desk, c.private(d.Address), d.Original}
}

func (x *actCall) chooseDelivery(in deliveryChoice) error {
	d := dossier.Delivery{
		Method: in.Method, Desk: input.Code(in.Desk), Address: input.Line(in.Address), Original: in.Original,
	}
	return x.office.Returns.Choose(x.ctx, x.actor, x.chain, d, x.token)
}

type returnInput struct {
	Method    string          `json:"method" enum:"desk,post,electronic"`
	Reason    string          `json:"reason,omitempty" doc:"Required where the fee is not settled."`
	Collector *collectorInput `json:"collector,omitempty" doc:"Who takes it, unless a checked applicant does."`
	PostItem  string          `json:"post_item,omitempty" doc:"The carrier's number."`
}

type collectorInput struct {
	Name      string `json:"name" min:"1"`
	Identity  string `json:"identity" min:"1"`
	Authority string `json:"authority,omitempty" enum:"authorised,related,representing"`
	Number    string `json:"number,omitempty" doc:"Of the letter of authority."`
	Relation  string `json:"relation,omitempty" doc:"The kinship, or the post in the organisation."`
}

func (x *actCall) returnResult(in returnInput) error {
	h := delivery.Handing{Method: in.Method, Unpaid: input.Text(in.Reason), PostItem: input.Code(in.PostItem)}
	if c := in.Collector; c != nil {
		h.Collector = dossier.Collector{Name: input.Line(c.Name), Identity: directory.NormalIdentity(c.Identity)}
		h.Collector.Authority = dossier.Authority{
			Kind: numberOf(authorities, c.Authority), Number: input.Line(c.Number), Relation: input.Line(c.Relation),
		}
	}
	return x.office.Returns.Return(x.ctx, x.actor, x.chain, h, x.token)
}

func (x *actCall) endInError(in reasonInput) error {
	return x.office.Reception.EndInError(x.ctx, x.actor, x.chain, input.Text(in.Reason), x.token)
}

type slipInput struct {
	noteInput
	CardSeen bool `json:"card_seen,omitempty" doc:"An officer has seen the card of who gets the new slip."`
}

func (x *actCall) renewSlip(in slipInput) error {
	return x.acts.RenewSlip(x.ctx, x.actor, x.chain, input.Text(in.Note), in.CardSeen, x.token)
}
