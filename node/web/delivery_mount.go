package web

import (
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/page"
)

// mountDelivery mounts the ways in which a dossier ends: the return of its result, or a stop.
func mountDelivery(h *host, atPortal *portalFeature, atDesk *deskFeature, payments *paymentFeature) {
	o := h.office
	p := &deliveryPages{
		drafts: &o.Drafts, endings: &o.Endings, fees: payments.acts, portal: &o.Portal, returns: &o.Returns,
	}
	h.portal("GET POST /drafts/{id}/delivery", atPortal.drafts.orSubmitted(p.ofDraft))
	h.portal("GET POST /dossiers/{code}/delivery", h.gate.applicant(p.ofDossier))
	p.mountActs(atDesk.acts)
	mountShelf(h)

	atPortal.slots.check.add(func(c *call, s draftSlot[page.Check]) error {
		if d := s.draft; !d.Corrects && !s.page.Draft.Asked() { // else the page of the dossier changes it
			change := c.base() + "/drafts/" + d.ID + "/delivery"
			s.page.Groups = append(s.page.Groups, deliveryGroup(c, d.Delivery, d.Office.Code, change))
		}
		return nil
	})
	atPortal.slots.dossier.add(func(c *call, s myDossierSlot) error {
		s.page.News = append(s.page.News, endingNews(c, s.dossier)...)
		s.page.Delivery = deliveryGroups(c, s.dossier, c.base()+"/dossiers/"+s.page.Code+"/delivery")
		return nil
	})
	atDesk.slots.dossier.add(func(c *call, s dossierSlot[page.DeskDossier]) (err error) {
		s.page.News = append(s.page.News, endingNews(c, s.dossier)...)
		s.page.Delivery, err = p.deskDelivery(c, s.dossier)
		return err
	})
}

func (h *deliveryPages) mountActs(acts *actPages) {
	acts.handle(act.Returned, h.fees.settled(actHandler{do: h.returnResult, lead: returnLead}))
	acts.handle(act.DeliveryChosen, actHandler{do: h.chooseDelivery})
	acts.handle(act.Discontinued, actHandler{do: h.discontinue, lead: stopLead})
	acts.handle(act.Reopened, actHandler{do: h.reopen})
	acts.field(act.Delivery, actField{show: h.returnFields, read: readMethod})
	acts.field(act.DeliveryChoice, actField{show: choiceFields, read: readChoice})
	acts.field(act.Collector, actField{show: collectorFields, read: readCollector})
	acts.field(act.StopGround, actField{show: stopGroundFields, read: readStopGround})
	acts.field(act.ReopenFrom, actField{show: reopenFields})
}

// mountShelf mounts the results of other offices that are collected at this desk.
func mountShelf(h *host) {
	o := h.office
	p := &shelfPages{lookup: h.lookup, made: h.made, shelf: &o.Shelf}
	h.desk("GET "+shelfPath, func(c *call, a directory.Account) error { return p.list(c, a, nil, nil) })
	h.desk("POST "+shelfPath, p.find)
	h.desk("GET "+shelfPath+"/{chain}", func(c *call, a directory.Account) error { return p.item(c, a, nil, nil) })
	h.desk("POST "+shelfPath+"/{chain}", p.handOut)
	h.desk("GET "+shelfPath+"/{chain}/{blob}", p.file)
	h.menu.link(menuWork, 120, "delivery.shelf", shelfPath, nil)
	h.menu.attend(90, func(c *call, a directory.Account) ([]page.Count, error) {
		all, err := o.Shelf.Waiting(a)
		return []page.Count{{Label: c.l.T("delivery.shelf"), URL: c.base() + shelfPath, N: len(all)}}, err
	})
}
