package web

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/directory/fold"
	"motcua/node/act"
	"motcua/node/delivery"
	"motcua/node/dossier"
	"motcua/node/ending"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/text"
	"motcua/node/view"
)

// deliveryPages let a citizen choose how to get the result: in a draft, and until it is returned.
type deliveryPages struct {
	drafts  *office.Drafts
	portal  *view.Portal
	returns *delivery.Returns
	endings *ending.Endings
	fees    *feeActs
}

// deliveryInput is what the fields of the acts of delivery have read.
type deliveryInput struct {
	delivery  dossier.Delivery
	collector dossier.Collector
}

// anotherDesk is the method of a form that stands for collecting at another office than the root.
const anotherDesk = "elsewhere"

// deskOptions are the open offices with a node, but one, by the name of their place.
func deskOptions(c *call, but directory.OfficeCode, chosen string) (out []page.Option) {
	for _, o := range c.lookup.offices.Offices(c.date()) {
		if code := string(o.Code); o.Code != but && c.lookup.enrolled(c, o.Code) {
			name := text.Upper(c.in(cmp.Or(o.PlaceOn(c.date()), o.NameOn(c.date()))))
			out = append(out, page.Option{Value: code, Label: name + " (" + code + ")", Chosen: code == chosen})
		}
	}
	slices.SortFunc(out, func(a, b page.Option) int { return cmp.Compare(fold.Plain(a.Label), fold.Plain(b.Label)) })
	return out
}

// deliveryForm asks how the result of a dossier is to be returned.
type deliveryForm struct {
	root    directory.OfficeCode
	now     dossier.Delivery
	address string // the applicant's own
}

func deliveryFormOf(v view.Dossier) deliveryForm {
	return deliveryForm{v.Office.Code, v.Delivery.Wished(v.Applicant, v.Intake), v.Applicant.Address}
}

// fields show what was typed, or else the delivery that holds.
func (f deliveryForm) fields(c *call, v url.Values) []page.Field {
	method, desk, address := v.Get("method"), v.Get("desk"), v.Get("address")
	if d := f.now.At(string(f.root)); len(v) == 0 {
		if method, desk, address = cmp.Or(d.Method, dossier.AtDesk), d.Desk, cmp.Or(d.Address, f.address); desk != "" {
			method = anotherDesk
		}
	}
	root := c.lookup.officeName(c, f.root)
	return page.DeliveryFields(c.l, root, method, address, deskOptions(c, f.root, desk))
}

func (f deliveryForm) read(l text.Lang, v url.Values) (d dossier.Delivery, faults []page.Problem) {
	unless := func(good bool, field, key string) {
		if !good {
			faults = append(faults, page.Problem{Field: field, Text: l.T(key)})
		}
	}
	desk := v.Get("desk")
	switch d.Method = v.Get("method"); d.Method {
	case anotherDesk:
		d.Method, d.Desk = dossier.AtDesk, desk
		unless(desk != "", "desk", "delivery.no_desk")
	case dossier.ByPost:
		d.Address = typed(v, "address")
		unless(d.Address != "", "address", "delivery.no_address")
	default:
		unless(d.Method == dossier.AtDesk || d.Method == dossier.Electronic, "method", "fault.method")
	}
	unless(desk == d.Desk || desk == f.now.Desk, "method", "delivery.stray_desk")
	return d, faults
}

// serve shows the form to a citizen, or saves it and leads back.
func (f deliveryForm) serve(c *call, back string, save func(dossier.Delivery) error) error {
	ask := page.Ask{Heading: c.l.T("delivery.title"), Button: c.l.T("act.delivery_do"), Back: c.base() + back}
	if c.r.Method != http.MethodPost {
		ask.Fields = f.fields(c, nil)
		return c.askForm(ask, nil)
	}
	v, err := c.post()
	if err != nil {
		return err
	}
	ask.Fields = f.fields(c, v)
	d, faults := f.read(c.l, v)
	if faults = append(faults, page.Overlong(c.l, ask.Fields...)...); faults == nil {
		if faults, err = ruleAsFault(c, save(d)); err != nil {
			return err
		}
	}
	if faults != nil {
		return c.askForm(ask, faults)
	}
	return c.seeDone(back, act.Of(act.DeliveryChosen).Name)
}

// ruleAsFault puts any rule on the form: beside its control, or above all.
func ruleAsFault(c *call, err error) ([]page.Problem, error) {
	if why, ok := errors.AsType[*dossier.Rule](err); ok {
		return []page.Problem{{Field: ruleControls[why.Code], Text: c.in(why.Message)}}, nil
	}
	return nil, err
}

func (h *deliveryPages) ofDraft(c *call, who premises.Citizen) error {
	d, err := h.drafts.View(c.r.Context(), who, c.r.PathValue("id"))
	if err != nil {
		return err
	}
	if d.Code != "" { // a reply or a correction
		return c.see("/dossiers/" + d.Code + "/delivery")
	}
	save := func(to dossier.Delivery) error { return h.drafts.ChooseDelivery(c.r.Context(), who, d.ID, to) }
	return deliveryForm{d.Office.Code, d.Delivery, who.Address}.serve(c, "/drafts/"+d.ID+"/check", save)
}

func (h *deliveryPages) ofDossier(c *call, who premises.Citizen) error {
	code, ok := dossier.NormalCode(c.r.PathValue("code"))
	if !ok {
		return errNotFound
	}
	v, err := h.portal.MyDossier(c.r.Context(), who, code)
	if err != nil {
		return err
	}
	save := func(to dossier.Delivery) error { return h.returns.ChooseMine(c.r.Context(), who, code, to) }
	return deliveryFormOf(v).serve(c, "/dossiers/"+code, save)
}

// deliveryWords say where and how a result is returned, with the address and phone of a desk.
func deliveryWords(c *call, d dossier.Delivery, root directory.OfficeCode) string {
	if d.Method != "" && d.Method != dossier.AtDesk {
		return text.Address(c.l.T("method."+d.Method), d.Address)
	}
	at := cmp.Or(directory.OfficeCode(d.Desk), root)
	o, _ := c.lookup.offices.Office(at)
	return text.Address(c.l.T("delivery.at", c.lookup.officeName(c, at)), c.in(o.Address), o.Phone)
}

func deliveryGroup(c *call, d dossier.Delivery, root directory.OfficeCode, change string) page.Group {
	row := page.Row{Label: c.l.T("delivery.how"), Value: deliveryWords(c, d, root)}
	return page.Group{Title: c.l.T("delivery.title"), Change: change, Rows: []page.Row{row}}
}

// deliveryGroups show how the result of a dossier will be returned, or who has collected it. Change is the address
// at which the way is changed.
func deliveryGroups(c *call, v view.Dossier, change string) []page.Group {
	if !v.Status.Ended() && !v.IsChild && !v.Chain.IsZero() {
		return []page.Group{deliveryGroup(c, deliveryFormOf(v).now, v.Office.Code, change)}
	}
	for i, e := range slices.Backward(v.History) {
		if e.Kind != act.Returned || v.Status != dossier.StatusReturned {
			continue
		}
		in := dossier.Collected{Desk: string(e.Office.Code), Officer: e.Actor, At: int64(e.At)}
		if by := v.History[max(0, i-1)]; by.Kind == act.Collected {
			in.Desk, in.Officer, in.At = string(by.To.Code), by.Actor, int64(by.At)
			if in.PostItem = by.Note; e.Method == dossier.AtDesk {
				in.PostItem, in.Collector.Name = "", by.Note
			}
		}
		return []page.Group{returnedGroup(c, e.Method, in)}
	}
	return nil
}

func returnedGroup(c *call, method string, in dossier.Collected) page.Group {
	who := text.Address(in.Collector.Name, in.Collector.Authority.Relation, in.Collector.Authority.Number)
	rows := []page.Row{
		{Label: c.l.T("takings.at"), Value: c.l.Time(premises.Millis(in.At))},
		{Label: c.l.T("delivery.how"), Value: deliveryWords(c, dossier.Delivery{Method: method, Desk: in.Desk}, "")},
		{Label: c.l.T("delivery.collector"), Value: who},
		{Label: c.l.T("counter.item"), Value: in.PostItem},
		{Label: c.l.T("delivery.officer"), Value: in.Officer},
	}
	rows = slices.DeleteFunc(rows, func(r page.Row) bool { return r.Value == "" })
	return page.Group{Title: c.l.T("delivery.returned"), Rows: rows}
}

// deskDelivery is deliveryGroups at the desk. An office that has done a part shows what the root office has told it.
func (h *deliveryPages) deskDelivery(c *call, v view.Dossier) ([]page.Group, error) {
	if !v.IsChild {
		return deliveryGroups(c, v, actURL(c, v, act.DeliveryChosen)), nil
	}
	m, err := h.returns.Heard(v.Root)
	if err != nil || m.Method == "" {
		return nil, err
	}
	return []page.Group{returnedGroup(c, m.Method, m.Collected)}, nil
}

func choiceFields(x *actCall) []page.Field { return deliveryFormOf(x.shown).fields(x.call, x.typed) }

func readChoice(x *actCall) (faults []page.Problem) {
	inputOf[deliveryInput](x).delivery, faults = deliveryFormOf(x.shown).read(x.l, x.typed)
	return faults
}

func (h *deliveryPages) chooseDelivery(ctx context.Context, x *actCall, token string) error {
	return h.returns.Choose(ctx, x.actor, x.shown.Chain, inputOf[deliveryInput](x).delivery, token)
}
