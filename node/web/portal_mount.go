package web

import (
	"time"

	"motcua/node/session"
)

// portalFeature is what later features use of the portal.
type portalFeature struct {
	slots  *portalSlots
	drafts *draftPages
	carry  *carryPages
}

// mountPortal mounts drafts from their beginning to the submission, and an applicant's own dossiers.
func mountPortal(h *host, accounts *accountFeature, inSearch *searchFeature) *portalFeature {
	o, slots := h.office, new(portalSlots)
	drafts := &draftPages{
		drafts: &o.Drafts, explain: o.Drafts.Explain, gate: h.gate, lookup: h.lookup, mover: &o.Filing.Mover,
		slots: slots,
	}
	f := &portalFeature{slots, drafts, &carryPages{
		carrier: &o.Filing.Carrier, catalogue: o.Catalogue, draftPages: drafts, drafts: &o.Drafts, lookup: h.lookup,
		mover: &o.Filing.Mover,
	}}
	h.job(o.Filing.Pointers.Jobs()...)
	f.mountStart(h, inSearch)
	f.mountDrafts(h)
	f.mountDossiers(h)
	mountGuests(h, accounts)
	return f
}

func (f *portalFeature) mountStart(h *host, inSearch *searchFeature) {
	o, applicant := h.office, h.gate.applicant
	start := &startPages{
		drafts: &o.Drafts, lookup: h.lookup, offices: h.Offices, portalPages: inSearch.pages, repeats: h.repeats,
		slots: f.slots,
	}
	life := &lifePages{
		drafts: &o.Drafts, guidePages: inSearch.guides, offices: h.Offices, portalPages: inSearch.pages,
		procedures: h.Procedures, repeats: h.repeats,
	}
	h.portal("GET /procedures/{code}/start", applicant(start.start))
	h.portal("POST /procedures/{code}/start", applicant(start.startDo))
	h.portal("GET /life/{event}/start", applicant(life.start))
	h.portal("POST /life/{event}/start", applicant(life.startDo))
}

func (f *portalFeature) mountDrafts(h *host) {
	o, applicant, draft := h.office, h.gate.applicant, f.drafts.orSubmitted
	papers := &paperPages{
		draftPages: f.drafts, drafts: &o.Drafts, repeats: h.repeats, slots: f.slots, uploads: &o.Filing.Uploads,
	}
	h.portal("GET /drafts/{id}", draft(f.drafts.draft))
	h.portal("GET /drafts/{id}/form", draft(f.drafts.questions))
	h.portal("POST /drafts/{id}/form", draft(f.drafts.questionsDo))
	h.portal("GET /drafts/{id}/papers", draft(papers.papers))
	h.portal("POST /drafts/{id}/papers", draft(papers.attach))
	h.portal("POST /drafts/{id}/papers/remove", draft(papers.detach))
	h.portal("POST /drafts/{id}/papers/piece", applicant(papers.piece))
	h.portal("GET /drafts/{id}/files/{blob}", draft(f.carry.paper))
	h.portal("GET /drafts/{id}/check", draft(f.drafts.check))
	h.portal("POST /drafts/{id}/submit", applicant(f.drafts.submit))
	h.portal("GET /drafts/{id}/drop", draft(f.drafts.askDrop))
	h.portal("POST /drafts/{id}/drop", draft(f.drafts.drop))
	h.portal("GET /drafts/{id}/carry", draft(f.carry.carry))
	h.portal("GET /drafts/{id}/file", draft(f.carry.file))
	h.portal("GET /open/file", applicant(f.carry.askFile))
	h.portal("POST /open/file", applicant(f.carry.takeFile))
}

func (f *portalFeature) mountDossiers(h *host) {
	o, applicant := h.office, h.gate.applicant
	mine := &myPages{
		drafts: &o.Drafts, elsewhere: f.carry.elsewhere, lookup: h.lookup, offices: h.Offices, portal: &o.Portal,
		slots: f.slots,
	}
	replies := &replyPages{drafts: &o.Drafts, portal: &o.Portal}
	calendar := &calendarPages{lookup: h.lookup, portal: &o.Portal}
	tracking := &trackPages{gate: h.gate, limiter: h.limiter, lookup: h.lookup, portal: &o.Portal, slots: f.slots}
	h.portal("GET /submissions/{code}", applicant(mine.confirmation))
	h.portal("GET /submissions/{code}/receipt", applicant(mine.receipt))
	h.portal("GET /submissions/{code}/receipt.pdf", applicant(mine.receiptPDF))
	h.portal("GET /dossiers", applicant(mine.dossiers))
	h.portal("POST /dossiers/bring", applicant(f.carry.bring))
	h.portal("GET /dossiers/{code}", applicant(mine.dossier))
	h.portal("GET /dossiers/{code}/files/{blob}", applicant(mine.file))
	h.portal("GET /dossiers/{code}/calendar.ics", applicant(calendar.mine))
	h.portal("POST /dossiers/{code}/correct", applicant(f.carry.correct))
	h.portal("POST /dossiers/{code}/again", applicant(f.carry.again))
	h.portal("POST /dossiers/{code}/reply", applicant(replies.reply))
	h.portal("GET /dossiers/{code}/withdraw", applicant(replies.withdraw))
	h.portal("POST /dossiers/{code}/withdraw", applicant(replies.withdrawDo))
	h.portal("GET /track", tracking.track)
	h.portal("POST /track", tracking.trackDo)
}

func mountGuests(h *host, accounts *accountFeature) {
	o := h.office
	p := &guestPages{
		gate: h.gate, guests: &o.Filing.Guests, limiter: h.limiter, mover: &o.Filing.Mover, codes: accounts.codes,
		openings: session.NewShelf[opening](o.Now, time.Hour),
	}
	h.portal("GET /guest", p.details)
	h.portal("POST /guest", p.detailsDo)
	h.portal("GET /open", p.open)
	h.portal("POST /open", p.openDo)
	h.portal("GET POST /open/code/{ticket}", p.confirm)
}
