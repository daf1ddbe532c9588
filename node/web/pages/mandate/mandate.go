package mandate

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/casework/mandate"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/headline"
	"motcua/node/store/env"
	"motcua/node/web/pages/account"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// mandatePages let people give, see, use and end mandates, at the portal and at a desk.
type mandatePages struct {
	behalf    *account.BehalfPages
	access    *mandate.Access
	catalogue env.Catalogue
	Desk      mandate.Desk
	portal    *query.Portal
	register  *mandate.Register
	visits    *site.Repeats // the numbers that officers have looked up, which stay out of addresses
}

// acting returns as whom a citizen opens the draft or dossier of an address, and refuses what the mandate does not
// include. Whatever changes a dossier needs the power to send, unless it only begins a draft.
func (h *mandatePages) acting(c *site.Request, who env.Citizen) (env.Citizen, error) {
	ctx, route, needs := c.R.Context(), c.R.Pattern, directory.MaySend
	switch last := route[strings.LastIndexByte(route, '/')+1:]; {
	case strings.Contains(route, "/drafts/{id}"):
		return h.access.Draft(ctx, who, c.R.PathValue("id")), nil // sending is checked where it is done
	case !strings.Contains(route, "/dossiers/{code}") && !strings.Contains(route, "/submissions/{code}"):
		return who, nil
	case c.R.Method != http.MethodPost && last != "withdraw":
		needs = directory.MayFollow
	case last == "reply", last == "correct", last == "again":
		needs = directory.MayPrepare
	}
	who = h.access.Dossier(ctx, who, c.R.PathValue("code"))
	return who, who.May(needs)
}

func shelfURL(c *site.Request, giver directory.AccountID) string {
	return c.Base() + "/for/" + url.PathEscape(string(giver))
}

// givers link to the dossiers of those for whom a citizen acts.
func (h *mandatePages) givers(c *site.Request, who env.Citizen) (out []ui.Link) {
	for _, role := range h.access.ShownRoles(c.R.Context(), who) {
		link := ui.Link{URL: shelfURL(c, role.ID), Label: c.Lang.T("mandate.shelf", role.Name)}
		if role.Agent == nil {
			link.Label = c.Lang.T("mandate.for_me")
		}
		if !slices.Contains(out, link) {
			out = append(out, link)
		}
	}
	return out
}

// shelf lists the drafts and dossiers of a giver.
func (h *mandatePages) shelf(c *site.Request, who env.Citizen) error {
	giver := c.R.PathValue("giver")
	s, err := h.access.Shelf(c.R.Context(), who, directory.AccountID(giver))
	if err != nil {
		return err
	}
	out := ui.Cards{
		Heading: c.Lang.T("mandate.shelf", s.Giver), Lead: c.Lang.T("mandate.shelf_lead"), Back: c.Base() + "/dossiers",
		Buttons: []ui.Link{c.Link("/search", "mine.find")},
	}
	if !s.Complete {
		out.Warnings = []string{c.Lang.T("mine.asof")}
	}
	drafts := ui.CardSection{Title: c.Lang.T("mine.drafts")}
	for _, d := range s.Drafts {
		drafts.Cards = append(drafts.Cards, ui.Card{
			Title: c.Short(d.Procedure), URL: c.Base() + "/drafts/" + d.ID,
			Lines: []string{c.OfficeName(d.Office) + " · " + c.Lang.T("mine.saved", c.Lang.Time(d.Updated))},
		})
	}
	for _, d := range s.Away {
		p, _ := h.catalogue.Procedure(d.Procedure, d.ProcVersion)
		drafts.Cards = append(drafts.Cards, ui.Card{
			Title: c.Short(p), URL: c.R.URL.EscapedPath() + "/" + url.PathEscape(d.ID),
			Lines: []string{c.Lang.T("mine.saved", c.Lang.Time(env.Millis(d.Updated)))},
		})
	}
	sent := ui.CardSection{Title: c.Lang.T("mine.sent"), Empty: c.Lang.T("mandate.shelf_none")}
	s.Dossiers, out.Pages = site.Paged(c, "/for/"+url.PathEscape(giver), "page", s.Dossiers)
	for _, t := range s.Dossiers {
		head := headline.Of(h.portal.HeadlineFacts(t), c.Now())
		lines := []string{c.OfficeName(t.Office), present.LineDetail(c, t, head)}

		sent.Cards = append(sent.Cards, ui.Card{
			Title: cmp.Or(c.In(t.Procedure), c.Lang.T("label.dossier")), URL: c.Base() + "/dossiers/" + t.Code,
			Code: t.Code, Tag: present.HeadlineTag(c, head),
			Lines: slices.DeleteFunc(lines, func(line string) bool { return line == "" }),
		})
	}
	out.Sections = []ui.CardSection{drafts, sent}
	return c.Show(out)
}

// bring goes on here with a giver's draft that lies at another office.
func (h *mandatePages) bring(c *site.Request, who env.Citizen) error {
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	giver := directory.AccountID(c.R.PathValue("giver"))
	if v == nil {
		return c.AskForm(ui.Ask{
			Heading: c.Lang.T("mandate.bring"), Text: c.Lang.T("mandate.bring_lead"), Button: c.Lang.T("continue"),
			Back: shelfURL(c, giver),
		}, nil)
	}
	id, err := h.access.Bring(c.R.Context(), who, giver, c.R.PathValue("draft"))
	if err != nil {
		return err
	}
	return c.Redirect("/drafts/" + url.PathEscape(id))
}

// powerWords are the keys of the words of the powers, from the least on.
var powerWords = []string{"mandate.follow", "mandate.prepare", "mandate.send", "mandate.manage"}

func (h *mandatePages) Matter(c *site.Request, m directory.Mandate) string {
	switch {
	case m.Procedure != "":
		p, _ := h.catalogue.Current(m.Procedure, c.Date())
		return cmp.Or(c.Short(p), m.Procedure)
	case m.Field != "":
		return c.Lookup.FieldName(c, m.Field)
	}
	return c.Lang.T("mandate.all")
}

// card says all of a mandate. Below is the address under which it is ended.
func (h *mandatePages) card(c *site.Request, m directory.Mandate, below string) ui.Card {
	deed := func(key string, d directory.Deed) string {
		return c.Lang.T(key, c.Lang.Time(env.Millis(d.At)), d.Name, c.Lookup.OfficeName(c, d.Office))
	}
	out := ui.Card{
		Title: c.Lang.T("mandate.between", m.Agent.Name, m.Giver.Name), Code: m.Code,
		Tag: site.Tag(c.Lang, "mandate.in_force", i18n.Good), Advice: deed("mandate.given_by", m.Given),
		Lines: []string{
			c.Lang.T("mandate.agent") + ": " + i18n.Address(m.Agent.Name, c.Lang.Identity(m.Agent.Identity), m.Post),
			c.Lang.T("mandate.matter") + ": " + h.Matter(c, m),
			c.Lang.T(powerWords[min(m.Power, directory.MayManage)-1]),
			c.Lang.T("mandate.period", c.Lang.Day(m.Valid.From), c.Lang.Day(m.Valid.To)),
		},
	}
	if m.Papers {
		out.Lines = slices.Insert(out.Lines, 3, c.Lang.T("mandate.papers"))
	}
	switch {
	case m.Ended.At != 0 && m.Ended.Account == "":
		out.Tag, out.Advice = site.Tag(c.Lang, "mandate.ended", i18n.Quiet), out.Advice+" "+c.Lang.T("mandate.lapsed")
	case m.Ended.At != 0:
		out.Tag, out.Advice = site.Tag(c.Lang, "mandate.ended", i18n.Quiet), out.Advice+" "+deed("mandate.ended_by", m.Ended)
	case m.Over(c.Date()):
		out.Tag = site.Tag(c.Lang, "mandate.expired", i18n.Quiet)
	case !m.InForce(c.Date()):
		out.Tag = site.Tag(c.Lang, "mandate.later", i18n.Wait)
	}
	if !m.Over(c.Date()) {
		out.Links = []ui.Link{c.Link(below+"/"+m.Code+"/end", "mandate.end")}
	}
	return out
}

func StaleWords(c *site.Request, l mandate.List) []string {
	switch {
	case !l.Stale:
		return nil
	case l.AsOf == 0:
		return []string{c.Lang.T("mandate.unknown")}
	}
	return []string{c.Lang.T("mandate.as_of", c.Lang.Time(env.Millis(l.AsOf)))}
}

// cards is the page of the mandates by and to an identity number.
func (h *mandatePages) cards(c *site.Request, l mandate.List, identity, at string) ui.Cards {
	out := ui.Cards{Heading: c.Lang.T("mandate.title"), Warnings: StaleWords(c, l)}
	given, held := ui.CardSection{Title: c.Lang.T("mandate.given")}, ui.CardSection{Title: c.Lang.T("mandate.held")}
	over := ui.CardSection{Title: c.Lang.T("mandate.over")}
	if directory.KindOf(identity) == directory.Business {
		given.Title = c.Lang.T("mandate.people")
	}
	if len(l.All) == 0 && !l.Stale {
		given.Empty = c.Lang.T("mandate.none")
	}
	sorting.SortStableFunc(l.All, func(a, b directory.Mandate) int {
		return present.OneIf(a.Over(c.Date())) - present.OneIf(b.Over(c.Date()))
	})
	l.All, out.Pages = site.Paged(c, at, "page", l.All)
	for _, m := range l.All {
		card, list := h.card(c, m, at), &given
		switch {
		case m.Over(c.Date()):
			list = &over
		case m.Agent.Identity == identity:
			list, card.Links = &held, append(agentLinks(c, m), card.Links...)
		case m.Agent.Account == "":
			card.Advice = c.Lang.T("mandate.pass_code") + " " + card.Advice
		}
		list.Cards = append(list.Cards, card)
	}
	out.Sections = []ui.CardSection{held, given, over}
	return out
}

func agentLinks(c *site.Request, m directory.Mandate) []ui.Link {
	if c.Site == ui.Desk || !m.InForce(c.Date()) {
		return nil
	}
	out := []ui.Link{{URL: shelfURL(c, m.Giver.Account), Label: c.Lang.T("mandate.open")}}
	if m.Power == directory.MayManage {
		out = append(out, c.Link("/mandates/give?for="+m.Code, "mandate.add"))
	}
	return out
}

func (h *mandatePages) list(c *site.Request, who env.Citizen) error {
	out := h.cards(c, h.register.Of(c.R.Context(), who.Account), who.Identity, "/mandates")
	out.Lead, out.Back = c.Lang.T("mandate.lead"), c.Base()+"/dossiers"
	out.Buttons = []ui.Link{
		c.Link("/mandates/give", "mandate.give"),
		c.Link("/mandates/take", "mandate.take"),
	}
	if next := site.EntranceOf(c).Next; next != "" {
		out.Warnings = append(out.Warnings, c.Lang.T("mandate.review"))
		out.Buttons = []ui.Link{{URL: next, Label: c.Lang.T("continue")}}
	}
	return c.Show(out)
}

// reviewBefore leads the owner of a recovered account past its mandates, which a thief may have given.
func (h *mandatePages) reviewBefore(c *site.Request, a directory.Account, next string) string {
	given := func(m directory.Mandate) bool { return !m.Over(c.Date()) && !mandate.Is(a, m.Agent) }
	if !slices.ContainsFunc(h.register.Of(c.R.Context(), a).All, given) {
		return next
	}
	return ui.Entrance{Lang: c.Lang, Next: next}.To("/mandates")
}

// besideField shows a form again with the rule that refused it. Any other error ends the request.
func besideField(c *site.Request, form ui.Ask, err error) error {
	rule, ok := errors.AsType[*dossier.Rule](err)
	if !ok {
		return err
	}
	fault := ui.Problem{Text: c.In(rule.Message)}
	if slices.ContainsFunc(form.Fields, func(f ui.Field) bool { return f.Name == string(rule.Code) }) {
		fault.Field = string(rule.Code)
	}
	return c.AskForm(form, []ui.Problem{fault})
}

func (h *mandatePages) give(c *site.Request, who env.Citizen) error {
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	giver, most, managing := who.Name, mandate.MostPower(who.Identity), c.Param("for")
	if managing != "" {
		own, err := h.register.Of(c.R.Context(), who.Account).Find(managing)
		if err != nil {
			return err
		}
		giver, most = own.Giver.Name, directory.MaySend
	}
	form := h.termsForm(c, v, most)
	form.Text, form.Back, form.Action = c.Lang.T("mandate.give_lead", giver), c.Base()+"/mandates", c.R.URL.RequestURI()
	if managing == "" && !who.Proved() {
		form.Help = c.Lang.T("mandate.unproved")
	}
	m, faults := typedTerms(c, v, form)
	if v == nil || len(faults) > 0 {
		return c.AskForm(form, faults)
	}
	if err := h.register.Give(c.R.Context(), who.Account, managing, m, c.Once(v)); err != nil {
		return besideField(c, form, err)
	}
	return c.RedirectDone("/mandates", "mandate_given")
}

// EveryMatter and oneMatter are the matters that are no field of work. No field has such an id.
const EveryMatter, oneMatter = "*", "#"

// termsForm asks for agent, matter, power and time. V is nil at first.
func (h *mandatePages) termsForm(c *site.Request, v url.Values, most directory.Power) ui.Ask {
	l, was := c.Lang, site.TypedAll(v)
	if v == nil {
		was["from"] = l.Day(c.Date())
		was["until"] = l.Date(c.Now().AddDate(1, 0, 0))
	}
	matter := ui.Field{Name: "matter", Label: l.T("mandate.matter"), Kind: ui.SelectField,
		Section: l.T("mandate.what")}
	power := ui.Field{Name: "power", Label: l.T("mandate.power"), Kind: ui.RadioField}
	option := func(f *ui.Field, value, label string) {
		f.Options = append(f.Options, ui.Option{Value: value, Label: label, Chosen: was[f.Name] == value})
	}
	option(&matter, EveryMatter, l.T("mandate.all"))
	option(&matter, oneMatter, l.T("mandate.one"))
	for _, f := range h.catalogue.Fields(c.Date()) {
		option(&matter, f.ID, c.In(f.Name))
	}
	for _, key := range powerWords[:most] {
		option(&power, strings.TrimPrefix(key, "mandate."), l.T(key))
	}
	fields := append(ui.PersonFields(l, was, false), []ui.Field{
		{Name: "post", Label: l.T("counter.relation"), Kind: ui.TextField, Value: was["post"], Optional: true,
			MaxBytes: directory.MaxAccountName},
		matter,
		{Name: "procedure", Label: l.T("mandate.procedure"), Hint: l.T("mandate.procedure_hint"), Kind: ui.TextField,
			Value: was["procedure"], Optional: true, Width: "s"},
		power,
		{Name: "papers", Label: l.T("mandate.papers"), Kind: ui.CheckField, Value: was["papers"]},
		ui.DayField(l, "from", "mandate.from", was["from"]),
		ui.DayField(l, "until", "mandate.until", was["until"]),
	}...)
	fields[0].Section = l.T("mandate.agent")
	return ui.Ask{
		Heading: l.T("mandate.give"), Button: l.T("mandate.give"), Fields: fields,
	}
}

// typedTerms reads the form of a mandate, which may be nil.
func typedTerms(c *site.Request, v url.Values, form ui.Ask) (m directory.Mandate, _ []ui.Problem) {
	if v == nil {
		return m, nil
	}
	identity, badIdentity := site.TypedIdentity(c.Lang, v)
	from, badFrom := site.TypedDay(c.Lang, v, "from")
	until, badUntil := site.TypedDay(c.Lang, v, "until")
	m = directory.Mandate{
		Agent: directory.Party{Name: site.Typed(v, "name"), Identity: identity}, Post: site.Typed(v, "post"),
		Procedure: site.TypedCode(v, "procedure"), Papers: v.Get("papers") != "",
		Valid: directory.Period{From: from, To: until},
		Power: directory.Power(1 + slices.Index(powerWords, "mandate."+v.Get("power"))),
	}
	matter := v.Get("matter")
	if matter != EveryMatter && matter != oneMatter {
		m.Field = matter
	}
	return m, slices.Concat(ui.Overlong(c.Lang, form.Fields...),
		site.FaultIf(m.Agent.Name == "", "name", c.Lang.T("mandate.no_name")), badIdentity,
		site.FaultIf(m.Procedure == "" && (matter == "" || matter == oneMatter), "matter", c.Lang.T("mandate.no_matter")),
		site.FaultIf(m.Power == 0, "power", c.Lang.T("mandate.no_power")), badFrom, badUntil)
}

func (h *mandatePages) takeUp(c *site.Request, who env.Citizen) error {
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	form := ui.Ask{
		Heading: c.Lang.T("mandate.take"), Text: c.Lang.T("mandate.take_lead"), Button: c.Lang.T("continue"),
		Back: c.Base() + "/mandates", Fields: []ui.Field{{
			Name: "code", Label: c.Lang.T("mandate.code"), Hint: "UQ-XXXX-XXXX-XXXX", Kind: ui.TextField,
			Value: site.Typed(v, "code"), Width: "m", Auto: "off",
		}},
	}
	if v == nil {
		return c.AskForm(form, nil)
	}
	if err := h.register.TakeUp(c.R.Context(), who.Account, v.Get("code")); err != nil {
		return besideField(c, form, err)
	}
	return c.RedirectDone("/mandates", "mandate_taken")
}

func (h *mandatePages) end(c *site.Request, who env.Citizen) error {
	return h.askEnd(c, h.register.Of(c.R.Context(), who.Account), "/mandates",
		func(ctx context.Context, code string) error { return h.register.End(ctx, who.Account, code) })
}

// askEnd asks whether to end the mandate of the address, and does.
func (h *mandatePages) askEnd(
	c *site.Request, l mandate.List, back string, end func(context.Context, string) error,
) error {
	v, errForm := site.PostedForm(c)
	m, err := l.Find(c.R.PathValue("mandate"))
	if err = cmp.Or(errForm, err); err != nil {
		return err
	}
	form := ui.Ask{
		Heading: c.Lang.T("mandate.end"), Text: c.Lang.T("mandate.end_lead", m.Agent.Name, m.Giver.Name, h.Matter(c, m)),
		Help: c.Lang.T("mandate.end_help"), Button: c.Lang.T("mandate.end"), Danger: true, Back: c.Base() + back,
	}
	if v == nil {
		return c.AskForm(form, nil)
	}
	if err := end(c.R.Context(), m.Code); err != nil {
		return besideField(c, form, err)
	}
	return c.RedirectDone(back, "mandate_ended")
}
