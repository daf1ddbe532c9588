package web

import (
	"cmp"
	"context"
	"net/url"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/delivery"
	"motcua/node/dossier"
	"motcua/node/idcard"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/sheet"
	"motcua/node/stamp"
	"motcua/node/text"
	"motcua/node/view"
)

// shelfPages hand out the results of other offices' dossiers.
type shelfPages struct {
	lookup *lookup
	made   *madeFiles
	shelf  *delivery.Shelf
}

const shelfPath = "/desk/returns"

func (h *shelfPages) procedure(c *call, o delivery.Offer) string {
	p, _ := h.shelf.Catalogue.Procedure(o.Procedure, o.ProcVersion)
	return cmp.Or(c.in(p.Name), o.Procedure)
}

func (h *shelfPages) list(c *call, a directory.Account, v url.Values, faults []page.Problem) error {
	all, err := h.shelf.Waiting(a)
	if err != nil {
		return err
	}
	l := c.l
	out := page.Docket{
		Form: page.Form{Once: newOnce(), Problems: faults}, Heading: l.T("delivery.shelf"), Back: c.base() + "/desk",
		Ask: &page.TillForm{
			Text: l.T("delivery.find_text"), Action: c.base() + shelfPath, Button: l.T("delivery.find"),
			Fields: page.Beside([]page.Field{
				{Name: "code", Label: l.T("track.code"), Value: v.Get("code"), Auto: "off", Focus: true},
				{Name: "number", Label: l.T("delivery.number"), Value: v.Get("number"), Auto: "off", Width: "m"},
			}, faults),
		},
		List: &page.TillList{Title: l.T("delivery.waiting"), Empty: l.T("delivery.none"), Heads: []string{
			l.T("col.code"), l.T("col.applicant"), l.T("col.procedure"), l.T("delivery.arrived"),
		}},
	}
	all, out.Pages = pagedOrWhole(c, shelfPath, "page", all)
	for _, i := range all {
		out.List.Rows = append(out.List.Rows, []page.TillCell{
			{Text: i.Offer.Code, URL: c.base() + shelfPath + "/" + i.Chain.String()}, {Text: i.Offer.Applicant},
			{Text: h.procedure(c, i.Offer), Small: h.lookup.officeName(c, directory.OfficeCode(i.Root))},
			{Text: l.Time(premises.Millis(i.Arrived))},
		})
	}
	return h.made.showOrExport(c, out)
}

// find leads to the result of a code, and has it brought here if it is elsewhere.
func (h *shelfPages) find(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	code, ok := dossier.NormalCode(stamp.CodeIn(typed(v, "code")))
	if !ok {
		return h.list(c, a, v, []page.Problem{{Field: "code", Text: c.l.T("fault.code")}})
	}
	all, err := h.shelf.Waiting(a)
	if err != nil {
		return err
	}
	for _, i := range all {
		if i.Offer.Code == code {
			return c.see(shelfPath + "/" + i.Chain.String())
		}
	}
	return h.fetch(c, a, code, v)
}

func (h *shelfPages) fetch(c *call, a directory.Account, code string, v url.Values) error {
	number := directory.NormalPhone(typed(v, "number"))
	if !directory.ValidPhone(number) {
		number = typedOrScanned(v, "number").Identity
	}
	if len(number) <= 4 || len(number) > dossier.MaxName {
		return h.list(c, a, v, []page.Problem{{Field: "number", Text: c.l.T("delivery.no_number")}})
	}
	g, own, err := h.shelf.Fetch(c.r.Context(), a, code, number)
	faults, err := ruleAsFault(c, err)
	if directory.CodeOf(err) == directory.Denied {
		faults, err = []page.Problem{{Field: "number", Text: c.l.T("delivery.unknown")}}, nil
	} else if err != nil {
		faults, err = trackFault(c.l, err)
	}
	switch {
	case err != nil:
		return err
	case faults != nil:
		return h.list(c, a, v, faults)
	case own:
		return c.see("/desk/dossiers/" + g.Chain.String())
	case !g.Ready:
		return c.seeDone(shelfPath, "not_ready")
	}
	return c.see(shelfPath + "/" + g.Chain.String())
}

func (h *shelfPages) item(c *call, a directory.Account, v url.Values, faults []page.Problem) error {
	chain, err := digest.Parse(c.r.PathValue("chain"))
	if err != nil {
		return errNotFound
	}
	at := c.base() + shelfPath + "/" + chain.String()
	out := page.Docket{
		Form: page.Form{Once: newOnce(), Problems: faults}, Heading: c.l.T("act.return"), Back: c.base() + shelfPath,
	}
	i, err := h.shelf.Item(c.r.Context(), a, chain)
	if directory.CodeOf(err) == directory.NotFound {
		out.Text, out.Buttons = c.l.T("delivery.absent"), []page.Link{{URL: at, Label: c.l.T("delivery.again")}}
		return c.show(out)
	}
	if err != nil {
		return err
	}
	out.Code, out.Over, out.Rows = i.Offer.Code, h.procedure(c, i.Offer), h.rows(c, i)
	if i.Printable(c.now()) {
		link := func(d digest.Digest) string { return at + "/" + d.String() }
		out.FilesTitle, out.Files = c.l.T("delivery.print"), fileRows(c.l, view.SafeNames(sheet.Files(i.Files())), link)
	}
	if !i.Waits() {
		out.Groups = []page.Group{returnedGroup(c, dossier.AtDesk, i.Collected)}
		return c.show(out)
	}
	fields := page.Beside(page.CollectorFields(c.l, v.Get), faults)
	fields[0].Focus, fields[1].Section = true, ""
	out.Ask = &page.TillForm{
		Title: c.l.T("delivery.collector"), Action: at, Button: c.l.T("act.return_do"),
		Fields: fields[:1:1], MoreTitle: c.l.T("delivery.proxy"), More: fields[1:],
		Hidden: []page.Row{{Label: "seen", Value: strconv.FormatUint(i.Length, 10)}},
	}
	if out.Warnings = h.warnings(c, i); i.Offer.Unsettled {
		out.Ask.Fields = append(out.Ask.Fields, page.Beside([]page.Field{unpaidField(c.l, v)}, faults)...)
	}
	return c.show(out)
}

func (h *shelfPages) warnings(c *call, i delivery.Item) (out []string) {
	root := h.lookup.officeName(c, directory.OfficeCode(i.Root))
	if i.Offer.Unsettled {
		out = append(out, c.l.T("delivery.unpaid", root))
	}
	if len(i.Offer.Parts) > 0 {
		out = append(out, c.l.T("delivery.part"))
	}
	for _, name := range i.Offer.OnPaper {
		out = append(out, c.l.T("delivery.on_paper", c.in(name), root))
	}
	return out
}

func unpaidField(l text.Lang, v url.Values) page.Field {
	return page.Field{Name: "reason", Label: l.T("fee.why_unpaid"), Max: 1000, Value: v.Get("reason")}
}

func (h *shelfPages) rows(c *call, i delivery.Item) []page.Row {
	var names []string
	for _, e := range i.Offer.Entitled {
		names = append(names, text.Address(e.Name, e.Authority.Relation))
	}
	rows := []page.Row{
		{Label: c.l.T("counter.subject"), Value: i.Offer.Applicant},
		{Label: c.l.T("label.root"), Value: h.lookup.officeName(c, directory.OfficeCode(i.Root))},
		{Label: c.l.T("act.outcome"), Value: c.l.Outcome(i.Offer.Outcome)},
		{Label: c.l.T("delivery.entitled"), Value: strings.Join(names, "\n")},
		{Label: c.l.T("delivery.arrived"), Value: c.l.Time(premises.Millis(i.Arrived))},
	}
	if i.Offer.Owed > 0 {
		rows = append(rows, page.Row{Label: c.l.T("takings.sum"), Value: c.l.T("fee.owing", c.l.Money(i.Offer.Owed))})
	}
	return rows
}

func (h *shelfPages) handOut(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	chain, err := digest.Parse(c.r.PathValue("chain"))
	if err != nil {
		return errNotFound
	}
	who, faults := typedCollector(c.l, v)
	faults = append(faults, page.Overlong(c.l, append(page.CollectorFields(c.l, v.Get), unpaidField(c.l, v))...)...)
	if faults == nil {
		seen, _ := strconv.ParseUint(v.Get("seen"), 10, 64)
		in := delivery.Handing{Collector: who, Unpaid: typed(v, "reason")}
		faults, err = ruleAsFault(c, h.shelf.HandOut(c.r.Context(), a, chain, seen, in, c.token(a, v)))
	}
	switch {
	case faults != nil || directory.CodeOf(err) == directory.NotFound:
		return h.item(c, a, v, faults)
	case err != nil:
		return err
	}
	return c.seeDone(shelfPath+"/"+chain.String(), act.Of(act.Returned).Name)
}

func (h *shelfPages) file(c *call, a directory.Account) error {
	chain, b, err := fileOfPath(c)
	if err != nil {
		return err
	}
	info, body, err := h.shelf.File(c.r.Context(), a, chain, b)
	if err != nil {
		return err
	}
	defer body.Close()
	return sendFile(c, b, info, body)
}

// typedOrScanned reads a control into which an identity number is typed, or a card is scanned.
func typedOrScanned(v url.Values, name string) idcard.Card {
	if card, err := idcard.Read(v.Get(name)); err == nil {
		return card
	}
	return idcard.Card{Identity: directory.NormalIdentity(typed(v, name))}
}

func typedCollector(l text.Lang, v url.Values) (dossier.Collector, []page.Problem) {
	card := typedOrScanned(v, "collector")
	who := dossier.Collector{Name: cmp.Or(typed(v, "collector_name"), card.Name), Identity: card.Identity}
	if who.Authority.Kind = grounds[v.Get("right")]; who.Authority.Kind == dossier.Authorised {
		who.Authority.Number = typed(v, "proof")
	} else {
		who.Authority.Relation = typed(v, "proof")
	}
	if !directory.ValidIdentity(who.Identity) {
		return who, []page.Problem{{Field: "collector", Text: l.T("delivery.no_identity")}}
	}
	return who, nil
}

// collectorFields ask at the root's desk who takes the result.
func collectorFields(x *actCall) []page.Field {
	who := page.CollectorFields(x.l, x.typed.Get)
	who[0].Optional, who[0].Hint = true, who[0].Hint+" "+x.l.T("delivery.in_person")
	return append([]page.Field{{
		Name: "item", Label: x.l.T("delivery.item"), Value: x.typed.Get("item"), Optional: true, Max: 40, Width: "m",
	}}, who...)
}

func readCollector(x *actCall) (faults []page.Problem) {
	in := inputOf[deliveryInput](x)
	in.collector, faults = typedCollector(x.l, x.typed)
	if in.collector == (dossier.Collector{}) {
		return nil
	}
	return faults
}

func (h *deliveryPages) returnResult(ctx context.Context, x *actCall, token string) error {
	return h.returns.Return(ctx, x.actor, x.shown.Chain, delivery.Handing{
		Method: x.got.method, Collector: inputOf[deliveryInput](x).collector, PostItem: typedCode(x.typed, "item"), Unpaid: x.got.reason,
	}, token)
}

func returnLead(x *actCall, key string) string {
	if b := x.shown.Bill; b != nil && !b.Settled() {
		return x.l.T("fee.unpaid", text.Lower(billTag(x.l, *b).Label))
	}
	return x.l.T(key)
}

// returnFields ask how a result is handed over, and why before the fee is settled.
func (h *deliveryPages) returnFields(x *actCall) []page.Field {
	l, v, in := x.l, x.shown, x.typed
	wish := deliveryFormOf(v).now
	out := []page.Field{page.MethodField(l, in.Get("method"))}
	if v.Intake != nil || v.Delivery.Method != "" {
		out[0] = page.MethodField(l, cmp.Or(in.Get("method"), wish.Method))
		out[0].Hint = l.T("delivery.wished", deliveryWords(x.call, wish, v.Office.Code)) + "."
		if v.Applicant.Account == "" {
			out[0].Hint += " " + l.T("counter.no_account")
		}
	}
	if v.Bill != nil && !v.Bill.Settled() {
		why := unpaidField(l, in)
		why.Hint = l.T("own_rate.why_only")
		out = append(append(out, h.fees.settleFields(x)...), why)
	}
	return out
}
