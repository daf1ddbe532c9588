package certification

import (
	"context"
	"errors"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/result/certification/formula"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func (p *pages) entryAsked(c *site.Request, a directory.Account) (certentry.Entry, error) {
	ref, err := refAsked(c)
	if err != nil {
		return certentry.Entry{}, err
	}
	return p.books.Entry(c.R.Context(), a, ref)
}

// entry shows all that a book says of one number.
func (p *pages) entry(c *site.Request, a directory.Account) error {
	e, err := p.entryAsked(c, a)
	if err != nil {
		return err
	}
	held, errCase := p.books.CaseOf(e.Chain)
	standing, errStanding := p.books.Standing(e.Ref.Series)
	doubled, err := p.books.Doubled()
	if err = errors.Join(errCase, errStanding, err); err != nil {
		return err
	}

	out := entryPage(c.Lang, p.books.Wording(e.Day()), p.books.Numbered(e))
	out.Once, out.Back = site.NewOnce(), p.link(c, seriesPath(e.Ref.Series))
	out.Over = p.titled(c, out.Over)
	out.Warnings = append(p.warningsOf(c, a, e), out.Warnings...)
	if held.HasDossier {
		at := c.DeskURL(e.Chain)
		out.Links = []ui.Link{{URL: at, Label: c.Lang.T("certify.open_dossier")}}
	}
	isThis := func(x certentry.Entry) bool { return x.Ref == e.Ref }
	add := func(shown bool, url, label string) {
		if shown {
			out.Buttons = append(out.Buttons, ui.Link{URL: withOffice(url, e.From), Label: c.Lang.T(label)})
		}
	}
	if slices.ContainsFunc(held.Pending(), isThis) {
		add(p.certifiesAtCounter(a), enterURL(c, e.Kind, e.Chain), "certify.enter_again")
	}
	at, isOpen := entryURL(c, e.Ref), standing.Closing == nil
	add(isOpen && isOutdated(e) && p.books.MayStrike(a, e), at+"/strike", "certify.strike_outdated")
	add(hasFormula(e), c.Base()+printPath+"?entry="+e.Ref.String(), "certify.print")
	add(hasFormula(e), c.Base()+choosePath+"?entry="+e.Ref.String(), "certify.print_other")
	add(isOpen && e.From == "" && certification.Waits(e), at+"/signer", "certify.reassign")
	add(isOpen && !isOutdated(e) && p.books.MayStrike(a, e), at+"/strike", "certify.strike")
	add(!isOpen && p.books.MayRecall(a, e), at+"/recall", recallWordsOf(e).button)
	add(held.Refusable(e.Ref) && p.books.MayRefuse(a, e), at+"/refuse", "certify.refuse")
	add(certification.IsRefused(e), at+"/refusal", "certify.print_refusal")
	if e.From == "" && slices.ContainsFunc(doubled, isThis) && p.books.Rights.Leads(a) {
		out.Ask = &ui.TillForm{
			Text: c.Lang.T("certify.doubled_help"), Action: at + "/checked", Button: c.Lang.T("certify.checked"),
		}
	}
	if err := p.describeFee(c, a, e, &out); err != nil {
		return err
	}
	if err := p.describeECopy(c, a, e, &out); err != nil {
		return err
	}
	return c.Show(out)
}

func stateOf(l i18n.Lang, e certentry.Entry) ui.Tag {
	switch {
	case e.Struck != nil:
		return site.Tag(l, "certify.is_struck", i18n.Bad)
	case e.Void() != nil:
		return site.Tag(l, recallWordsOf(e).state, i18n.Bad)
	case certification.Waits(e):
		return site.Tag(l, "certify.waits", i18n.Wait)
	case e.Typed:
		return site.Tag(l, "certify.typed", i18n.Quiet)
	}
	return ui.Tag{Label: l.T("certify.signed_at", l.Time(time.UnixMilli(e.SignedAt))), Tone: i18n.Good}
}

func entryPage(l i18n.Lang, wording formula.Set, e certentry.Entry) ui.Docket {
	out := ui.Docket{
		Heading: l.T("certify.entry", wording.Number(e)), Over: l.T("certify.kind." + string(e.Kind)), Tag: stateOf(l, e),
	}
	add := func(label, value string) {
		if value != "" {
			out.Rows = append(out.Rows, ui.Row{Label: l.T(label), Value: value})
		}
	}
	add("certify.day", l.Time(e.Time()))
	add("certify.paper", strings.TrimPrefix(e.Paper+", "+countWords(l, e), ", "))
	add("certify.requester", personsWords(l, e.Persons...))
	if t := e.Translation; t != nil {
		add("certify.languages", t.From+" → "+t.To)
		add("certify.translator", personsWords(l, t.Translator))
	}
	if d := e.Deed; d != nil {
		if e.Contract.Cancels {
			add("certify.cancels", d.Amends)
		} else {
			add("certify.amends", d.Amends)
		}
		add("certify.deceased", d.Deceased)
		add("certify.property", d.Holdings())
		add("certify.persons.witnesses", personsWords(l, d.Witnesses...))
		add("certify.interpreter", personsWords(l, d.Interpreter))
		if d.Posting.From != "" {
			add("certify.posting", l.Day(d.Posting.From)+" – "+l.Day(d.Posting.To))
		}
	}
	add("certify.place", e.Place)
	add("certify.signer", nameAndTitle(e.Signer))
	add("certify.confirmed_by", e.ConfirmedBy)
	add("certify.clerk", e.Clerk.Name)
	add("counter.fee", l.Money(e.Fee))
	add("certify.receipt", certification.ReceiptWords(l, e.Receipt))
	add("certify.dossier", e.Code)
	out.Groups = recordedWarnings(l, e)
	out.Warnings = remarks(l, e)
	if e.Deed != nil && e.Deed.Warned > 0 && len(e.Warnings.Clerk) == 0 {
		out.Warnings = append(out.Warnings, l.T("certify.warned", e.Deed.Warned))
	}
	return out
}

func personsWords(l i18n.Lang, all ...certentry.Person) string {
	var out []string
	for _, p := range all {
		parts := []string{p.Name, p.Identity, p.For.Capacity}
		if p.For.Name != "" {
			parts[0] = l.T("certify.represented", p.For.String(), p.Name)
		}
		if p.Side != "" {
			parts = append(parts, l.T("certify.persons."+strings.ToLower(string(p.Side))))
		}
		if p.Way != "" {
			parts = append(parts, i18n.Lower(l.T("certify.way."+string(p.Way))))
		}
		if p.Name != "" {
			out = append(out, strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), ", "))
		}
	}
	return strings.Join(out, "; ")
}

func (p *pages) strike(c *site.Request, a directory.Account) error {
	e, err := p.entryAsked(c, a)
	if err != nil {
		return err
	}
	back := withOffice(entryPath(e.Ref), e.From)
	balance, err := p.balanceWithout(a, e)
	if err != nil {
		return err
	}
	form := func(in url.Values) ui.Ask {
		words := voidingWords{button: "certify.strike", heading: "certify.strike_of", warning: "certify.strike_warning"}
		out := p.voidingForm(c, e, words, in)
		if e.Electronic {
			out.Warning += " " + c.Lang.T("ecopy.strike_warning")
		}
		return p.offerRefund(c.Lang, a, balance, in, out)
	}
	return site.Submit(c, back, "why", form, func(in url.Values) ([]ui.Problem, error) {
		err := p.books.Strike(c.R.Context(), a, e.Ref, site.Typed(in, "why"))
		if err != nil || in.Get("then") != "refund" {
			return nil, err
		}
		// A crash here leaves a difference, which the entry and the closings show.
		return p.settleAsTyped(c, a, e.Chain, in)
	})
}

// askSigner serves a form that offers those who may sign an entry today, and gives the chosen one to do.
func (p *pages) askSigner(
	c *site.Request, a directory.Account, e certentry.Entry, page ui.Ask,
	do func(context.Context, directory.Account, certentry.Ref, directory.AccountID) error,
) error {
	may, err := p.books.Signers(e.Clerk.Account, e.Kind)
	if err != nil {
		return err
	}
	f := ui.Field{Name: "signer", Label: c.Lang.T("certify.signer"), Kind: ui.RadioField}
	for _, o := range may {
		f.Options = append(f.Options, ui.Option{
			Value: string(o.Account), Label: nameAndTitle(o), Chosen: o.Account == e.Signer.Account,
		})
	}

	page.Fields = []ui.Field{f}
	form := func(url.Values) ui.Ask { return page }
	return site.Submit(c, entryPath(e.Ref), "signer", form, func(in url.Values) ([]ui.Problem, error) {
		return nil, do(c.R.Context(), a, e.Ref, directory.AccountID(in.Get("signer")))
	})
}

func (p *pages) reassign(c *site.Request, a directory.Account) error {
	e, err := p.entryAsked(c, a)
	if err != nil {
		return err
	}
	return p.askSigner(c, a, e, ui.Ask{
		Heading: c.Lang.T("certify.reassign"), Text: c.Lang.T("certify.reassign_text"), Button: c.Lang.T("certify.save"),
	}, p.books.Reassign)
}

func (p *pages) checkDoubled(c *site.Request, a directory.Account) error {
	e, err := p.entryAsked(c, a)
	if err == nil {
		err = p.books.CheckDoubled(c.R.Context(), a, e.Ref)
	}
	if err != nil {
		return err
	}
	return c.Redirect(entryPath(e.Ref))
}
