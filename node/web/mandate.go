package web

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/mandate"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/text"
)

// mandatePages let people give, see, use and end mandates, at the portal and at a desk.
type mandatePages struct {
	access    *mandate.Access
	catalogue premises.Catalogue
	desk      mandate.Desk
	lookup    *lookup
	register  *mandate.Register
	visits    *repeats // the numbers that officers have looked up, which stay out of addresses
}

// acting returns as whom a citizen opens the draft or dossier of an address, and refuses what the mandate does not
// include. Whatever changes a dossier needs the power to send, unless it only begins a draft.
func (h *mandatePages) acting(c *call, who premises.Citizen) (premises.Citizen, error) {
	ctx, route, needs := c.r.Context(), c.r.Pattern, directory.MaySend
	switch last := route[strings.LastIndexByte(route, '/')+1:]; {
	case strings.Contains(route, "/drafts/{id}"):
		return h.access.Draft(ctx, who, c.r.PathValue("id")), nil // sending is checked where it is done
	case !strings.Contains(route, "/dossiers/{code}") && !strings.Contains(route, "/submissions/{code}"):
		return who, nil
	case c.r.Method != http.MethodPost && last != "withdraw":
		needs = directory.MayFollow
	case last == "reply", last == "correct", last == "again":
		needs = directory.MayPrepare
	}
	who = h.access.Dossier(ctx, who, c.r.PathValue("code"))
	return who, who.May(needs)
}

func shelfURL(c *call, giver directory.AccountID) string {
	return c.base() + "/for/" + url.PathEscape(string(giver))
}

// givers link to the dossiers of those for whom a citizen acts.
func (h *mandatePages) givers(c *call, who premises.Citizen) (out []page.Link) {
	for _, role := range h.access.Roles(c.r.Context(), who) {
		link := page.Link{URL: shelfURL(c, role.ID), Label: c.l.T("mandate.shelf", role.Name)}
		if role.Agent == nil {
			link.Label = c.l.T("mandate.for_me")
		}
		if !slices.Contains(out, link) {
			out = append(out, link)
		}
	}
	return out
}

// shelf lists the drafts and dossiers of a giver.
func (h *mandatePages) shelf(c *call, who premises.Citizen) error {
	giver := c.r.PathValue("giver")
	s, err := h.access.Shelf(c.r.Context(), who, directory.AccountID(giver))
	if err != nil {
		return err
	}
	out := page.Cards{
		Heading: c.l.T("mandate.shelf", s.Giver), Lead: c.l.T("mandate.shelf_lead"), Back: c.base() + "/dossiers",
		Buttons: []page.Link{{URL: c.base() + "/search", Label: c.l.T("mine.find")}},
	}
	if !s.Complete {
		out.Warnings = []string{c.l.T("mine.asof")}
	}
	drafts := page.CardSection{Title: c.l.T("mine.drafts")}
	for _, d := range s.Drafts {
		drafts.Cards = append(drafts.Cards, page.Card{
			Title: c.in(d.Procedure.Name), URL: c.base() + "/drafts/" + d.ID,
			Lines: []string{c.name(d.Office) + " · " + c.l.T("mine.saved", c.l.Time(d.Updated))},
		})
	}
	for _, d := range s.Away {
		p, _ := h.catalogue.Procedure(d.Procedure, d.ProcVersion)
		drafts.Cards = append(drafts.Cards, page.Card{
			Title: c.in(p.Name), URL: c.r.URL.EscapedPath() + "/" + url.PathEscape(d.ID),
			Lines: []string{c.l.T("mine.saved", c.l.Time(premises.Millis(d.Updated)))},
		})
	}
	sent := page.CardSection{Title: c.l.T("mine.sent"), Empty: c.l.T("mandate.shelf_none")}
	s.Dossiers, out.Pages = paged(c, "/for/"+url.PathEscape(giver), "page", s.Dossiers)
	for _, t := range s.Dossiers {
		sent.Cards = append(sent.Cards, page.Card{
			Title: cmp.Or(c.in(t.Procedure), c.l.T("label.dossier")), URL: c.base() + "/dossiers/" + t.Code,
			Code: t.Code, Tag: page.StateTag(c.l, t.Status), Lines: []string{c.name(t.Holder)},
		})
	}
	out.Sections = []page.CardSection{drafts, sent}
	return c.show(out)
}

// bring goes on here with a giver's draft that lies at another office.
func (h *mandatePages) bring(c *call, who premises.Citizen) error {
	v, err := postedForm(c)
	if err != nil {
		return err
	}
	giver := directory.AccountID(c.r.PathValue("giver"))
	if v == nil {
		return c.askForm(page.Ask{
			Heading: c.l.T("mandate.bring"), Text: c.l.T("mandate.bring_lead"), Button: c.l.T("continue"),
			Back: shelfURL(c, giver),
		}, nil)
	}
	id, err := h.access.Bring(c.r.Context(), who, giver, c.r.PathValue("draft"))
	if err != nil {
		return err
	}
	return c.see("/drafts/" + url.PathEscape(id))
}

// powerWords are the keys of the words of the powers, from the least on.
var powerWords = []string{"mandate.follow", "mandate.prepare", "mandate.send", "mandate.manage"}

func (h *mandatePages) matter(c *call, m directory.Mandate) string {
	switch {
	case m.Procedure != "":
		p, _ := h.catalogue.Current(m.Procedure, c.date())
		return cmp.Or(c.in(p.Name), m.Procedure)
	case m.Field != "":
		return h.lookup.fieldName(c, m.Field)
	}
	return c.l.T("mandate.all")
}

// card says all of a mandate. Below is the address under which it is ended.
func (h *mandatePages) card(c *call, m directory.Mandate, below string) page.Card {
	deed := func(key string, d directory.Deed) string {
		return c.l.T(key, c.l.Time(premises.Millis(d.At)), d.Name, h.lookup.officeName(c, d.Office))
	}
	out := page.Card{
		Title: c.l.T("mandate.between", m.Agent.Name, m.Giver.Name), Code: m.Code,
		Tag: tag(c.l, "mandate.in_force", text.Good), Advice: deed("mandate.given_by", m.Given),
		Lines: []string{
			c.l.T("mandate.agent") + ": " + text.Address(m.Agent.Name, c.l.Identity(m.Agent.Identity), m.Post),
			c.l.T("mandate.matter") + ": " + h.matter(c, m),
			c.l.T(powerWords[min(m.Power, directory.MayManage)-1]),
			c.l.T("mandate.period", c.l.Day(m.Valid.From), c.l.Day(m.Valid.To)),
		},
	}
	if m.Papers {
		out.Lines = slices.Insert(out.Lines, 3, c.l.T("mandate.papers"))
	}
	switch {
	case m.Ended.At != 0 && m.Ended.Account == "":
		out.Tag, out.Advice = tag(c.l, "mandate.ended", text.Quiet), out.Advice+" "+c.l.T("mandate.lapsed")
	case m.Ended.At != 0:
		out.Tag, out.Advice = tag(c.l, "mandate.ended", text.Quiet), out.Advice+" "+deed("mandate.ended_by", m.Ended)
	case m.Over(c.date()):
		out.Tag = tag(c.l, "mandate.expired", text.Quiet)
	case !m.InForce(c.date()):
		out.Tag = tag(c.l, "mandate.later", text.Wait)
	}
	if !m.Over(c.date()) {
		out.Links = []page.Link{{URL: c.base() + below + "/" + m.Code + "/end", Label: c.l.T("mandate.end")}}
	}
	return out
}

func staleWords(c *call, l mandate.List) []string {
	switch {
	case !l.Stale:
		return nil
	case l.AsOf == 0:
		return []string{c.l.T("mandate.unknown")}
	}
	return []string{c.l.T("mandate.as_of", c.l.Time(premises.Millis(l.AsOf)))}
}

// cards is the page of the mandates by and to an identity number.
func (h *mandatePages) cards(c *call, l mandate.List, identity, at string) page.Cards {
	out := page.Cards{Heading: c.l.T("mandate.title"), Warnings: staleWords(c, l)}
	given, held := page.CardSection{Title: c.l.T("mandate.given")}, page.CardSection{Title: c.l.T("mandate.held")}
	over := page.CardSection{Title: c.l.T("mandate.over")}
	if directory.KindOf(identity) == directory.Business {
		given.Title = c.l.T("mandate.people")
	}
	if len(l.All) == 0 && !l.Stale {
		given.Empty = c.l.T("mandate.none")
	}
	slices.SortStableFunc(l.All, func(a, b directory.Mandate) int {
		return rank(a.Over(c.date())) - rank(b.Over(c.date()))
	})
	l.All, out.Pages = paged(c, at, "page", l.All)
	for _, m := range l.All {
		card, list := h.card(c, m, at), &given
		switch {
		case m.Over(c.date()):
			list = &over
		case m.Agent.Identity == identity:
			list, card.Links = &held, append(agentLinks(c, m), card.Links...)
		case m.Agent.Account == "":
			card.Advice = c.l.T("mandate.pass_code") + " " + card.Advice
		}
		list.Cards = append(list.Cards, card)
	}
	out.Sections = []page.CardSection{held, given, over}
	return out
}

func agentLinks(c *call, m directory.Mandate) []page.Link {
	if c.door == page.Desk || !m.InForce(c.date()) {
		return nil
	}
	out := []page.Link{{URL: shelfURL(c, m.Giver.Account), Label: c.l.T("mandate.open")}}
	if m.Power == directory.MayManage {
		out = append(out, page.Link{URL: c.base() + "/mandates/give?for=" + m.Code, Label: c.l.T("mandate.add")})
	}
	return out
}

func (h *mandatePages) list(c *call, who premises.Citizen) error {
	out := h.cards(c, h.register.Of(c.r.Context(), who.Account), who.Identity, "/mandates")
	out.Lead, out.Back = c.l.T("mandate.lead"), c.base()+"/dossiers"
	out.Buttons = []page.Link{
		{URL: c.base() + "/mandates/give", Label: c.l.T("mandate.give")},
		{URL: c.base() + "/mandates/take", Label: c.l.T("mandate.take")},
	}
	if next := entranceOf(c).Next; next != "" {
		out.Warnings = append(out.Warnings, c.l.T("mandate.review"))
		out.Buttons = []page.Link{{URL: next, Label: c.l.T("continue")}}
	}
	return c.show(out)
}

// reviewBefore leads the owner of a recovered account past its mandates, which a thief may have given.
func (h *mandatePages) reviewBefore(c *call, a directory.Account, next string) string {
	given := func(m directory.Mandate) bool { return !m.Over(c.date()) && !mandate.Is(a, m.Agent) }
	if !slices.ContainsFunc(h.register.Of(c.r.Context(), a).All, given) {
		return next
	}
	return page.Entrance{Lang: c.l, Next: next}.To("/mandates")
}

// besideField shows a form again with the rule that refused it. Any other error ends the request.
func besideField(c *call, form page.Ask, err error) error {
	rule, ok := errors.AsType[*dossier.Rule](err)
	if !ok {
		return err
	}
	fault := page.Problem{Text: c.in(rule.Message)}
	if slices.ContainsFunc(form.Fields, func(f page.Field) bool { return f.Name == string(rule.Code) }) {
		fault.Field = string(rule.Code)
	}
	return c.askForm(form, []page.Problem{fault})
}

func (h *mandatePages) give(c *call, who premises.Citizen) error {
	v, err := postedForm(c)
	if err != nil {
		return err
	}
	giver, most, managing := who.Name, mandate.MostPower(who.Identity), c.r.URL.Query().Get("for")
	if managing != "" {
		own, err := h.register.Of(c.r.Context(), who.Account).Find(managing)
		if err != nil {
			return err
		}
		giver, most = own.Giver.Name, directory.MaySend
	}
	form := h.termsForm(c, v, most)
	form.Text, form.Back, form.Action = c.l.T("mandate.give_lead", giver), c.base()+"/mandates", c.r.URL.RequestURI()
	if managing == "" && !who.Proved() {
		form.Help = c.l.T("mandate.unproved")
	}
	m, faults := typedTerms(c, v, form)
	if v == nil || len(faults) > 0 {
		return c.askForm(form, faults)
	}
	if err := h.register.Give(c.r.Context(), who.Account, managing, m, v.Get("once")); err != nil {
		return besideField(c, form, err)
	}
	return c.seeDone("/mandates", "mandate_given")
}

// The matters that are no field of work. No field has such an id.
const everyMatter, oneMatter = "*", "#"

// termsForm asks for agent, matter, power and time. V is nil at first.
func (h *mandatePages) termsForm(c *call, v url.Values, most directory.Power) page.Ask {
	l, was := c.l, typedAll(v)
	if v == nil {
		was["from"] = l.Day(c.date())
		was["until"] = l.Date(c.now().AddDate(1, 0, 0))
	}
	matter := page.Field{Name: "matter", Label: l.T("mandate.matter"), Kind: page.SelectField,
		Section: l.T("mandate.what")}
	power := page.Field{Name: "power", Label: l.T("mandate.power"), Kind: page.RadioField}
	option := func(f *page.Field, value, label string) {
		f.Options = append(f.Options, page.Option{Value: value, Label: label, Chosen: was[f.Name] == value})
	}
	option(&matter, everyMatter, l.T("mandate.all"))
	option(&matter, oneMatter, l.T("mandate.one"))
	for _, f := range h.catalogue.Fields(c.date()) {
		option(&matter, f.ID, c.in(f.Name))
	}
	for _, key := range powerWords[:most] {
		option(&power, strings.TrimPrefix(key, "mandate."), l.T(key))
	}
	fields := append(page.PersonFields(l, was, false), []page.Field{
		{Name: "post", Label: l.T("counter.relation"), Kind: page.TextField, Value: was["post"], Optional: true,
			MaxBytes: directory.MaxAccountName},
		matter,
		{Name: "procedure", Label: l.T("mandate.procedure"), Hint: l.T("mandate.procedure_hint"), Kind: page.TextField,
			Value: was["procedure"], Optional: true, Width: "s"},
		power,
		{Name: "papers", Label: l.T("mandate.papers"), Kind: page.CheckField, Value: was["papers"]},
		dayField(l, "from", l.T("mandate.from"), was["from"]), dayField(l, "until", l.T("mandate.until"), was["until"]),
	}...)
	fields[0].Section = l.T("mandate.agent")
	return page.Ask{
		Heading: l.T("mandate.give"), Button: l.T("mandate.give"), Fields: fields,
	}
}

// typedTerms reads the form of a mandate, which may be nil.
func typedTerms(c *call, v url.Values, form page.Ask) (m directory.Mandate, _ []page.Problem) {
	if v == nil {
		return m, nil
	}
	identity, badIdentity := typedIdentity(c.l, v)
	from, badFrom := typedDay(c.l, v, "from")
	until, badUntil := typedDay(c.l, v, "until")
	m = directory.Mandate{
		Agent: directory.Party{Name: typed(v, "name"), Identity: identity}, Post: typed(v, "post"),
		Procedure: typedCode(v, "procedure"), Papers: v.Get("papers") != "",
		Valid: directory.Period{From: from, To: until},
		Power: directory.Power(1 + slices.Index(powerWords, "mandate."+v.Get("power"))),
	}
	matter := v.Get("matter")
	if matter != everyMatter && matter != oneMatter {
		m.Field = matter
	}
	return m, slices.Concat(page.Overlong(c.l, form.Fields...),
		faultIf(m.Agent.Name == "", "name", c.l.T("mandate.no_name")), badIdentity,
		faultIf(m.Procedure == "" && (matter == "" || matter == oneMatter), "matter", c.l.T("mandate.no_matter")),
		faultIf(m.Power == 0, "power", c.l.T("mandate.no_power")), badFrom, badUntil)
}

func (h *mandatePages) takeUp(c *call, who premises.Citizen) error {
	v, err := postedForm(c)
	if err != nil {
		return err
	}
	form := page.Ask{
		Heading: c.l.T("mandate.take"), Text: c.l.T("mandate.take_lead"), Button: c.l.T("continue"),
		Back: c.base() + "/mandates", Fields: []page.Field{{
			Name: "code", Label: c.l.T("mandate.code"), Hint: "UQ-XXXX-XXXX-XXXX", Kind: page.TextField,
			Value: typed(v, "code"), Width: "m", Auto: "off",
		}},
	}
	if v == nil {
		return c.askForm(form, nil)
	}
	if err := h.register.TakeUp(c.r.Context(), who.Account, v.Get("code")); err != nil {
		return besideField(c, form, err)
	}
	return c.seeDone("/mandates", "mandate_taken")
}

func (h *mandatePages) end(c *call, who premises.Citizen) error {
	return h.askEnd(c, h.register.Of(c.r.Context(), who.Account), "/mandates",
		func(ctx context.Context, code string) error { return h.register.End(ctx, who.Account, code) })
}

// askEnd asks whether to end the mandate of the address, and does.
func (h *mandatePages) askEnd(c *call, l mandate.List, back string, end func(context.Context, string) error) error {
	v, errForm := postedForm(c)
	m, err := l.Find(c.r.PathValue("mandate"))
	if err = cmp.Or(errForm, err); err != nil {
		return err
	}
	form := page.Ask{
		Heading: c.l.T("mandate.end"), Text: c.l.T("mandate.end_lead", m.Agent.Name, m.Giver.Name, h.matter(c, m)),
		Help: c.l.T("mandate.end_help"), Button: c.l.T("mandate.end"), Danger: true, Back: c.base() + back,
	}
	if v == nil {
		return c.askForm(form, nil)
	}
	if err := end(c.r.Context(), m.Code); err != nil {
		return besideField(c, form, err)
	}
	return c.seeDone(back, "mandate_ended")
}
