package web

import "motcua/node/page"

// oversightFeature is what later features use of oversight.
type oversightFeature struct {
	raised *raisedPages
}

// mountOversight mounts the figures, the head's board, escalation and ratings.
func mountOversight(h *host, atPortal *portalFeature, atDesk *deskFeature, nation *nationalFeature) *oversightFeature {
	o := h.office
	raised := &raisedPages{here: o.Premises, made: h.made, watch: &o.Watch}
	why := &whyPages{dossiers: atDesk.dossiers, raised: raised, figures: &o.Figures}
	lead := &leadPages{why: why, raised: raised, figures: &o.Figures, team: &o.Team, ledger: &o.Ledger}
	h.job(o.Figures.Jobs()...)
	h.job(o.Watch.Jobs()...)
	h.desk("GET /desk/lead", lead.board)
	h.desk("GET /desk/lead/late", lead.late)
	h.desk("GET /desk/raised", raised.list)
	h.desk("GET /desk/time/{chain}", why.show)
	h.menu.link(menuWork, 100, "raised.title", "/desk/raised", o.Figures.MaySee)
	h.menu.link(menuLead, 30, "lead.title", "/desk/lead", o.IsHead)
	h.menu.attend(40, raised.counts)
	h.menu.attend(50, lead.counts)
	mountFigures(h, why, nation)
	mountRatings(h)

	atPortal.slots.dossier.add(func(c *call, s myDossierSlot) error {
		s.page.Raised = raised.forApplicant(c, s.page.Code, s.dossier.Status, s.dossier.Office, s.dossier.Holder)
		return nil
	})
	atPortal.slots.tracked.add(func(c *call, s trackedSlot) error {
		s.page.Raised = raised.forApplicant(c, s.track.Code, s.track.Status, s.track.Office, s.track.Holder)
		return nil
	})
	atDesk.slots.dossier.add(func(c *call, s dossierSlot[page.DeskDossier]) error {
		s.page.Raised, s.page.Time = raised.atDesk(c, s.dossier.Code), whyURL(c, s.dossier.Chain)
		return nil
	})
	return &oversightFeature{raised}
}

func mountFigures(h *host, why *whyPages, nation *nationalFeature) {
	o := h.office
	p := &figurePages{figures: &o.Figures, lookup: h.lookup, made: h.made, ministries: nation.ministries, why: why}
	beneath := &officePages{figures: &o.Figures, lookup: h.lookup, offices: h.Offices}
	h.desk("GET /desk/figures", p.overview)
	h.desk("GET /desk/figures/list", p.counted)
	h.desk("GET /desk/figures/table", p.figuresTable)
	h.desk("GET /desk/figures/offices", beneath.compare)
	h.menu.link(menuLead, 10, "figures.title", "/desk/figures", o.Figures.MaySee)
}

func mountRatings(h *host) {
	p := &ratingPages{gate: h.gate, limiter: h.limiter, ratings: &h.office.Ratings}
	h.portal("GET /rate", p.rate)
	h.portal("POST /rate", p.rateDo)
	h.desk("GET /desk/opinions", p.opinions)
	h.menu.link(menuLead, 20, "opinions.title", "/desk/opinions", h.office.Rights.Leads)
}
