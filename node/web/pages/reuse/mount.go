// Package reuse is the pages of data reuse: for whom a draft is, and which papers and answers the offices already
// hold.
package reuse

import (
	"motcua/node/store/ledger"
	"motcua/node/web/pages/portal"
	"motcua/node/web/site"
)

// Feature is what later features use of reuse.
type Feature struct {
	Pages *WhomPages
}

// Mount mounts the question for whom a draft is, and the offer of what the offices hold of that person.
func Mount(h *site.Host, atPortal *portal.Feature) *Feature {
	w, draft := &h.Office.Whom, atPortal.Drafts.OrSubmitted
	p := &WhomPages{
		Book: w.Kinds.Book, drafts: w, filing: w.Access.Filing, find: w.Finder.Find,
		reach: h.Office.Reach,
		open:  atPortal.Drafts.OpenDraft, procedure: h.Office.Catalogue.Procedure,
	}
	h.Portal("GET /papers", h.Auth.Citizen(p.held))
	copies := &copyPages{auth: h.Auth, finder: &w.Finder, limiter: h.Limiter}
	h.Portal("GET /papers/{blob}", h.Auth.Citizen(copies.download))
	h.Portal("GET POST /copies", copies.pickUp)
	h.Portal("GET POST /drafts/{id}/for", draft(p.choose))
	h.Portal("GET POST /drafts/{id}/for/{relation}", draft(p.details))
	h.Portal("GET POST /drafts/{id}/reuse", draft(p.reuse))
	results := &resultPages{whom: p, drafts: h.Office.Drafts.List}
	h.Portal("GET /results/{code}/use", h.Auth.Citizen(results.use))
	atPortal.Slots.Wallet.Add(results.fillWallet)
	p.fillDrafts(atPortal.Slots)
	return &Feature{p}
}

func (h *WhomPages) fillDrafts(slots *portal.Slots) {
	slots.Start.Add(func(c *site.Request, s portal.StartSlot) error {
		s.Page.For = h.question(c, s.Who, s.Procedure, s.Whom).With(s.Page.Problems)
		return nil
	})
	slots.Begin.Add(h.begin)
	slots.Tasks.Add(func(c *site.Request, s portal.DraftSlot[portal.Tasks]) error {
		s.Page.Draft.Offer = len(h.drafts.Offer(s.Who, s.Draft, h.found(c, s.Who, s.Draft.ID))) > 0
		if !s.Page.Draft.Asked() {
			s.Page.Tasks = append(whomTasks(c, s.Who, s.Draft), s.Page.Tasks...)
		}
		return nil
	})
	slots.Form.Add(h.fillForm)
	slots.Papers.Add(h.offerPapers)
	slots.Use.Add(h.usePaper)
	slots.Check.Add(func(c *site.Request, s portal.DraftSlot[portal.Check]) error {
		if !s.Page.Draft.Asked() {
			checkPeople(c, s.Who, s.Draft, s.Page)
		}
		return nil
	})
}

// begin decides in whose account a draft is begun. A draft for another person first asks who that is.
func (h *WhomPages) begin(c *site.Request, b *portal.Beginning) error {
	owner, ok := h.owner(c, b.Owner, b.Procedure, b.Whom)
	b.Owner, b.Faults = owner, site.FaultIf(!ok, "for", c.Lang.T("whom.no_choice"))
	if b.Whom == ForAnother {
		b.FirstStep = "/for"
		b.Then = func(draft string) error { return h.drafts.Name(c.R.Context(), owner, draft, &ledger.Whom{}) }
	}
	return nil
}
