// Package catalogue is the pages of the catalogue as the public reads it: the home page, the search, topics,
// procedures, and life events.
package catalogue

import (
	"motcua/directory/catalogue/law"
	"motcua/node/catalogue/entered"
	"motcua/node/catalogue/topic"
	"motcua/node/dossier/terms"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Feature is what later features use of the catalogue's pages.
type Feature struct {
	Slots  *Slots
	Pages  *ProcedurePages
	Guides *GuidePages
}

// Slots are the places on the catalogue's pages that later features fill.
type Slots struct {
	// Home fills Needs and Figures. It runs for every visit of who is signed in, so it must be cheap.
	Home      site.Slot[*Home]
	Procedure site.Slot[ProcedureSlot]
	// Elsewhere links to the other system that handles a procedure. It is zero where there is none.
	Elsewhere func(c *site.Request, code string) ui.Link
}

// ProcedureSlot is the page of a procedure. It is shared by all visitors: see [site.Host.Shared].
type ProcedureSlot struct {
	terms.Definition
	Page *Procedure
}

// Mount mounts the home page, the search, and the pages of topics, procedures and life events.
func Mount(h *site.Host) *Feature {
	o, slots := h.Office, &Slots{Elsewhere: func(*site.Request, string) ui.Link { return ui.Link{} }}
	p := &ProcedurePages{
		Catalogue: &Catalogue{finder: h.Finder, misses: &o.Misses},
		drafts:    &o.Drafts, offices: h.Offices,
		procedures: h.Procedures, slots: slots,
		memory: &entered.Memory{Env: o.Env, Asker: &o.Asker},
		acts:   site.NewAnnex(h.Edition, law.Annex, indexActs), topics: site.NewAnnex(h.Edition, topic.Annex, newTaxonomy),
	}
	guides := &GuidePages{catalogue: p.Catalogue, auth: h.Auth, portalPages: p, procedures: h.Procedures}
	h.Shared("/{$}", p.home)
	h.Shared("/search", p.search)
	h.Shared("/topics/{topic}", p.topic)
	h.Shared("/business", p.business)
	h.Shared("/procedures/{code}", p.procedure)
	h.Portal("GET /procedures/{code}/files/{requirement}", sendFormFile)
	h.Shared("/procedures/{code}/fit", guides.fitQuestions)
	h.Portal("GET /procedures/{code}/fit/result", guides.fit)
	h.Shared("/life/{event}", guides.lifeQuestions)
	h.Portal("GET /life/{event}/plan", guides.lifePlan)
	return &Feature{slots, p, guides}
}
