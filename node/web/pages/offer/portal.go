package offer

import (
	"cmp"
	"errors"
	"net/url"
	"slices"

	"motcua/node/base/i18n"
	"motcua/node/casework/dualcontrol"
	"motcua/node/casework/offer"
	"motcua/node/dossier"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/form"
	"motcua/node/web/pages/portal"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// portalPages let whoever has an offer read and answer it, with or without an account.
type portalPages struct {
	offers *offer.Service
	auth   *site.Auth
	behalf *dualcontrol.Service
}

// offerPage shows an offer to its addressee.
type offerPage struct {
	ui.Form
	Service, To, Text, Reason, Source string
	CheckLabel, Check, Basis          string
	Action, Last                      string
	Standing                          string // what was answered
	Link                              ui.Link
	Draft                             *filled
	Words                             []ui.Option
}

func (offerPage) PageFile() string             { return "offer" }
func (p offerPage) PageTitle(i18n.Lang) string { return p.Service }

// offer asks for code and digits, shows what they open, and takes the answer. The digits travel with each post, so
// nothing stays in a shared browser.
func (p *portalPages) offer(c *site.Request) error {
	p.auth.Greet(c)
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	typedCode := cmp.Or(site.Typed(v, "code"), c.R.PathValue("code"))
	code, misshapen := dossier.ParseSubmissionCode(typedCode)
	last, four := site.LastFour(cmp.Or(site.Typed(v, lastControl), p.ownNumber(c, code)))
	ask := func(faults []ui.Problem) error {
		return c.AskForm(openPage(c.Lang, cmp.Or(code, typedCode), site.Typed(v, lastControl)), faults)
	}
	if v == nil && !four {
		return ask(nil)
	}
	faults := slices.Concat(site.FaultIf(misshapen != nil, "code", c.Lang.T("offers.bad_code")),
		site.FaultIf(!four, lastControl, c.Lang.T("offers.bad_digits")))
	if len(faults) > 0 {
		return ask(faults)
	}
	err = p.answer(c, code, last, v)
	for refusal, key := range map[error]string{
		offer.ErrNoFit: "offers.no_fit", offer.ErrGuessed: "offers.guessed", offer.ErrEnded: "offers.ended",
	} {
		if errors.Is(err, refusal) {
			return ask(ui.FaultAt(c.Lang, "", key))
		}
	}
	return err
}

// ownNumber is that of who is signed in, if the offer waits for that person.
func (p *portalPages) ownNumber(c *site.Request, code string) string {
	who, ok := p.auth.SignedIn(c)
	if ok && p.auth.Stage(c, who.Account) == site.StageNone &&
		slices.ContainsFunc(p.offers.Waiting(who.Account), func(it offer.Item) bool { return it.Offer.Code == code }) {
		return who.Identity
	}
	return ""
}

func (p *portalPages) answer(c *site.Request, code, last string, v url.Values) error {
	ctx := c.R.Context()
	it, err := p.offers.Open(ctx, code, last)
	if err != nil {
		return err
	}
	c.OwnPath = offerPath + "/" + code
	var d typedDraft
	if it.Answerable() && it.Rule.Action == eligibility.Prepare {
		if d.Draft, err = p.offers.Draft(it); err != nil {
			return err
		}
		d = typed(d.Draft, v)
	}
	switch word := offer.Word(v.Get(doControl)); {
	case d.agrees():
		if err = p.file(c, it, last, d); err == nil {
			return nil
		}
	case word == offer.Reopen && it.State == offer.Closed:
		if err = p.offers.Reply(ctx, code, last, word); err == nil {
			return p.answer(c, code, last, nil)
		}
	case (word == offer.Decline || word == offer.DeclineAll) && it.Answerable():
		if err = p.decline(c, it, last, word); err == nil {
			return c.RedirectDone(c.OwnPath, "offer_"+string(word))
		}
	}
	if errors.Is(err, offer.ErrOutdated) { // another post came first
		return p.answer(c, code, last, nil)
	}
	faults, err := faultsOf(c, err)
	if err != nil {
		return err
	}
	page := pageOfOffer(c.Lang, it, last)
	if page.Form = site.NewForm(faults...); d.Form != nil {
		questions := site.FormField(c, d.widget(faults))
		page.Draft = d.page(c.Lang, []ui.Field{phoneField(c.Lang, d.phone(it)), questions}, faults)
	}
	return c.Show(page)
}

func (p *portalPages) decline(c *site.Request, it offer.Item, last string, word offer.Word) error {
	mayBeOfficer := p.mayBeOfficer(c, it)
	if err := p.offers.Reply(c.R.Context(), it.Offer.Code, last, word); err != nil || !mayBeOfficer {
		return err
	}
	return p.noteAnswer(c, it, "")
}

// file hands the draft in, and leads to the confirmation that every guest gets.
func (p *portalPages) file(c *site.Request, it offer.Item, last string, d typedDraft) error {
	mayBeOfficer := p.mayBeOfficer(c, it)
	if mayBeOfficer && d.payee() != "" {
		return form.Wrong("", "offers.payee_unproved")
	}
	filed, visit, err := p.offers.FileOnline(c.R.Context(), it.Offer.Code, last, d.consent(c.Lang))
	if filed == "" {
		return err
	}
	if mayBeOfficer {
		err = errors.Join(err, p.noteAnswer(c, it, filed))
	}
	if err = errors.Join(err, p.auth.EndVisit(c)); err != nil { // the dossier is filed all the same
		c.Log.Error("a yes to an offer was not noted in full", "err", err)
	}
	site.SetGuestCookie(c, visit)
	return c.Redirect("/submissions/" + filed)
}

func phoneField(l i18n.Lang, value string) ui.Field {
	return ui.Field{
		Name: offer.PhoneField, Label: l.T("offers.phone"), Hint: l.T("offers.phone_hint"), Kind: ui.TelField,
		Value: value, Width: "m", Auto: "tel",
	}
}

func openPage(l i18n.Lang, code, last string) ui.Ask {
	return ui.Ask{
		Heading: l.T("offers.open"), Text: l.T("offers.open_text"), Button: l.T("offers.open_do"),
		Help: l.T("offers.open_help"),
		Fields: []ui.Field{
			{Name: "code", Label: l.T("offers.code"), Kind: ui.TextField, Value: code, Width: "m", Auto: "off"},
			{
				Name: lastControl, Label: l.T("offers.digits"), Hint: l.T("offers.digits_hint"), Kind: ui.NumberField,
				Value: last, Width: "s", Auto: "off",
			},
		},
	}
}

func pageOfOffer(l i18n.Lang, it offer.Item, last string) offerPage {
	r, in := it.Rule, string(l)
	page := offerPage{
		Service: r.Name.In(in), To: addressee(l, it.Case), Text: r.Text.In(in), Reason: reason(l, it.Case),
		Source: sources(l, it.Case), CheckLabel: checkLabel(l, r), Check: r.Check.In(in), Basis: r.Basis,
		Action: address(l, offerPath+"/"+it.Offer.Code), Last: last,
	}
	word := func(w offer.Word, key string) {
		if slices.Contains(it.Words(), w) {
			page.Words = append(page.Words, ui.Option{Value: string(w), Label: l.T(key)})
		}
	}
	word(offer.DeclineAll, "offers.say_never")
	switch {
	case it.State == offer.Filed && it.Filed != nil:
		page.Standing = l.T("offers.was_filed_as", it.Filed.Code)
		page.Link = ui.Link{Label: l.T("offers.track"), URL: address(l, "/track?code="+url.QueryEscape(it.Filed.Code))}
	case it.State == offer.Filed:
		page.Standing = l.T("offers.was_filed")
	case it.Silenced:
		page.Standing = l.T("offers.was_silenced")
		word(offer.Reopen, "offers.say_reopen")
	case it.State == offer.Closed:
		page.Standing = l.T("offers.was_declined")
		word(offer.Reopen, "offers.say_reopen")
	case r.Action == eligibility.Remind:
		page.Link = ui.Link{Label: l.T("offers.how"), URL: address(l, "/procedures/"+r.Procedure)}
	default:
		word(offer.Decline, "offers.say_no")
		slices.Reverse(page.Words)
	}
	return page
}

// tracked leads the code of an offer from the page that tracks dossiers.
func (p *portalPages) tracked(_ *site.Request, other *portal.OtherCode) error {
	code, err := dossier.ParseSubmissionCode(other.Code)
	if err != nil {
		return nil
	}
	known, err := p.offers.Knows(code)
	if known {
		other.Path = offerPath + "/" + code
	}
	return err
}

// needs lists the offers that wait for somebody whose identity is proved.
func (p *portalPages) needs(c *site.Request, s portal.NeedsSlot) error {
	if s.Mandated {
		return nil
	}

	for _, it := range p.offers.Waiting(s.Who.Account) {
		if it.Rule.Action == eligibility.Prepare {
			*s.Needs = append(*s.Needs, portal.Need{
				Text: c.Lang.T("offers.need"), About: c.In(it.Rule.Name), Button: c.Lang.T("offers.open_do"),
				Page: c.Base() + offerPath + "/" + it.Offer.Code,
			})
		}
	}
	return nil
}
