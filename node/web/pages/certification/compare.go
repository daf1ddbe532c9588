package certification

import (
	"errors"

	"motcua/directory"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/store"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/payment"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// mostUnsigned bounds the unsigned entries that a closing names.
const mostUnsigned = 10

// findings list what does not agree, each with the page on which it is put right.
func (p *pages) findings(c *site.Request, a directory.Account, scope certification.Scope) (out []ui.Link, _ error) {
	l := c.Lang
	found, err := p.books.Compare(c.R.Context(), scope)
	if errors.Is(err, store.ErrDamaged) {
		return []ui.Link{{Label: l.T("compare.damaged")}}, nil
	}
	for _, x := range found.Accounts {
		at := c.DeskURL(x.Chain)
		if p.maySettle(a, x) {
			at = settleURL(c, x.Chain)
		}
		out = append(out, ui.Link{URL: at, Label: x.Code + ": " + x.Words(l)})
	}
	named := found.Unsigned[:min(len(found.Unsigned), mostUnsigned)]
	for _, r := range named {
		words := l.T("compare.unsigned", certification.SeriesName(l, r.Series), certentry.Digits(r.Number))
		out = append(out, ui.Link{URL: entryURL(c, r), Label: words})
	}
	if more := found.More + len(found.Unsigned) - len(named); more > 0 {
		out = append(out, ui.Link{Label: l.T("compare.more", more)})
	}
	return out, err
}

// onClosing compares a day before its cash is closed.
func (p *pages) onClosing(c *site.Request, s payment.ClosingSlot) error {
	day := directory.Period{From: s.Day, To: s.Day}
	found, err := p.findings(c, s.Actor, certification.Scope{Period: day, Books: certentry.Books(), Takings: true})
	s.Page.Findings = append(s.Page.Findings, found...)
	return err
}

// onBill says beside a dossier's fee that the book has another.
func (p *pages) onBill(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
	bill := s.Page.Bill
	if bill == nil {
		return nil
	}
	x, err := p.books.AccountOf(s.Dossier.Chain)
	if x.Mismatch == "" || !x.HasEntries {
		return err
	}
	bill.Note = x.Words(c.Lang)
	if p.maySettle(s.Actor, x) {
		bill.Acts = append(bill.Acts, ui.Act{Label: c.Lang.T("settle.title"), URL: settleURL(c, x.Chain)})
	}
	return err
}
