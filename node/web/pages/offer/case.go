package offer

import (
	"cmp"
	"errors"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/offer"
	"motcua/node/dossier/eligibility"
	"motcua/node/web/pages/account"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// casePage shows one case to an officer, and takes the person's answer at the counter.
type casePage struct {
	ui.Form
	Name, Service, Action string
	ID                    string
	Warning               string
	Rows                  []ui.Row
	Links                 []ui.Link
	Ways                  []ui.Option // by which it can be sent
	Words                 []ui.Option // that can be noted
	Decision              *ui.Field   // of a task
	Draft                 *filled
}

func (casePage) PageFile() string             { return "offer_case" }
func (p casePage) PageTitle(i18n.Lang) string { return p.Name }

func (p deskPages) oneCase(c *site.Request, a directory.Account) error {
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	ctx := c.R.Context()
	it, err := p.offers.Item(ctx, a, c.R.PathValue("id"))
	if err != nil {
		return err
	}
	c.OwnPath = listPath + "/" + it.ID
	d, err := p.counterDraft(a, it, v)
	switch word := offer.Word(v.Get(doControl)); {
	case err != nil:
		return err
	case v == nil, v.Has(markControl) && d.Form != nil && !d.agrees():
	case v.Has(markControl):
		chain, refused := p.file(c, a, it, d, c.Once(v))
		if err = refused; err == nil {
			return c.RedirectDone("/desk/dossiers/"+chain.String(), "offer_filed")
		}
	default:
		if err = p.offers.Note(ctx, a, it.ID, word, v.Get("decision")); err == nil {
			return c.RedirectDone(c.OwnPath, "offer_noted")
		}
	}
	if errors.Is(err, account.ErrAsked) {
		return nil
	}
	if errors.Is(err, offer.ErrOutdated) {
		return c.Redirect(c.OwnPath)
	}
	faults, err := faultsOf(c, err)
	if err != nil {
		return err
	}
	page := pageOfCase(c.Lang, it, p.offers.MaySend, site.Typed(v, "decision"), faults)
	if page.Once = site.NewOnce(); d.Form != nil {
		w := d.widget(faults)
		w.Dense = true
		page.Draft = d.page(c.Lang, []ui.Field{site.FormField(c, w)}, faults)
		page.Draft.Visit = ui.Beside(counterFields(c.Lang, it, d), faults)
	}
	return c.Show(page)
}

// counterDraft has no form where this officer cannot take a yes.
func (p deskPages) counterDraft(a directory.Account, it offer.Item, v url.Values) (typedDraft, error) {
	open := it.Answerable() || it.State == offer.Doubtful
	if !open || it.Rule.Action != eligibility.Prepare || !slices.Contains(p.offers.Roles(a), directory.DeskOfficer) {
		return typedDraft{}, nil
	}
	d, err := p.offers.Draft(it)
	return typed(d, v), err
}

// faultsOf words what a person can mend, and returns any other error.
func faultsOf(c *site.Request, err error) ([]ui.Problem, error) {
	if faults := site.RefusedAt(c, err, ""); faults != nil {
		return faults, nil
	}
	return site.FieldFaults(c, err)
}

func counterFields(l i18n.Lang, it offer.Item, d typedDraft) []ui.Field {
	optional := func(name, key string) ui.Field {
		return ui.Field{
			Name: name, Label: l.T(key), Kind: ui.TextField, Value: site.Typed(d.posted, name), Optional: true, Auto: "off",
		}
	}
	phone := optional(offer.PhoneField, "offers.column.phone")
	phone.Kind, phone.Value = ui.TelField, d.phone(it)
	return []ui.Field{
		phone, optional(offer.FilerField, "offers.filer"), optional(offer.RelationField, "offers.relation"),
		{Name: cardControl, Label: l.T("offers.card_seen"), Kind: ui.CheckField, Value: d.posted.Get(cardControl)},
	}
}

func pageOfCase(
	l i18n.Lang, it offer.Item, maySend func(offer.Item, offer.Way) bool, decision string, faults []ui.Problem,
) casePage {
	page := casePage{
		Problems: faults, Name: it.Cause.Person.Name, Service: it.Rule.Name.In(string(l)), ID: it.ID,
		Action: address(l, listPath+"/"+it.ID), Rows: caseRows(l, it), Links: caseLinks(l, it),
	}
	if it.State == offer.Doubtful {
		page.Warning = l.T("offers.doubt")
	}
	if maySend(it, offer.ByLetter) {
		page.Ways = append(page.Ways, ui.Option{Value: string(offer.ByLetter), Label: l.T("offers.by_letter")})
	}
	if maySend(it, offer.ByMessage) {
		page.Ways = append(page.Ways, ui.Option{Value: string(offer.ByMessage), Label: l.T("offers.by_message")})
	}
	for _, w := range it.Words() {
		if w == offer.Finished {
			field := ui.Field{Name: "decision", Label: l.T("offers.decision"), Kind: ui.TextField, Value: decision}
			page.Decision = new(field.With(faults))
		}
		page.Words = append(page.Words, ui.Option{Value: string(w), Label: l.T("offers.word." + string(w))})
	}
	return page
}

func caseRows(l i18n.Lang, it offer.Item) (out []ui.Row) {
	add := func(key, value string) {
		if value != "" {
			out = append(out, ui.Row{Label: l.T(key), Value: value})
		}
	}
	r, subject, state := it.Rule, it.Cause.Person, standing(l, it)
	add("offers.state", i18n.Address(state.Text, state.Small))
	if it.NotedBy != "" && !it.Silenced && !it.Dead {
		add("offers.wish_again", i18n.Address(l.Day(it.Noted), it.NotedBy))
	}
	add("offers.why", why(l, it.Case)+". "+sources(l, it.Case))
	add("offers.column.born", born(subject.Born))
	if r.Action == eligibility.Task {
		add("offers.column.number", subject.Identity)
		add("offers.to_do", r.Text.In(string(l)))
	} else {
		add("offers.addressee", i18n.Address(cmp.Or(it.To.Name, i18n.Upper(l.T("offers.the_family"))), it.To.Phone))
	}
	if r.Action == eligibility.Remind {
		add("offers.content", r.Text.In(string(l)))
	}
	add("offers.column.address", cmp.Or(it.To.Address, subject.Address))
	add("offers.check", r.Check.In(string(l)))
	add("offers.basis", r.Basis)
	return out
}

func caseLinks(l i18n.Lang, it offer.Item) (out []ui.Link) {
	if it.State == offer.Asked && it.Offer.Way == offer.ByLetter && !it.Paused {
		out = append(out, ui.Link{Label: l.T("offers.print_again"), URL: address(l, lettersPath+it.ID)})
	}
	for _, f := range slices.Concat([]*eligibility.Fact{it.Filed, it.Cause}, it.Grounds) {
		if f != nil && !f.Listed() {
			at := address(l, "/desk/find?q="+url.QueryEscape(f.Code))
			out = append(out, ui.Link{Label: i18n.Upper(l.T("offers.source_dossier", f.Code)), URL: at})
		}
	}
	return out
}
