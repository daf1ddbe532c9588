// Package mandate is the pages of authorisations: one person lets another file and follow dossiers.
package mandate

import (
	"motcua/node/casework/mandate"
	"motcua/node/store/env"
	"motcua/node/web/pages/account"
	"motcua/node/web/pages/portal"
	"motcua/node/web/site"
)

// Feature gives later features the mandates that a person holds.
type Feature struct {
	Pages *mandatePages
}

// Mount mounts the giving and ending of mandates, and lets an agent into the giver's drafts and dossiers.
func Mount(h *site.Host, accounts *account.Feature, atPortal *portal.Feature) *Feature {
	w, citizen := &h.Office.Whom, h.Auth.Citizen
	p := &mandatePages{
		access: &w.Access, catalogue: h.Office.Catalogue, Desk: mandate.Desk{Register: &w.Mandates},
		register: &w.Mandates, visits: site.NewRepeats(), behalf: accounts.Behalf, portal: &h.Office.Portal,
	}
	h.Portal("GET /mandates", citizen(p.list))
	h.Portal("GET POST /mandates/give", citizen(p.give))
	h.Portal("GET POST /mandates/take", citizen(p.takeUp))
	h.Portal("GET POST /mandates/{mandate}/end", citizen(p.end))
	h.Portal("GET /for/{giver}", citizen(p.shelf))
	h.Portal("GET POST /for/{giver}/{draft}", citizen(p.bring))
	h.Desk("GET POST "+deskMandates, p.lookUp)
	h.Desk("GET "+deskMandates+"/{visit}", p.visiting(p.deskList))
	h.Desk("GET POST "+deskMandates+"/{visit}/give", p.visiting(p.deskGive))
	h.Desk("GET POST "+deskMandates+"/{visit}/{mandate}/end", p.visiting(p.deskEnd))
	h.Menu.Add(site.Entry{
		Group: site.MenuCounter, Rank: 80, Label: "mandate.title", Path: deskMandates, Icon: "people",
		About: "about.mandate", For: accounts.AtCounter,
	})

	h.AgentSlot.Add(func(c *site.Request, who *env.Citizen) (err error) {
		*who, err = p.acting(c, *who)
		return err
	})
	accounts.Slots.Recovered.Add(func(c *site.Request, s account.Recovered) error {
		*s.Next = p.reviewBefore(c, s.Account, *s.Next)
		return nil
	})
	atPortal.Slots.Dossiers.Add(func(c *site.Request, s portal.DossiersSlot) error {
		s.Page.Givers = p.givers(c, s.Who)
		return nil
	})
	return &Feature{p}
}
