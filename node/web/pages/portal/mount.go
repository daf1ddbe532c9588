// Package portal is the pages of filing online: a draft from its beginning to the submission, and an applicant's own
// dossiers. Later features fill its [Slots].
package portal

import (
	"time"

	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/web/pages/account"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/site"
)

// Feature is what later features use of the portal.
type Feature struct {
	Slots  *Slots
	Drafts *draftPages
	Carry  *carryPages
}

// Mount mounts drafts from their beginning to the submission, and an applicant's own dossiers.
func Mount(h *site.Host, accounts *account.Feature, inSearch *catalogue.Feature) *Feature {
	o, slots := h.Office, new(Slots)
	drafts := &draftPages{
		drafts: &o.Drafts, auth: h.Auth, mover: &o.Filing.Mover,
		slots: slots, guides: inSearch.Guides,
	}
	f := &Feature{slots, drafts, &carryPages{draftPages: drafts, carrier: &o.Filing.Carrier, catalogue: o.Catalogue}}
	f.fillDrafts(inSearch)
	f.mountStart(h, inSearch)
	f.mountDrafts(h)
	f.mountDossiers(h, inSearch)
	f.mountThumbnails(h)
	f.mountGuests(h, accounts)
	return f
}

// fillDrafts puts the case, the price and the time limits on the pages of a draft and its dossier.
func (f *Feature) fillDrafts(inSearch *catalogue.Feature) {
	f.Slots.Start.Add(carryCase)
	f.Slots.Form.Add(prefillImplied)
	f.Slots.Confirmation.Add(func(c *site.Request, s ConfirmationSlot) error {
		s.Page.Fee = inSearch.Guides.HasFee(c, s.Receipt.Dossier)
		return nil
	})
	f.Slots.Check.Add(func(c *site.Request, s DraftSlot[Check]) error {
		if s.Draft.Code == "" {
			checkCase(c, s.Draft, s.Page)
			s.Page.Limit = catalogue.LimitWords(c, s.Draft.Terms)
			s.Page.Price = inSearch.Guides.Price(c, s.Draft)
			s.Page.ResultTimes = inSearch.Pages.ResultTimes(c, s.Draft.Terms, c.Date())
		}
		return nil
	})
	f.fillListed(inSearch.Pages)
	f.Slots.Dossier.Add(func(c *site.Request, s DossierSlot) error {
		if v := s.Dossier; v.Accepted != 0 {
			s.Page.ResultTimes = inSearch.Pages.ResultTimes(c, v.Terms, directory.DateOf(v.Accepted.Time()))
		}
		return nil
	})
}

func (f *Feature) mountStart(h *site.Host, inSearch *catalogue.Feature) {
	o, applicant := h.Office, h.Auth.Applicant
	start := &StartPages{
		drafts: &o.Drafts, Offices: h.Offices, portalPages: inSearch.Pages,
		slots: f.Slots, draftPages: f.Drafts,
	}
	life := &lifePages{
		drafts: &o.Drafts, guidePages: inSearch.Guides, portalPages: inSearch.Pages,
	}
	h.Portal("GET /procedures/{code}/start", applicant(start.start))
	h.Portal("POST /procedures/{code}/start", applicant(start.startDo))
	h.Portal("GET POST /drafts/{id}/office", f.Drafts.OrSubmitted(start.changeOffice))
	h.Portal("GET /life/{event}/start", applicant(life.start))
	h.Portal("POST /life/{event}/start", applicant(life.startDo))
	h.Portal("GET /life/{event}/offices", applicant(life.start))
	h.Portal("POST /life/{event}/offices", applicant(life.startDo))
	h.Portal("GET /life/{event}/questions", applicant(life.formPage))
	h.Portal("GET POST /life/{event}/questions/{procedure}/{page}", applicant(life.formPage))
}

func (f *Feature) mountDrafts(h *site.Host) {
	o, applicant, draft := h.Office, h.Auth.Applicant, f.Drafts.OrSubmitted
	papers := &paperPages{draftPages: f.Drafts, repeats: h.Repeats, uploads: &o.Filing.Uploads}
	h.Portal("GET /drafts/{id}", draft(f.Drafts.draft))
	h.Portal("GET POST /drafts/{id}/questions/{page}", draft(f.Drafts.formPage))
	h.Portal("GET /drafts/{id}/form", draft(f.Drafts.questions))
	h.Portal("POST /drafts/{id}/form", draft(f.Drafts.questionsDo))
	h.Portal("GET /drafts/{id}/papers", draft(papers.papers))
	h.Portal("POST /drafts/{id}/papers", draft(papers.attach))
	h.Portal("POST /drafts/{id}/papers/remove", draft(papers.detach))
	h.Portal("POST /drafts/{id}/papers/piece", applicant(papers.piece))
	h.Portal("GET /drafts/{id}/files/{blob}", draft(f.Carry.Paper))
	h.Portal("GET /drafts/{id}/check", draft(f.Drafts.check))
	h.Portal("POST /drafts/{id}/submit", applicant(f.Drafts.submit))
	h.Portal("POST /drafts/{id}/update", draft(f.Drafts.update))
	h.Portal("GET /drafts/{id}/drop", draft(f.Drafts.askDrop))
	h.Portal("POST /drafts/{id}/drop", draft(f.Drafts.drop))
	h.Portal("GET /drafts/{id}/carry", draft(f.Carry.carry))
	h.Portal("GET /drafts/{id}/file", draft(f.Carry.file))
	h.Portal("GET /open/file", applicant(f.Carry.askFile))
	h.Portal("POST /open/file", applicant(f.Carry.takeFile))
}

func (f *Feature) mountDossiers(h *site.Host, inSearch *catalogue.Feature) {
	o, applicant := h.Office, h.Auth.Applicant
	mine := &myPages{
		drafts: &o.Drafts, carry: f.Carry, portal: &o.Portal, returns: &o.Returns,
		auth: h.Auth, slots: f.Slots, mandates: &o.Whom.Access,
	}
	inSearch.Slots.Home.Add(mine.onHome)
	f.Slots.Dossier.Add(mine.whileUnreachable)
	h.Portal("GET /submissions/{code}", applicant(mine.confirmation))
	h.Portal("GET /submissions/{code}/receipt", applicant(mine.receipt))
	h.Portal("GET /submissions/{code}/receipt.pdf", applicant(mine.receiptPDF))
	h.Portal("GET /dossiers", applicant(mine.dossiers))
	h.Portal("POST /dossiers/bring", applicant(f.Carry.bring))
	h.Portal("GET /dossiers/{code}", applicant(mine.dossier))
	h.Portal("GET /dossiers/{code}/files/{blob}", applicant(mine.file))
	h.Portal("GET /dossiers/{code}/files/{blob}/open", applicant(mine.openResult))
	h.Portal("GET /results", applicant(mine.wallet))
	h.Portal("GET /dossiers/{code}/calendar.ics", applicant(mine.calendar))
	h.Portal("POST /dossiers/{code}/correct", applicant(f.Carry.correct))
	h.Portal("POST /dossiers/{code}/again", applicant(f.Carry.again))
	h.Portal("POST /dossiers/{code}/reply", applicant(mine.reply))
	h.Portal("GET /dossiers/{code}/withdraw", applicant(mine.withdraw))
	h.Portal("POST /dossiers/{code}/withdraw", applicant(mine.withdrawDo))
}

func (f *Feature) mountThumbnails(h *site.Host) {
	o := h.Office
	p := &thumbnailPages{
		drafts: &o.Drafts, portal: &o.Portal, viewer: &o.Viewer, fetching: make(chan struct{}, maxFetching),
	}
	h.Portal("GET /drafts/{id}/files/{blob}/small", h.Auth.Applicant(p.ofDraft))
	h.Portal("GET /dossiers/{code}/files/{blob}/small", h.Auth.Applicant(p.ofDossier))
}

func (f *Feature) mountGuests(h *site.Host, accounts *account.Feature) {
	o := h.Office
	p := &guestPages{
		auth: h.Auth, guests: &o.Filing.Guests, limiter: h.Limiter, mover: &o.Filing.Mover, codes: accounts.Codes,
		openings: session.NewShelf[opening](o.Now, time.Hour),
	}
	h.Portal("GET /guest", p.details)
	h.Portal("POST /guest", p.detailsDo)

	tracking := &trackPages{guestPages: p, portal: &o.Portal, slots: f.Slots}
	h.Portal("GET /track", tracking.track)
	h.Portal("POST /track", tracking.trackDo)
	h.Portal("GET /open", p.open)
	h.Portal("POST /open", p.openDo)
	h.Portal("GET POST /open/code/{ticket}", p.confirm)
}
