package certification

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/overview"
	"motcua/node/result/certification"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/result"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// enterURL is the screen on which the papers of an accepted dossier are entered.
func enterURL(c *site.Request, kind certentry.Kind, chain digest.Digest) string {
	if kind.Book() == certentry.Transactions {
		return c.Base() + deedPath + "?dossier=" + chain.String()
	}
	return c.Base() + visitPath + "?dossier=" + chain.String()
}

// onDossier adds to the page of a certification its numbers, or the button that gives them.
func (p *pages) onDossier(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
	v, wording := s.Dossier, p.books.Wording(c.Date())
	kind, certifies := wording.KindOf(v.ProcCode)
	if !certifies || v.IsChild || v.Code == "" {
		return nil
	}
	held, err := p.books.CaseOf(v.Chain)
	if err != nil {
		return err
	}
	s.Page.Delivery = append(s.Page.Delivery, p.numbersOf(c, held)...)
	if err := p.showEntries(c, s, held); err != nil {
		return err
	}
	if slices.ContainsFunc(held.Entries, hasFormula) {
		s.Page.Prints = append(s.Page.Prints, formulasPrint(c, v.Chain))
	}
	s.Page.Prints = append(s.Page.Prints, postingPrints(c, v, held)...)
	if v.Outcome == dossier.Rejected || v.Overview.Summary().Phase.WithoutResult() { // nothing more is entered for it
		if len(certentry.Holding(held.Entries)) > 0 {
			s.Page.News = append(s.Page.News, c.Lang.T("certify.void_dossier"))
		}
		return nil
	}
	if held.Bar == certification.NotKnownYet {
		s.Page.News = append(s.Page.News, c.Lang.T("certify.not_known_yet"))
	}
	if held.Bar != "" {
		return nil
	}
	enter := ui.Act{Label: c.Lang.T("certify.enter"), URL: enterURL(c, kind, v.Chain), Main: true}
	overdue := len(held.Entries) == 0 && v.Outcome == dossier.Approved &&
		(held.Unnumbered || p.books.KeptAt(v.Procedure, int64(v.Decided)))
	if overdue {
		s.Page.News = append(s.Page.News, c.Lang.T("certify.unentered"))
	}
	switch unentered := len(held.Entries) == 0 && (overdue || !v.Status.Ended()); {
	case !p.certifiesAtCounter(s.Actor):
	case len(held.Pending()) > 0:
		enter.Label = c.Lang.T("certify.enter_again")
		s.Page.News = append(s.Page.News, c.Lang.T("certify.struck_open"))
		s.Page.Acts = slices.Insert(s.Page.Acts, 0, enter)
	case unentered && v.Posted.From == "" && (len(held.Prepared) > 0 || p.books.Keeps(v.Procedure)):
		s.Page.Acts = slices.Insert(withoutServing(c, s), 0, enter)
	}
	return nil
}

// showEntries puts the entries in the place of the route, with their warnings and what is to be done about them.
func (p *pages) showEntries(c *site.Request, s desk.DossierSlot[desk.DeskDossier], held certification.Case) error {
	served := slices.ContainsFunc(s.Dossier.History, func(e overview.Event) bool { return e.Kind == action.Served })
	if served && s.Dossier.Status.Ended() && len(held.Entries) > 0 {
		s.Page.Steps = nil
	}
	s.Page.News = append(s.Page.News, p.warningsOf(c, s.Actor, held.Entries...)...)
	if len(p.books.Confirmable(s.Actor, held.Entries)) > 0 {
		result.LeadToPile(c, s, "by_hand.confirm_link")
	}
	for _, e := range held.Entries {
		at := entryURL(c, e.Ref)
		number := " (" + certentry.Digits(e.Ref.Number) + ")"
		if certification.IsRefused(e) {
			notice := ui.Print{Label: c.Lang.T("certify.print_refusal") + number, A4: withOffice(at+"/refusal", e.From)}
			s.Page.Prints = append(s.Page.Prints, notice)
		} else if held.Refusable(e.Ref) && p.books.MayRefuse(s.Actor, e) {
			s.Page.Acts = append(s.Page.Acts, ui.Act{Label: c.Lang.T("certify.refuse") + number, URL: at + "/refuse"})
		}
	}
	i := slices.IndexFunc(held.Entries, isOutdated)
	if i < 0 || held.Bar != "" {
		return nil
	}
	e := held.Entries[i]
	standing, err := p.books.Standing(e.Ref.Series)
	if standing.Closing == nil && p.books.MayStrike(s.Actor, e) {
		strike := ui.Act{Label: c.Lang.T("certify.strike_outdated"), URL: entryURL(c, e.Ref) + "/strike", Main: true}
		s.Page.Acts = slices.Insert(s.Page.Acts, 0, strike)
	}
	return err
}

// onDecision reminds whoever decides a certification that its number comes from the book.
func (p *pages) onDecision(c *site.Request, s desk.ActSlot) error {
	v := s.Act.Dossier
	if s.Act.Entry.Kind != action.Decided || v.IsChild || !p.books.Keeps(v.Procedure) {
		return nil
	}
	held, err := p.books.CaseOf(v.Chain)
	if kind, _ := p.books.Wording(c.Date()).KindOf(v.ProcCode); len(held.Entries) == 0 && held.Bar == "" {
		s.Page.Before = append(s.Page.Before, ui.Link{URL: enterURL(c, kind, v.Chain), Label: c.Lang.T("certify.enter")})
	}
	return err
}

// withoutServing are the acts of a page without the one that would end a certification outside its book.
func withoutServing(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) (out []ui.Act) {
	for _, a := range s.Page.Acts {
		if a.Main = false; a.URL == "" || a.URL != desk.ActURL(c, s.Dossier, action.Served) {
			out = append(out, a)
		}
	}
	return out
}
