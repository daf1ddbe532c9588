package web

import (
	"motcua/node/act"
	"motcua/node/page"
)

// mountConsultation mounts the acts of the work with others, and shows that work on the pages of a dossier.
func mountConsultation(h *host, atPortal *portalFeature, atDesk *deskFeature, payments *paymentFeature) {
	h.job(h.office.Liaison.Jobs()...)
	mountConsultationActs(atDesk.acts, &liaisonActs{liaison: &h.office.Liaison, fees: payments.acts})
	atPortal.slots.dossier.add(func(c *call, s myDossierSlot) error {
		s.page.Liaison, s.page.Standing.Do = liaisonOf(c, s.dossier), liaisonAdvice(c.l, s.dossier, s.page.Standing.Do)
		return nil
	})
	atDesk.slots.dossier.add(func(c *call, s dossierSlot[page.DeskDossier]) error {
		s.page.Liaison, s.page.Prints = liaisonOf(c, s.dossier), append(liaisonPrints(c, s.dossier), s.page.Prints...)
		return nil
	})
	atDesk.slots.act.add(func(_ *call, s actSlot) error {
		s.page.Before = append(s.page.Before, lateLinks(s.act)...)
		return nil
	})
}

func mountConsultationActs(acts *actPages, h *liaisonActs) {
	acts.handle(act.Consulted, actHandler{do: h.consultOffices})
	acts.handle(act.Opined, actHandler{do: h.giveOpinion, lead: leadWithQuestion})
	acts.handle(act.Referred, actHandler{do: h.writeOutside})
	acts.handle(act.DutyAsked, actHandler{do: h.writeOutside})
	acts.handle(act.Answered, actHandler{do: h.recordAnswer})
	acts.handle(act.Lapsed, actHandler{do: h.stopWaiting})
	acts.handle(act.DutySettled, actHandler{do: h.settleDuty})
	acts.handle(act.PartReturned, h.fees.settled(actHandler{do: h.returnPart}))
	acts.field(act.Question, actField{show: h.askedWhatFields})
	acts.field(act.Consultees, actField{show: h.consulteeFields, read: h.readConsultees})
	acts.field(act.Addressee, actField{show: h.addresseeFields, read: h.readAddressee})
	acts.field(act.Awaited, actField{show: awaitedFields, read: readAwaited})
	acts.field(act.Opinion, actField{show: opinionFields, read: readOpinion})
	acts.field(act.Settlement, actField{show: settlementFields, read: readSettlement})
	acts.field(act.Enclosure, actField{show: enclosureFields, files: true})
	acts.field(act.Part, actField{show: h.partFields, read: readPart})
	acts.field(act.Remark, actField{show: remarkFields})
}
