package web

// mountCounter mounts the receiving of dossiers from people who come in person.
func mountCounter(
	h *host, inSearch *searchFeature, atPortal *portalFeature, mandates *mandateFeature, held *reuseFeature,
	nation *nationalFeature,
) {
	o := h.office
	brought := &broughtPages{
		carrier: &o.Filing.Carrier, catalogue: o.Catalogue, drafts: &o.Drafts, mover: &o.Filing.Mover, roles: o.Roles,
	}
	p := &counterPages{
		brought: brought, catalogue: inSearch.pages.catalogue, confirmed: newRepeats(), desk: &o.Desk,
		holdings: &o.Holdings, ifToday: inSearch.pages.ifToday, inCharge: inSearch.pages.inCharge, links: &o.Links,
		lookup: h.lookup, nation: nation.facts, nextDay: o.Acts.NextDay, offices: h.Offices, reception: &o.Reception,
		register: &o.Persons, roles: o.Roles, till: &o.Till,
		province: counterWhom{
			between: mandates.pages.desk.Between, finder: &o.Whom.Finder, matter: mandates.pages.matter,
			pages: held.pages,
		},
	}
	h.desk("GET POST /desk/counter", p.receive)
	h.desk("GET POST /desk/counter/copies", p.copies)
	h.desk("GET POST /desk/counter/account", p.confirmAccount)
	h.desk("GET /desk/counter/draft", brought.atCounter(brought.ask))
	h.desk("POST /desk/counter/draft", brought.atCounter(brought.open))
	h.desk("GET /desk/counter/draft/{id}/{blob}", brought.atCounter(atPortal.carry.paper))
}
