// Package consultation is the pages of consultation: questions to other offices and outside bodies, financial duties,
// and partial results.
package consultation

import (
	"motcua/node/dossier/action"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/payment"
	"motcua/node/web/pages/portal"
	"motcua/node/web/site"
)

// Mount mounts the acts that involve other offices and outside bodies, and shows their state on the pages of a
// dossier.
func Mount(h *site.Host, atPortal *portal.Feature, atDesk *desk.Feature, payments *payment.Feature) {
	o := h.Office
	acts := &liaisonActs{
		liaison: &o.Liaison, fees: payments.Acts, rights: &o.Rights, scans: scanChecks{o.Proposals.Drafts},
	}
	mountConsultationActs(atDesk.Acts, acts)
	acts.mountAnswers(atDesk)
	acts.mountDispatch(atDesk)
	atPortal.Slots.Dossier.Add(func(c *site.Request, s portal.DossierSlot) error {
		s.Page.Liaison, s.Page.Standing.Do = LiaisonOf(c, s.Dossier), liaisonAdvice(c.Lang, s.Dossier, s.Page.Standing.Do)
		return nil
	})
	atDesk.Slots.Dossier.Add(func(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
		s.Page.Liaison, s.Page.Prints = LiaisonOf(c, s.Dossier), append(liaisonPrints(c, s.Dossier), s.Page.Prints...)
		return nil
	})
	atDesk.Slots.Act.Add(func(_ *site.Request, s desk.ActSlot) error {
		s.Page.Before = append(s.Page.Before, lateLinks(s.Act)...)
		return nil
	})
}

func mountConsultationActs(acts *desk.ActPages, h *liaisonActs) {
	acts.Handle(action.Consulted, desk.ActHandler{Do: h.consultOffices})
	acts.Handle(action.Opined, desk.ActHandler{Do: h.giveOpinion, Lead: leadWithQuestion})
	acts.Handle(action.Referred, desk.ActHandler{Do: h.writeOutside, Lead: leadOfLetter})
	acts.Handle(action.DutyAsked, desk.ActHandler{Do: h.writeOutside})
	acts.Handle(action.Lapsed, desk.ActHandler{Do: h.stopWaiting})
	acts.Handle(action.DutySettled, desk.ActHandler{Do: h.settleDuty})
	acts.Handle(action.PartReturned, h.fees.Settled(desk.ActHandler{Do: h.returnPart}))
	acts.Field(action.Question, desk.ActField{Show: h.askedWhatFields})
	acts.Field(action.Consultees, desk.ActField{Show: h.consulteeFields, Read: h.readConsultees})
	acts.Field(action.Addressee, desk.ActField{Show: h.addresseeFields, Read: h.readAddressee})
	acts.Field(action.Awaited, desk.ActField{Show: h.awaitedFields, Read: readAwaited})
	acts.Field(action.Opinion, desk.ActField{Show: h.opinionFields, Read: readOpinion})
	acts.Field(action.Settlement, desk.ActField{Show: settlementFields, Read: readSettlement})
	acts.Field(action.Enclosure, desk.ActField{Show: h.enclosureFields, Files: true})
	acts.Field(action.Part, desk.ActField{Show: h.partFields, Read: readPart})
	acts.Field(action.Remark, desk.ActField{Show: remarkFields})
}
