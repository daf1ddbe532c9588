package web

import "motcua/node/office"

// oversightPages are those about time: what stands still, what is late and why.
type oversightPages struct {
	outages *outagePages
	raised  *raisedPages
	why     *whyPages
	lead    *leadPages
}

func (s *site) wireOversight(o *office.Office) {
	h := &s.oversight
	h.outages = &outagePages{outages: &o.Outages, clocks: &o.Clocks, lookup: s.lookup}
	h.raised = &raisedPages{here: o.Premises, made: s.made, watch: &o.Watch}
	h.why = &whyPages{dossiers: s.dossiers, raised: h.raised, figures: &o.Figures}
	h.lead = &leadPages{why: h.why, raised: h.raised, figures: &o.Figures, team: &o.Team, ledger: &o.Ledger}
	s.dossiers.raised, s.mine.raised, s.tracking.raised, s.figures.why = h.raised, h.raised, h.raised, h.why
	s.menu.attend(h.raised.counts)
	s.menu.attend(h.lead.counts)
	s.menu.link(menuWork, "raised.title", "/desk/raised", o.Figures.MaySee)
	s.menu.link(menuLead, "lead.title", "/desk/lead", o.IsHead)
	s.menu.link(menuLead, "outage.title", "/desk/outages", nil)
}

func (s *site) oversightRoutes(add func(string, handler)) {
	officer, h := s.gate.officer, s.oversight
	add("GET /desk/lead", officer(h.lead.board))
	add("GET /desk/lead/late", officer(h.lead.late))
	add("GET /desk/raised", officer(h.raised.list))
	add("GET /desk/time/{chain}", officer(h.why.show))
	add("GET /desk/outages", officer(h.outages.list))
	add("POST /desk/outages", officer(h.outages.declare))
	add("GET /desk/outages/{id}", officer(h.outages.one))
	add("GET /desk/outages/{id}/notice", officer(h.outages.notice))
	add("POST /desk/outages/{id}/end", officer(h.outages.end))
	add("POST /desk/outages/{id}/order", officer(fresh(h.outages.order)))
}
