// Package delivery is the pages of delivery: how a result is returned, also at another desk, and how a dossier is
// stopped or reopened.
package delivery

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier/action"
	"motcua/node/result/delivery/mailroom"
	"motcua/node/web/pages/account"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/payment"
	"motcua/node/web/pages/portal"
	"motcua/node/web/site"
)

// Mount mounts the ways in which a dossier ends: the return of its result, or a stop.
func Mount(
	h *site.Host, accounts *account.Feature, atPortal *portal.Feature, atDesk *desk.Feature, payments *payment.Feature,
) {
	o := h.Office
	p := &deliveryPages{
		drafts: &o.Drafts, endings: &o.Endings, fees: payments.Acts, portal: &o.Portal, returns: &o.Returns,
	}
	h.Portal("GET POST /drafts/{id}/delivery", atPortal.Drafts.OrSubmitted(p.ofDraft))
	h.Portal("GET POST /dossiers/{code}/delivery", h.Auth.Applicant(p.ofDossier))
	p.mountActs(atDesk.Acts)
	mountReturn(h, accounts, atDesk)

	atPortal.Slots.Tasks.Add(addTask)
	atPortal.Slots.Check.Add(func(c *site.Request, s portal.DraftSlot[portal.Check]) error {
		if d := s.Draft; !d.Corrects && !s.Page.Draft.Asked() { // else the page of the dossier changes it
			change := c.Base() + "/drafts/" + d.ID + "/delivery"
			s.Page.Groups = append(s.Page.Groups, deliveryFormOfDraft(s.Who, d).group(c, change))
		}
		return nil
	})
	atPortal.Slots.Dossier.Add(func(c *site.Request, s portal.DossierSlot) error {
		s.Page.News = append(s.Page.News, endingNews(c, s.Dossier)...)
		sayWay(c, s.Dossier, &s.Page.Standing)
		s.Page.Delivery = deliveryGroups(c, s.Dossier, c.Base()+"/dossiers/"+s.Page.Code+"/delivery")
		return nil
	})
	atDesk.Slots.Dossier.Add(func(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) (err error) {
		s.Page.News = slices.Concat(s.Page.News, endingNews(c, s.Dossier), p.paperNews(c, s.Dossier))
		s.Page.Delivery, err = p.deskDelivery(c, s.Dossier)
		return err
	})
}

func (h *deliveryPages) mountActs(acts *desk.ActPages) {
	acts.Handle(action.Returned, h.fees.Settled(desk.ActHandler{Do: h.returnResult, Lead: returnLead}))
	acts.Handle(action.PaperArrived, desk.ActHandler{Lead: arrivalLead})
	acts.Handle(action.DeliveryChosen, desk.ActHandler{Do: h.chooseDelivery})
	acts.Handle(action.Discontinued, desk.ActHandler{Do: h.discontinue, Lead: desk.StopLead})
	acts.Handle(action.Reopened, desk.ActHandler{Do: h.reopen})
	acts.Field(action.Delivery, desk.ActField{Show: h.returnFields, Read: readReturn})
	acts.Field(action.DeliveryChoice, desk.ActField{Show: choiceFields, Read: readChoice})
	acts.Field(action.Collector, desk.ActField{Show: collectorFields, Read: readCollector})
	acts.Field(action.StopGround, desk.ActField{Show: stopGroundFields, Read: readStopGround})
	acts.Field(action.ReopenFrom, desk.ActField{Show: reopenFields})
}

// mountReturn mounts the page on which results are handed over, those of other offices too.
func mountReturn(h *site.Host, accounts *account.Feature, atDesk *desk.Feature) {
	o := h.Office
	p := &returnPages{
		acts: atDesk.Acts, desk: &o.Desk, lists: &o.Lists, shelf: &o.Shelf, made: h.Downloads,
		searches: site.NewRepeats(), replacements: o.Proposals.Drafts.Replacements(), subjects: h.Services.Subjects,
		behalf: accounts.Behalf, guests: &o.Filing.Guests,
	}
	p.mailroom = mailroom.Service{Returns: &o.Returns, Rights: &o.Rights}
	mountMailroom(h, p.mailroom)

	atDesk.Slots.List.Add(p.countForCard)
	h.Desk("GET "+returnPath, p.open)
	h.Desk("POST "+returnPath, p.lookFor)
	h.Desk("POST "+returnPath+"/{chain}/{act}", p.handOver)
	h.Desk("POST "+returnPath+"/{chain}/replacement", p.handOverReplacement)
	h.Desk("POST "+returnPath+"/{chain}/came_back", p.handOverCameBack)
	h.Desk("GET "+shelfPath, func(c *site.Request, a directory.Account) error { return p.askFetch(c, a, nil, nil) })
	h.Desk("POST "+shelfPath, p.findSent)
	h.Desk("GET "+shelfPath+"/{chain}", func(c *site.Request, a directory.Account) error {
		return p.item(c, a, nil, nil)
	})
	h.Desk("POST "+shelfPath+"/{chain}", p.handOut)
	h.Desk("GET "+shelfPath+"/{chain}/{blob}", p.file)
	h.Menu.Add(site.Entry{
		Group: site.MenuCounter, Rank: 30, Label: "act.return", Path: returnPath, Also: []string{shelfPath}, Icon: "out",
		About: "about.return", Count: p.count, Daily: site.Roles(directory.DeskOfficer),
		For: func(a directory.Account) bool { return slices.Contains(o.Roles(a), directory.DeskOfficer) },
	})
}

// mountMailroom mounts the pages that follow results on paper.
func mountMailroom(h *site.Host, service mailroom.Service) {
	p := &mailPages{mailroom: service, shelf: &h.Office.Shelf, made: h.Downloads, importer: carrierImporter()}
	h.Desk("GET "+arrivalPath, p.arrivals)
	h.Desk("POST "+arrivalPath, p.arrivals)
	h.Desk("GET "+postPath, p.forPoster(p.post))
	h.Desk("POST "+postPath, p.forPoster(p.post))
	h.Desk("GET "+dispatchPath, p.forPoster(p.dispatchList))
	h.Desk("GET "+correctPath, p.forPoster(p.correct))
	h.Desk("POST "+newsPath, p.forPoster(p.news))
	h.Desk("POST "+carrierPath, p.forPoster(p.carrierFile))
	h.Desk("GET "+carrierPath+"/{id}", p.forPoster(p.preview))
	h.Desk("POST "+carrierPath+"/{id}", p.forPoster(p.preview))
	h.Menu.Attend(40, p.attention)
}
