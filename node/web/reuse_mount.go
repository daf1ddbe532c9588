package web

import (
	"cmp"

	"motcua/node/ledger"
	"motcua/node/page"
)

// reuseFeature is what later features use of reuse.
type reuseFeature struct {
	pages *whomPages
}

// mountReuse mounts the question for whom a draft is, and the offer of what the offices hold of that person.
func mountReuse(h *host, atPortal *portalFeature) *reuseFeature {
	w, draft := &h.office.Whom, atPortal.drafts.orSubmitted
	p := &whomPages{
		book: w.Kinds.Book, drafts: w, filing: w.Access.Filing, find: w.Finder.Find, lookup: h.lookup,
		open: atPortal.drafts.openDraft, procedure: h.office.Catalogue.Procedure,
	}
	h.job(h.office.Whom.Pointers.Jobs()...)
	h.portal("GET /papers", h.gate.citizen(p.held))
	h.portal("GET POST /drafts/{id}/for", draft(p.choose))
	h.portal("GET POST /drafts/{id}/for/{relation}", draft(p.details))
	h.portal("GET POST /drafts/{id}/reuse", draft(p.reuse))
	p.fillDrafts(atPortal.slots)
	return &reuseFeature{p}
}

func (h *whomPages) fillDrafts(slots *portalSlots) {
	slots.start.add(func(c *call, s startSlot) error {
		s.page.For = h.question(c, s.who, s.procedure, s.whom).With(s.page.Problems)
		return nil
	})
	slots.begin.add(h.begin)
	slots.tasks.add(func(c *call, s draftSlot[page.Tasks]) error {
		s.page.Draft.Offer = cmp.Or(h.offered(c, s.who, s.draft))
		if !s.page.Draft.Asked() {
			s.page.Tasks = append(whomTasks(c, s.who, s.draft), s.page.Tasks...)
		}
		return nil
	})
	slots.form.add(func(c *call, s draftSlot[blankForm]) error {
		_, s.page.head.Offer = h.offered(c, s.who, s.draft)
		s.page.filled = h.fillIn(s.who, s.draft, s.page.widget.Form, s.page.widget.Values)
		return nil
	})
	slots.papers.add(func(c *call, s draftSlot[page.Papers]) error {
		s.page.Draft.Offer, _ = h.offered(c, s.who, s.draft)
		return nil
	})
	slots.check.add(func(c *call, s draftSlot[page.Check]) error {
		if !s.page.Draft.Asked() {
			checkPeople(c, s.who, s.draft, s.page)
		}
		return nil
	})
}

// begin decides in whose account a draft is begun. A draft for another person first asks who that is.
func (h *whomPages) begin(c *call, b *beginning) error {
	owner, ok := h.owner(c, b.owner, b.procedure, b.whom)
	b.owner, b.faults = owner, faultIf(!ok, "for", c.l.T("whom.no_choice"))
	if b.whom == forAnother {
		b.firstStep = "/for"
		b.then = func(draft string) error { return h.drafts.Name(c.r.Context(), owner, draft, &ledger.Whom{}) }
	}
	return nil
}
