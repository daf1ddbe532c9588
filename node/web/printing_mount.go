package web

import "motcua/node/page"

// mountPrinting mounts letters and slips, printed forms, the follow-up book and hand-over sheets.
func mountPrinting(h *host, inSearch *searchFeature, atPortal *portalFeature, atDesk *deskFeature) {
	o, applicant := h.office, h.gate.applicant
	letters := &letterPages{desk: &o.Desk, press: &o.Press}
	h.portal("GET /dossiers/{code}/sheets/{letter}", applicant(letters.mine))
	h.desk("GET /desk/slips/{code}", letters.slip)
	h.desk("GET /desk/slips/{code}/pdf", letters.slipPDF)
	h.desk("GET /desk/letters/{chain}/{letter}", letters.letter)
	h.desk("GET /desk/sheets/{chain}/{letter}", letters.pdf)

	forms := &formPrints{
		desk: &o.Desk, drafts: &o.Drafts, portal: &o.Portal, offices: h.Offices, procedures: h.Procedures,
	}
	h.portal("GET /procedures/{code}/print", forms.blank)
	h.portal("GET /drafts/{id}/print", atPortal.drafts.orSubmitted(forms.draft))
	h.portal("GET /dossiers/{code}/print", applicant(forms.mine))
	h.desk("GET /desk/print/{chain}", forms.atDesk)

	mountRegisters(h)
	offerPrints(inSearch, atPortal, atDesk)
}

func mountRegisters(h *host) {
	o := h.office
	p := &registerPages{
		edition: h.Edition, phones: &o.Press, press: &o.Press, procedures: h.Procedures, rights: &o.Rights,
	}
	h.desk("GET /desk/registers", p.list)
	h.desk("GET /desk/registers/{id}", p.pdf)
	h.desk("GET /desk/registers/phone", p.phone)
	h.desk("POST /desk/registers/phone", p.phoneDo)
	h.desk("GET /desk/registers/book", p.book)
	h.desk("POST /desk/registers/book", p.bookDo)
	h.desk("GET /desk/registers/hand-over", p.handOver)
	h.desk("POST /desk/registers/hand-over", p.handOverDo)
	h.menu.link(menuWork, 20, "registers.title", "/desk/registers", nil)
}

// offerPrints puts the links to what can be printed on the pages of procedures, drafts and dossiers.
func offerPrints(inSearch *searchFeature, atPortal *portalFeature, atDesk *deskFeature) {
	inSearch.slots.procedure.add(func(c *call, s procedureSlot) error {
		if p := s.procedure; !s.page.Ended {
			s.page.Blank = offerForm(c, c.l.T("formprint.blank"), "/procedures/"+p.Code+"/print", p, nil)
		}
		return nil
	})
	atPortal.slots.check.add(func(c *call, s draftSlot[page.Check]) error {
		s.page.Print = offerDraftForm(c, s.draft)
		return nil
	})
	atPortal.slots.dossier.add(func(c *call, s myDossierSlot) error {
		s.page.Prints, s.page.Filled = myLetterLinks(c, s.page.Code, s.dossier), offerMyForm(c, s.page.Code, s.dossier)
		return nil
	})
	atDesk.slots.submission.add(func(c *call, s dossierSlot[page.Submission]) error {
		s.page.Prints = letterLinks(c, s.dossier)
		return nil
	})
	atDesk.slots.dossier.add(func(c *call, s dossierSlot[page.DeskDossier]) error {
		s.page.Prints = letterLinks(c, s.dossier)
		return nil
	})
}
