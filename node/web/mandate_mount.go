package web

import (
	"motcua/node/mandate"
	"motcua/node/premises"
)

// mandateFeature is what later features use of mandates.
type mandateFeature struct {
	pages *mandatePages
}

// mountMandate mounts the giving and ending of mandates, and lets an agent into the giver's drafts and dossiers.
func mountMandate(h *host, accounts *accountFeature, atPortal *portalFeature) *mandateFeature {
	w, citizen := &h.office.Whom, h.gate.citizen
	p := &mandatePages{
		access: &w.Access, catalogue: h.office.Catalogue, desk: mandate.Desk{Register: &w.Mandates}, lookup: h.lookup,
		register: &w.Mandates, visits: newRepeats(),
	}
	h.portal("GET /mandates", citizen(p.list))
	h.portal("GET POST /mandates/give", citizen(p.give))
	h.portal("GET POST /mandates/take", citizen(p.takeUp))
	h.portal("GET POST /mandates/{mandate}/end", citizen(p.end))
	h.portal("GET /for/{giver}", citizen(p.shelf))
	h.portal("GET POST /for/{giver}/{draft}", citizen(p.bring))
	h.desk("GET POST "+deskMandates, p.lookUp)
	h.desk("GET "+deskMandates+"/{visit}", p.visiting(p.deskList))
	h.desk("GET POST "+deskMandates+"/{visit}/give", p.visiting(p.deskGive))
	h.desk("GET POST "+deskMandates+"/{visit}/{mandate}/end", p.visiting(p.deskEnd))
	h.menu.link(menuWork, 40, "mandate.title", deskMandates, accounts.atCounter)

	h.agentSlot.add(func(c *call, who *premises.Citizen) (err error) {
		*who, err = p.acting(c, *who)
		return err
	})
	accounts.slots.recovered.add(func(c *call, s recovered) error {
		*s.next = p.reviewBefore(c, s.account, *s.next)
		return nil
	})
	atPortal.slots.dossiers.add(func(c *call, s dossiersSlot) error {
		s.page.Givers = p.givers(c, s.who)
		return nil
	})
	return &mandateFeature{p}
}
