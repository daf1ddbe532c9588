package web

import (
	"motcua/directory"
	"motcua/node/page"
)

// searchFeature is what later features use of the catalogue's pages.
type searchFeature struct {
	slots  *searchSlots
	pages  *portalPages
	guides *guidePages
}

// searchSlots are the places that later features fill.
type searchSlots struct {
	procedure slot[procedureSlot]
}

// procedureSlot is the page of a procedure. It is kept for all visitors, so it must not depend on who asks.
type procedureSlot struct {
	procedure directory.Procedure
	page      *page.Procedure
}

// mountSearch mounts the home page, the search, and the pages of procedures and life events.
func mountSearch(h *host) *searchFeature {
	o, slots := h.office, new(searchSlots)
	p := &portalPages{
		catalogue: &catalogue{finder: h.Finder, misses: &o.Misses, offices: h.Offices}, days: o.Days,
		drafts: &o.Drafts, gate: h.gate, heirs: o.Routes.Heirs, lookup: h.lookup, offices: h.Offices,
		procedures: h.Procedures, slots: slots,
	}
	guides := &guidePages{
		catalogue: p.catalogue, gate: h.gate, portalPages: p, procedures: h.Procedures, tariffs: o.Routes.Tariffs,
	}
	h.job(o.Misses.Jobs()...)
	h.portal("GET /{$}", p.home)
	h.portal("GET /search", p.search)
	h.portal("GET /procedures/{code}", p.procedure)
	h.portal("GET /procedures/{code}/fit", guides.fitQuestions)
	h.portal("GET /procedures/{code}/fit/result", guides.fit)
	h.portal("GET /life/{event}", guides.lifeQuestions)
	h.portal("GET /life/{event}/plan", guides.lifePlan)
	return &searchFeature{slots, p, guides}
}
