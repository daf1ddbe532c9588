package certification

import (
	"time"

	"motcua/directory"
	"motcua/node/document/layout"
	"motcua/node/dossier/certentry"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// refuse asks who signs the refusal of a struck entry, and gives it its number.
func (p *pages) refuse(c *site.Request, a directory.Account) error {
	e, err := p.entryAsked(c, a)
	if err != nil {
		return err
	}
	if e.Struck == nil {
		return site.ErrNotFound
	}
	return p.askSigner(c, a, e, ui.Ask{
		Heading: c.Lang.T("certify.refuse"), Text: e.Corrected().Names() + ": " + e.Paper + ". " + e.Struck.Why,
		Warning: c.Lang.T("certify.refuse_help"), Button: c.Lang.T("certify.refuse"),
	}, p.books.Refuse)
}

// printRefusal sends that notice, to be signed by hand.
func (p *pages) printRefusal(c *site.Request, a directory.Account) error {
	e, err := p.entryAsked(c, a)
	if err != nil {
		return err
	}
	notice, issued := e.LastRemark(certentry.Refused)
	if !issued || e.Struck == nil {
		return site.ErrNotFound
	}
	letter := p.books.Wording(e.Day()).Refusal(e, notice, p.headAt(e.From, time.UnixMilli(notice.At)))
	return site.SendSheet(c, e.Ref.String()+"-refusal", letter, layout.A4)
}
