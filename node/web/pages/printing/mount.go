// Package printing is the pages of printing: letters and slips, filled forms, the follow-up book and hand-over sheets.
package printing

import (
	"context"

	"motcua/directory"
	"motcua/node/dossier/action"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/portal"
	"motcua/node/web/site"
)

// Mount mounts letters and slips, printed forms, the follow-up book and hand-over sheets.
func Mount(h *site.Host, inSearch *catalogue.Feature, atPortal *portal.Feature, atDesk *desk.Feature) {
	o, applicant := h.Office, h.Auth.Applicant
	letters := &letterPages{desk: &o.Desk, press: &o.Press}
	h.Portal("GET /dossiers/{code}/sheets/{letter}", applicant(letters.mine))
	h.Desk("GET /desk/slips/{code}", letters.slip)
	h.Desk("GET /desk/slips/{code}/pdf", letters.slipPDF)
	h.Desk("GET /desk/letters/{chain}/{letter}", letters.letter)
	h.Desk("GET /desk/sheets/{chain}/{letter}", letters.pdf)
	atDesk.Slots.Search.Add(letters.find)
	atDesk.Acts.Field(action.CardSeen, desk.ActField{Show: cardFields})
	atDesk.Acts.Handle(action.SlipRenewed, desk.ActHandler{
		Do: func(ctx context.Context, x *desk.ActRequest, token string) error {
			return o.Acts.RenewSlip(ctx, x.Actor, x.Dossier.Chain, x.Input.Reason, x.Typed.Get("card") != "", token)
		},
		Next: func(x *desk.ActRequest) string { return "/desk/slips/" + x.Dossier.SlipCode() },
	})

	forms := &formPrints{
		desk: &o.Desk, drafts: &o.Drafts, portal: &o.Portal,
	}
	h.Portal("GET /procedures/{code}/print", sendBlankForm)
	h.Portal("GET /drafts/{id}/print", atPortal.Drafts.OrSubmitted(forms.draft))
	h.Portal("GET /dossiers/{code}/print", applicant(forms.mine))
	h.Desk("GET /desk/print/{chain}", forms.atDesk)

	bundles := &bundlePages{desk: &o.Desk, press: &o.Press, receipts: &o.Receipts}
	h.Desk("GET "+bundlePath+"{occasion}", bundles.send)
	atDesk.Slots.Results = bundles.results

	mountRegisters(h)
	offerPrints(inSearch, atPortal, atDesk)
}

func mountRegisters(h *site.Host) {
	o := h.Office
	p := &registerPages{
		press: &o.Press, rights: &o.Rights,
	}
	h.Desk("GET /desk/registers", p.list)
	h.Desk("GET /desk/registers/{id}", p.pdf)
	h.Desk("GET /desk/registers/book", p.book)
	h.Desk("POST /desk/registers/book", p.bookDo)
	h.Desk("GET /desk/registers/hand-over", p.handOver)
	h.Desk("POST /desk/registers/hand-over", p.handOverDo)
	h.Menu.Add(site.Entry{
		Group: site.MenuBooks, Rank: 20, Label: "registers.title", Path: "/desk/registers", Icon: "book",
		About: "about.registers", Daily: site.Roles(directory.DeskOfficer), TabOf: "/desk/cash",
	})
}

// offerPrints puts the links to what can be printed on the pages of procedures, drafts and dossiers.
func offerPrints(inSearch *catalogue.Feature, atPortal *portal.Feature, atDesk *desk.Feature) {
	blanks := &blankLinks{}
	inSearch.Slots.Procedure.Add(func(c *site.Request, s catalogue.ProcedureSlot) error {
		if !s.Page.Ended {
			s.Page.Blank = blanks.of(c, s.Procedure)
		}
		return nil
	})
	atPortal.Slots.Check.Add(func(c *site.Request, s portal.DraftSlot[portal.Check]) error {
		s.Page.Print = offerDraftForm(c, s.Draft)
		return nil
	})
	atPortal.Slots.Dossier.Add(func(c *site.Request, s portal.DossierSlot) error {
		s.Page.Prints, s.Page.Filled = myLetterLinks(c, s.Page.Code, s.Dossier), offerMyForm(c, s.Page.Code, s.Dossier)
		return nil
	})
	atDesk.Slots.Dossier.Add(func(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
		s.Page.Prints = letterLinks(c, s.Dossier)
		return nil
	})
}
