package delivery

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"slices"
	"strconv"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/dualcontrol"
	"motcua/node/casework/filing"
	"motcua/node/casework/query"
	"motcua/node/document/idcard"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/result/delivery"
	"motcua/node/store/env"
	"motcua/node/web/pages/account"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/payment"
	"motcua/node/web/pages/portal"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The shelf has the results of other offices' dossiers that are collected at this desk. They stand on the page of
// [returnPages], beside the office's own.

const shelfPath = "/desk/returns"

func rootOf(c *site.Request, i delivery.Item) string {
	return c.Lookup.OfficeName(c, directory.OfficeCode(i.Root))
}

func (h *returnPages) procedure(c *site.Request, o delivery.Offer) string {
	p, _ := h.shelf.Catalogue.Procedure(o.Procedure, o.ProcVersion)
	return cmp.Or(c.Short(p), o.Procedure)
}

// fetchForm asks for the code and a number of a dossier whose result is to be sent to this desk.
func fetchForm(c *site.Request, v url.Values, faults []ui.Problem) *ui.TillForm {
	l, hasCode := c.Lang, v.Get("code") != ""
	return &ui.TillForm{
		Title: l.T("delivery.shelf"), Text: l.T("delivery.find_text"), Action: c.Base() + shelfPath,
		Button: l.T("delivery.find"),
		Fields: ui.Beside([]ui.Field{
			{Name: "code", Label: l.T("track.code"), Value: v.Get("code"), Auto: "off", Focus: !hasCode},
			{Name: "number", Label: l.T("delivery.number"), Value: v.Get("number"), Auto: "off", Focus: hasCode},
			{Name: "secret", Label: l.T("delivery.secret"), Hint: l.T("delivery.secret_hint"), Auto: "off", Optional: true},
		}, faults),
	}
}

// askFetch shows the page with that form.
func (h *returnPages) askFetch(c *site.Request, a directory.Account, v url.Values, faults []ui.Problem) error {
	r := h.begin(c, a)
	r.page.Fetch, r.page.Problems = fetchForm(c, v, faults), faults
	return r.show()
}

// findSent leads to the result of a code, and has it brought here if it is elsewhere.
func (h *returnPages) findSent(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	code, ok := dossier.NormalCode(signedqr.CodeIn(site.Typed(v, "code")))
	if !ok {
		return h.askFetch(c, a, v, ui.FaultAt(c.Lang, "code", "fault.code"))
	}
	all, err := h.shelf.Waiting(a)
	if err != nil {
		return err
	}
	for _, i := range all {
		if i.Offer.Code == code {
			return c.Redirect(shelfPath + "/" + i.Chain.String())
		}
	}
	return h.fetch(c, a, code, v)
}

func (h *returnPages) fetch(c *site.Request, a directory.Account, code string, v url.Values) error {
	number := directory.NormalPhone(site.Typed(v, "number"))
	if !directory.ValidPhone(number) {
		number = typedOrScanned(v, "number").Identity
	}
	if len(number) <= 4 || len(number) > dossier.MaxName {
		return h.askFetch(c, a, v, ui.FaultAt(c.Lang, "number", "delivery.no_number"))
	}

	g, own, err := h.shelf.Fetch(c.R.Context(), a, code, number, func(ask func() error) error {
		return h.allowFetch(c, a, filing.Proof{Code: code, Secret: site.TypedCode(v, "secret")}, number, ask)
	})
	if errors.Is(err, account.ErrAsked) {
		return nil
	}
	if errors.Is(err, errWrongSecret) {
		return h.askFetch(c, a, v, ui.FaultAt(c.Lang, "secret", "delivery.wrong_secret"))
	}

	faults, err := desk.RuleFault(c, err)
	if directory.CodeOf(err) == directory.Denied {
		faults, err = ui.FaultAt(c.Lang, "number", "delivery.unknown"), nil
	} else if directory.CodeOf(err) == directory.Exhausted && directory.ValidIdentity(number) {
		faults, err = ui.FaultAt(c.Lang, "number", "delivery.use_phone"), nil
	} else if err != nil {
		faults, err = portal.TrackFault(c.Lang, err)
	}
	switch {
	case err != nil:
		return err
	case faults != nil:
		return h.askFetch(c, a, v, faults)
	case own:
		return c.Redirect(returnPath + "?dossier=" + g.Chain.String())
	case !g.Ready:
		return c.RedirectDone(returnPath, "not_ready")
	}
	return c.Redirect(shelfPath + "/" + g.Chain.String())
}

var errWrongSecret = errors.New("the secret does not open the dossier")

// allowFetch asks another office for a result if the slip's secret fits. Without one, the person's code or a second
// officer confirms it.
func (h *returnPages) allowFetch(
	c *site.Request, a directory.Account, slip filing.Proof, number string, ask func() error,
) error {
	if slip.Secret == "" {
		action := dualcontrol.Action{Kind: dualcontrol.FetchResult, Detail: i18n.Address(slip.Code, number)}
		if !directory.ValidPhone(number) {
			action.Identity = number
		}
		return h.behalf.Do(c, a, action, ask)
	}

	found, err := h.guests.Open(c.R.Context(), slip, "")
	if directory.CodeOf(err) == directory.Denied || err == nil && !found.BySecret {
		return errWrongSecret
	}
	if err != nil {
		return err
	}
	return ask()
}

func (h *returnPages) item(c *site.Request, a directory.Account, v url.Values, faults []ui.Problem) error {
	chain, err := c.PathDigest("chain")
	if err != nil {
		return err
	}
	r := h.begin(c, a)
	r.typed, r.page.Problems = v, faults
	if err := r.chooseSent(chain); err != nil {
		return err
	}
	return r.show()
}

// chooseSent puts a result of the shelf on the page.
func (r *returning) chooseSent(chain digest.Digest) error {
	at := r.Base() + r.within(shelfPath+"/"+chain.String(), url.Values{})
	i, err := r.shelf.Item(r.R.Context(), r.actor, chain)
	if directory.CodeOf(err) == directory.NotFound {
		r.page.Chosen = &Handover{
			Name: r.Lang.T("delivery.shelf"), Warnings: []string{r.Lang.T("delivery.absent")},
			Again: ui.Link{URL: at, Label: r.Lang.T("delivery.again")},
		}
		return nil
	}
	if err != nil {
		return err
	}
	out := &Handover{
		Name: i.Offer.Applicant, Procedure: r.procedure(r.Request, i.Offer), Code: ui.Link{Label: i.Offer.Code},
		Tag: shelfTag(r.Lang, i), Rows: shelfRows(r.Request, i), Files: sentFiles(r.Request, i),
	}
	r.chosen, r.identity, r.page.Chosen = chain, identityOf(i.Offer), out
	r.entitled = i.Offer.Entitled
	if !i.Waits() {
		out.Tag = ui.PhaseTag(r.Lang, status.Returned)
		out.Rows = append(out.Rows, returnedGroup(r.Request, dossier.AtDesk, i.Collected).Rows...)
		for _, record := range desk.WithWarned(r.Request, r.desk.Ledger, chain, nil) {
			out.Rows = append(out.Rows, ui.Row{Label: record.Title, Value: record.Note})
		}
		return nil
	}
	if i.AwaitsPaper() {
		out.Again = r.Link(arrivalPath, "act.confirm_arrival")
	}

	typed := r.filledIn(dossier.AtDesk)
	fields := CollectorFields(r.Lang, typed.Get)
	if i.Offer.Unsettled {
		fields = append(fields, unpaidField(r.Lang, typed))
	}
	if i.Offer.Owed > 0 {
		out.Owed = r.Lang.T("fee.owing", r.Lang.Money(i.Offer.Owed))
	} else if i.Offer.Unsettled {
		out.Owed = r.Lang.T("till.open")
	}
	out.arrange(fields, r.page.Problems)
	out.Action, out.Button, out.Warnings = at, r.Lang.T("act.return_do"), shelfWarnings(r.Request, i)
	against, whole := r.shelf.WarningsOf(r.R.Context(), r.actor, i)
	out.Against = ui.WarningsOf(r.Lang, against)
	if !whole {
		out.Warnings = append(out.Warnings, r.Lang.T("delivery.warnings_unknown", rootOf(r.Request, i)))
	}
	out.Hidden = ui.Hidden("seen", strconv.FormatUint(i.Length, 10))
	return nil
}

func shelfTag(l i18n.Lang, i delivery.Item) ui.Tag {
	if i.AwaitsPaper() {
		return ui.PhaseTag(l, status.OnItsWay)
	}
	return ui.PhaseTag(l, status.Ready)
}

// identityOf is the number of the first person who may collect a result, "" for none.
func identityOf(o delivery.Offer) string {
	if len(o.Entitled) == 0 {
		return ""
	}
	return o.Entitled[0].Identity
}

func sentFiles(c *site.Request, i delivery.Item) []ui.Download {
	if !i.Printable(c.Now()) {
		return nil
	}
	link := func(d digest.Digest) string { return c.Base() + shelfPath + "/" + i.Chain.String() + "/" + d.String() }
	return present.FileRows(c, query.SafeNames(overview.Files(i.Files())), link)
}

// giveSent is [returning.give] for a result of the shelf.
func (r *returning) giveSent(i delivery.Item) (identity string) {
	if i.Collected.At == 0 {
		return ""
	}
	out := ui.Given{
		Heading: r.Lang.T("return.done"), Code: i.Offer.Code, URL: r.Base() + shelfPath + "/" + i.Chain.String(),
		Facts: []string{i.Offer.Applicant, r.procedure(r.Request, i.Offer)},
	}
	for _, f := range sentFiles(r.Request, i) {
		out.Links = append(out.Links, ui.Link{URL: f.URL, Label: f.Name})
	}
	r.page.Given = []ui.Given{out}
	return identityOf(i.Offer)
}

func shelfWarnings(c *site.Request, i delivery.Item) (out []string) {
	root := rootOf(c, i)
	if i.Offer.Unsettled {
		out = append(out, c.Lang.T("delivery.unpaid", root))
	}
	if len(i.Offer.Parts) > 0 {
		out = append(out, c.Lang.T("delivery.part"))
	}
	if slices.ContainsFunc(i.Offer.Results, dossier.Attachment.OnPaper) {
		out = append(out, c.Lang.T("by_hand.at_other_desk", root))
	}
	for _, name := range i.Offer.OnPaper {
		out = append(out, c.Lang.T("delivery.on_paper", c.In(name), root))
	}
	return out
}

func unpaidField(l i18n.Lang, v url.Values) ui.Field {
	return ui.Field{Name: "reason", Label: l.T("fee.why_unpaid"), Max: 1000, Value: v.Get("reason")}
}

func shelfRows(c *site.Request, i delivery.Item) []ui.Row {
	return []ui.Row{
		{Label: c.Lang.T("label.root"), Value: rootOf(c, i)},
		{Label: c.Lang.T("act.outcome"), Value: label.Outcome(c.Lang, i.Offer.Outcome)},
		entitledRow(c.Lang, i.Offer.Entitled),
		{Label: c.Lang.T("delivery.arrived"), Value: c.Lang.Time(env.Millis(i.Arrived))},
	}
}

func (h *returnPages) handOut(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	chain, err := c.PathDigest("chain")
	if err != nil {
		return err
	}
	who, faults := typedCollector(c.Lang, v)
	faults = append(faults, ui.Overlong(c.Lang, append(CollectorFields(c.Lang, v.Get), unpaidField(c.Lang, v))...)...)
	if faults == nil {
		seen, _ := strconv.ParseUint(v.Get("seen"), 10, 64)
		in := delivery.Handing{Collector: who, Unpaid: site.Typed(v, "reason")}
		faults, err = desk.RuleFault(c, h.shelf.HandOut(desk.Showing(c, a, v), a, chain, seen, in, c.Token(a, v)))
	}
	switch {
	case faults != nil || directory.CodeOf(err) == directory.NotFound:
		return h.item(c, a, v, faults)
	case err != nil:
		return err
	}
	return h.begin(c, a).seeDone(chain)
}

func (h *returnPages) file(c *site.Request, a directory.Account) error {
	chain, b, err := desk.FileOfPath(c)
	if err != nil {
		return err
	}
	info, body, err := h.shelf.File(c.R.Context(), a, chain, b)
	if err != nil {
		return err
	}
	defer body.Close()
	return site.SendFile(c, b, info, body)
}

// typedOrScanned reads a control into which an identity number is typed, or a card is scanned.
func typedOrScanned(v url.Values, name string) idcard.Card {
	if card, err := idcard.Read(v.Get(name)); err == nil {
		return card
	}
	return idcard.Card{Identity: directory.NormalIdentity(site.Typed(v, name))}
}

func typedCollector(l i18n.Lang, v url.Values) (dossier.Collector, []ui.Problem) {
	card := typedOrScanned(v, "collector")
	who := dossier.Collector{Name: cmp.Or(site.Typed(v, "collector_name"), card.Name), Identity: card.Identity}
	if who.Authority.Kind = present.Grounds[v.Get("right")]; who.Authority.Kind == dossier.Authorised {
		who.Authority.Number = site.Typed(v, "proof")
	} else {
		who.Authority.Relation = site.Typed(v, "proof")
	}
	if !directory.ValidIdentity(who.Identity) {
		return who, ui.FaultAt(l, "collector", "delivery.no_identity")
	}
	return who, nil
}

// collectorFields ask at the root's desk who takes the result.
func collectorFields(x *desk.ActRequest) []ui.Field {
	fields := handingFields(x.Lang, x.Typed)
	if x.Dossier.Terms.Delivery.AgainstCard && x.Dossier.Outcome != dossier.Rejected {
		who := ui.Named(fields, "collector")
		who.Optional, who.Hint = false, x.Lang.T("delivery.needs_card")
	}
	return fields
}

func handingFields(l i18n.Lang, typed url.Values) []ui.Field {
	who := CollectorFields(l, typed.Get)
	who[0].Optional, who[0].Hint = true, who[0].Hint+" "+l.T("delivery.in_person")
	item := ui.Field{Name: "item", Label: l.T("delivery.item"), Optional: true, Max: 40, Width: "m"}
	return append([]ui.Field{numberField(l, item, typed)}, who...)
}

func readCollector(x *desk.ActRequest) (faults []ui.Problem) {
	in := entered(x)
	in.collector, faults = typedCollector(x.Lang, x.Typed)
	if in.collector == (dossier.Collector{}) {
		faults = nil
	}
	return append(faults, numberDoubt(x.Lang, x.Typed, "item")...)
}

func (h *deliveryPages) returnResult(ctx context.Context, x *desk.ActRequest, token string) error {
	return h.returns.Return(ctx, x.Actor, x.Dossier.Chain, delivery.Handing{
		Method: x.Input.Method, Collector: entered(x).collector,
		PostItem: site.TypedCode(x.Typed, "item"), Unpaid: x.Input.Reason,
	}, token)
}

func returnLead(x *desk.ActRequest, key string) string {
	lead := x.Lang.T(key)
	if waitsForFee(&x.Dossier) {
		lead = x.Lang.T("fee.unpaid", i18n.Lower(payment.BillTag(x.Lang, *x.Dossier.Bill).Label))
	}
	if x.Dossier.Summary().Phase == status.OnItsWay {
		lead = x.Lang.T("arrival.not_yet") + " " + lead
	}
	return lead
}

// returnFields ask how a result is handed over, and why before the fee is settled.
func (h *deliveryPages) returnFields(x *desk.ActRequest) []ui.Field {
	l, v, in := x.Lang, x.Dossier, x.Typed
	wish := deskFormOf(v).now
	out := []ui.Field{present.MethodField(x.Request, v, in.Get("method"))}
	if v.Intake != nil || v.Delivery.Method != "" {
		out[0] = present.MethodField(x.Request, v, cmp.Or(in.Get("method"), wish.Method))
		out[0].Hint = l.T("delivery.wished", deliveryWords(x.Request, wish, v.Office.Code)) + "."
	}
	out = append(out, h.fees.SettleFields(x)...)
	if waitsForFee(&v) {
		why := unpaidField(l, in)
		why.Hint = l.T("own_rate.why_only")
		out = append(out, why)
	}
	return out
}

// waitsForFee tells whether a result needs its fee settled, or a reason. A rejection needs neither.
func waitsForFee(v *query.Dossier) bool {
	facts := v.HeadlineFacts()
	return v.Bill != nil && !v.Bill.Settled() && (facts.Outcome != dossier.Rejected || facts.Mixed)
}

func readReturn(x *desk.ActRequest) []ui.Problem {
	return append(payment.ReadMethod(x), present.CheckMethod(x.Request, x.Dossier, x.Typed)...)
}
