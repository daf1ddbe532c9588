package delivery

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/casework/termination"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/dossier/terms"
	"motcua/node/office"
	"motcua/node/result/delivery"
	"motcua/node/store/env"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/payment"
	"motcua/node/web/pages/portal"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// deliveryPages let a citizen choose how to get the result: in a draft, and until it is returned.
type deliveryPages struct {
	drafts  *office.Drafts
	portal  *query.Portal
	returns *delivery.Returns
	endings *termination.Service
	fees    *payment.FeeActs
}

// deliveryInput is what the fields of the acts of delivery have read.
type deliveryInput struct {
	delivery  dossier.Delivery
	collector dossier.Collector
}

func entered(x *desk.ActRequest) *deliveryInput { return desk.InputOf[deliveryInput](x) }

// anotherDesk is the method of a form that stands for collecting at another office than the root.
const anotherDesk = "elsewhere"

// deliveryForm asks how the result of a dossier is to be returned.
type deliveryForm struct {
	root    directory.OfficeCode
	now     dossier.Delivery
	address string // the applicant's own
	allowed terms.Delivery
}

func deliveryFormOf(v query.Dossier) deliveryForm {
	return deliveryForm{v.Office.Code, v.Delivery.Wished(v.Applicant, v.Intake), v.Applicant.Address, v.Terms.Delivery}
}

// deskFormOf is [deliveryFormOf] with the ways that a desk may use. A wish for another one counts as this desk.
func deskFormOf(v query.Dossier) deliveryForm {
	f := deliveryFormOf(v)
	f.allowed = present.DeskWays(v)
	if !f.offers(f.now.Method) {
		f.now = dossier.Delivery{Method: dossier.AtDesk}
	}
	return f
}

// offers tells whether the terms allow a method of the form.
func (f deliveryForm) offers(method string) bool {
	if method == anotherDesk {
		return !f.allowed.OnlyHere()
	}
	return f.allowed.Allows(dossier.Delivery{Method: method})
}

// fields show what was typed, or else the delivery that holds.
func (f deliveryForm) fields(c *site.Request, v url.Values) []ui.Field {
	method, desk, address := v.Get("method"), v.Get("desk"), v.Get("address")
	original := ui.Field{
		Name: "original", Label: c.Lang.T("delivery.original"), Hint: c.Lang.T("delivery.original_how"),
		Kind: ui.CheckField, Value: v.Get("original"), Optional: true,
	}
	if d := f.now.At(string(f.root)); len(v) == 0 {
		if d.Original {
			original.Value = "1"
		}
		if method, desk, address = cmp.Or(d.Method, dossier.AtDesk), d.Desk, cmp.Or(d.Address, f.address); desk != "" {
			method = anotherDesk
		}
	}
	root := c.Lookup.OfficeName(c, f.root)
	fields := DeliveryFields(c.Lang, root, method, address, site.DeskOptions(c, f.root, desk))
	fields = append(fields, original)

	how := ui.Named(fields, "method")
	how.Hint = c.In(f.allowed.Visit())
	how.Options = slices.DeleteFunc(how.Options, func(o ui.Option) bool { return !f.offers(o.Value) })

	unused := map[string]bool{
		"desk": !f.offers(anotherDesk), "address": !f.offers(dossier.ByPost), "original": f.allowed.OnlyHere(),
	}
	return slices.DeleteFunc(fields, func(field ui.Field) bool { return unused[field.Name] })
}

func (f deliveryForm) read(l i18n.Lang, v url.Values) (d dossier.Delivery, faults []ui.Problem) {
	unless := func(good bool, field, key string) {
		if !good {
			faults = append(faults, ui.FaultAt(l, field, key)...)
		}
	}
	desk := v.Get("desk")
	switch d.Method = v.Get("method"); d.Method {
	case anotherDesk:
		d.Method, d.Desk = dossier.AtDesk, desk
		unless(desk != "", "desk", "delivery.no_desk")
	case dossier.ByPost:
		d.Address = site.Typed(v, "address")
		unless(d.Address != "", "address", "delivery.no_address")
	default:
		unless(d.Method == dossier.AtDesk || d.Method == dossier.Electronic, "method", "fault.method")
	}
	d.Original = v.Get("original") != ""
	unless(!d.Original || d.Method != dossier.Electronic, "method", "delivery.original_online")
	unless(desk == d.Desk || desk == f.now.Desk, "method", "delivery.stray_desk")
	return d, faults
}

// serve shows the form to a citizen, or saves it and leads back.
func (f deliveryForm) serve(c *site.Request, back string, save func(dossier.Delivery) error) error {
	ask := ui.Ask{Heading: c.Lang.T("delivery.title"), Button: c.Lang.T("act.delivery_do"), Back: c.Base() + back}
	if c.R.Method != http.MethodPost {
		ask.Fields = f.fields(c, nil)
		return c.AskForm(ask, nil)
	}
	v, err := c.Post()
	if err != nil {
		return err
	}
	ask.Fields = f.fields(c, v)
	d, faults := f.read(c.Lang, v)
	if faults = append(faults, ui.Overlong(c.Lang, ask.Fields...)...); faults == nil {
		if faults, err = desk.RuleFault(c, save(d)); err != nil {
			return err
		}
	}
	if faults != nil {
		return c.AskForm(ask, faults)
	}
	return c.RedirectDone(back, action.Of(action.DeliveryChosen).Name)
}

func (h *deliveryPages) ofDraft(c *site.Request, who env.Citizen) error {
	d, err := h.drafts.View(c.R.Context(), who, c.R.PathValue("id"))
	if err != nil {
		return err
	}
	if d.Code != "" { // a reply or a correction
		return c.Redirect("/dossiers/" + d.Code + "/delivery")
	}
	save := func(to dossier.Delivery) error { return h.drafts.ChooseDelivery(c.R.Context(), who, d.ID, to) }
	back := "/drafts/" + d.ID
	if d.FormDone {
		back += "/check"
	}
	return deliveryFormOfDraft(who, d).serve(c, back, save)
}

func deliveryFormOfDraft(who env.Citizen, d query.Draft) deliveryForm {
	return deliveryForm{d.Counter.Code, d.Delivery, who.Address, d.Terms.Delivery}
}

// addTask offers the choice before the last task of a draft, with the way that holds until one is chosen.
func addTask(c *site.Request, s portal.DraftSlot[portal.Tasks]) error {
	d := s.Draft
	if d.Code != "" || d.Terms.Delivery.OnlyHere() {
		return nil
	}

	s.Page.Tasks = slices.Insert(s.Page.Tasks, len(s.Page.Tasks)-1, ui.Task{
		Name: c.Lang.T("delivery.choose"), URL: c.Base() + "/drafts/" + d.ID + "/delivery",
		Tag: site.Tag(c.Lang, "method."+cmp.Or(d.Delivery.Method, dossier.AtDesk), i18n.Quiet),
	})
	return nil
}

// sayWay lets the state of a finished dossier name the same way as its SMS.
func sayWay(c *site.Request, v query.Dossier, state *i18n.StateWords) {
	switch way := deliveryFormOf(v).now.At(string(v.Office.Code)); {
	case v.Summary().Phase == status.OnItsWay && way.Method == dossier.ByPost:
		state.Do = c.Lang.T("told.by_post")
	case v.Summary().Post == status.InThePost:
		if slices.ContainsFunc(attempts(v.History), isSentAgain) {
			state.Means = c.Lang.T("post.sent_again")
		}
		if number := trackingNumber(v.History); number != "" {
			state.Means += " " + c.Lang.T("post.head_number") + ": " + number + "."
		}
	case v.Summary().Phase != status.Ready:
	case way.Desk != "":
		state.Means = c.Lang.T("told.collect_at", c.Lookup.OfficeName(c, directory.OfficeCode(way.Desk)))
	case way.Method == dossier.ByPost:
		state.Means, state.Do = c.Lang.T("told.by_post"), ""
	case v.OnPaper():
		state.Do = c.Lang.T("by_hand.fetch")
	}
}

func (h *deliveryPages) ofDossier(c *site.Request, who env.Citizen) error {
	code, ok := dossier.NormalCode(c.R.PathValue("code"))
	if !ok {
		return site.ErrNotFound
	}
	v, err := h.portal.MyDossier(c.R.Context(), who, code)
	if err != nil {
		return err
	}
	save := func(to dossier.Delivery) error { return h.returns.ChooseMine(c.R.Context(), who, code, to) }
	return deliveryFormOf(v).serve(c, "/dossiers/"+code, save)
}

// deliveryWords say where and how a result is returned, with the address and phone of a desk.
func deliveryWords(c *site.Request, d dossier.Delivery, root directory.OfficeCode) string {
	if d.Method != "" && d.Method != dossier.AtDesk {
		return i18n.Address(c.Lang.T("method."+d.Method), d.Address)
	}
	at := cmp.Or(directory.OfficeCode(d.Desk), root)
	o := c.Lookup.Contact(c, at)
	return i18n.Address(c.Lang.T("delivery.at", c.Lookup.OfficeName(c, at)), c.In(o.Address), o.Phone)
}

// group shows the way that holds. It links to the form where there is a choice.
func (f deliveryForm) group(c *site.Request, change string) ui.Group {
	if f.allowed.OnlyHere() {
		change = ""
	}

	way := strings.TrimSpace(deliveryWords(c, f.now, f.root) + "\n" + c.In(f.allowed.Visit()))
	if f.now.Original {
		way += "\n" + c.Lang.T("delivery.original")
	}
	row := ui.Row{Label: c.Lang.T("delivery.how"), Value: way}
	return ui.Group{Title: c.Lang.T("delivery.title"), Change: change, Rows: []ui.Row{row}}
}

// deliveryGroups show how the result of a dossier will be returned, or who has collected it. Change is the address
// at which the way is changed.
func deliveryGroups(c *site.Request, v query.Dossier, change string) []ui.Group {
	if !v.Status.Ended() && !v.IsChild && !v.Chain.IsZero() {
		return []ui.Group{deliveryFormOf(v).group(c, change)}
	}
	for i, e := range slices.Backward(v.History) {
		if e.Kind != action.Returned || !v.Summary().Phase.HasResult() {
			continue
		}
		in := dossier.Collected{Desk: string(e.Office.Code), Officer: e.Actor, At: int64(e.At)}
		if by := v.History[max(0, i-1)]; by.Kind == action.Collected {
			in.Desk, in.Officer, in.At = string(by.To.Code), by.Actor, int64(by.At)
			if in.PostItem = by.Note; e.Method == dossier.AtDesk {
				in.PostItem, in.Collector.Name = "", by.Note
			}
		}
		if e.Method == dossier.ByPost {
			return []ui.Group{postedGroup(c, in, v.History[i:])}
		}
		return []ui.Group{returnedGroup(c, e.Method, in)}
	}
	return nil
}

// postedGroup is returnedGroup with what has become of the result since: the later events.
func postedGroup(c *site.Request, in dossier.Collected, later []overview.Event) ui.Group {
	var rows []ui.Row
	for _, e := range attempts(later) {
		label := label.Act(c.Lang, e.Kind)
		if isSentAgain(e) {
			label = c.Lang.T("import.is.again")
		}
		rows = append(rows, ui.Row{Label: label, Value: c.Lang.Time(e.At.Time())})
	}

	if slices.ContainsFunc(later, func(e overview.Event) bool { return e.Kind.OfPost() }) {
		in.PostItem = trackingNumber(later)
	}

	g := returnedGroup(c, dossier.ByPost, in)
	g.Rows = append(g.Rows, rows...)
	return g
}

// attempts are the events since the last return that tell an outcome, or that the result was sent again.
func attempts(history []overview.Event) (out []overview.Event) {
	for _, e := range history {
		switch {
		case e.Kind == action.Returned:
			out = nil
		case e.Kind == action.Mailed && (out == nil || !hasFailed(out[len(out)-1])): // it only gives a number
		case e.Kind.OfPost(), e.Kind == action.Collected:
			out = append(out, e)
		}
	}
	return out
}

func hasFailed(e overview.Event) bool { return e.Kind == action.Undelivered || e.Kind == action.Lost }

// isSentAgain judges an event of [attempts].
func isSentAgain(e overview.Event) bool { return e.Kind == action.Mailed }

// trackingNumber is that of the last attempt to post a result, "" if it is not known.
func trackingNumber(history []overview.Event) (number string) {
	failed := false
	for _, e := range history {
		if e.Kind == action.Returned || e.Kind == action.Mailed && failed {
			number = ""
		}
		if e.Kind.OfPost() {
			number = cmp.Or(e.Note, number)
			failed = hasFailed(e)
		}
	}
	return number
}

// returnDesk names the office whose desk returns the result.
func returnDesk(c *site.Request, v query.Dossier) (code directory.OfficeCode, name string) {
	code = cmp.Or(directory.OfficeCode(deliveryFormOf(v).now.Desk), v.Office.Code)
	return code, c.Lookup.OfficeName(c, code)
}

func arrivalLead(x *desk.ActRequest, key string) string {
	_, name := returnDesk(x.Request, x.Dossier)
	return x.Lang.T(key) + " " + x.Lang.T("arrival.desk", name)
}

// paperNews tells an office that has signed a result by hand, or holds one, where the original must go. It also
// says where to go on with a result that the post has brought back or lost.
func (h *deliveryPages) paperNews(c *site.Request, v query.Dossier) []string {
	if post := v.Summary().Post; post == status.CameBack || post == status.Lost {
		return []string{c.Lang.T("post.at_desk")}
	}

	sends := v.Summary().Phase == status.OnItsWay
	if v.IsChild && v.OnPaper() && v.Summary().Phase == status.Reported {
		heard, _ := h.returns.Heard(v.Root) // without it, the advice stands a little longer
		sends = heard.Method == ""
	}

	if code, name := returnDesk(c, v); sends && code != c.Here {
		return []string{c.Lang.T("arrival.send_to", name)}
	}
	return nil
}

func returnedGroup(c *site.Request, method string, in dossier.Collected) ui.Group {
	who := i18n.Address(in.Collector.Name, in.Collector.Authority.Relation, in.Collector.Authority.Number)
	rows := present.FilledRows(c.Lang,
		"takings.at", c.Lang.Time(env.Millis(in.At)),
		"delivery.how", deliveryWords(c, dossier.Delivery{Method: method, Desk: in.Desk}, ""),
		"delivery.collector", who, "counter.item", in.PostItem, "delivery.officer", in.Officer,
	)
	return ui.Group{Title: c.Lang.T("delivery.returned"), Rows: rows}
}

// deskDelivery is deliveryGroups at the desk. An office that has done a part shows what the root office has told it.
func (h *deliveryPages) deskDelivery(c *site.Request, v query.Dossier) ([]ui.Group, error) {
	if !v.IsChild {
		return deliveryGroups(c, v, desk.ActURL(c, v, action.DeliveryChosen)), nil
	}
	m, err := h.returns.Heard(v.Root)
	if err != nil || m.Method == "" {
		return nil, err
	}
	return []ui.Group{returnedGroup(c, m.Method, m.Collected)}, nil
}

func choiceFields(x *desk.ActRequest) []ui.Field {
	return deskFormOf(x.Dossier).fields(x.Request, x.Typed)
}

func readChoice(x *desk.ActRequest) (faults []ui.Problem) {
	entered(x).delivery, faults = deskFormOf(x.Dossier).read(x.Lang, x.Typed)
	return append(faults, present.CheckMethod(x.Request, x.Dossier, x.Typed)...)
}

func (h *deliveryPages) chooseDelivery(ctx context.Context, x *desk.ActRequest, token string) error {
	return h.returns.Choose(ctx, x.Actor, x.Dossier.Chain, entered(x).delivery, token)
}
