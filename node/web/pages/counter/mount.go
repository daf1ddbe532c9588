// Package counter is the pages of the counter: receiving dossiers from people who come in person.
package counter

import (
	"slices"

	"motcua/directory"
	"motcua/node/catalogue/entered"
	"motcua/node/web/pages/account"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/mandate"
	"motcua/node/web/pages/portal"
	"motcua/node/web/pages/reuse"
	"motcua/node/web/site"
)

// Feature is what later features use of the counter.
type Feature struct {
	// Open reads a form of the counter from a request. It refuses whoever is no desk officer.
	Open func(*site.Request, directory.Account) (*Form, error)
}

// Mount mounts the receiving of dossiers from people who come in person.
func Mount(
	h *site.Host, inSearch *catalogue.Feature, atPortal *portal.Feature, mandates *mandate.Feature, held *reuse.Feature,
	atDesk *desk.Feature,
	accounts *account.Feature,
) *Feature {
	o := h.Office
	brought := &broughtPages{
		carrier: &o.Filing.Carrier, catalogue: o.Catalogue, drafts: &o.Drafts, mover: &o.Filing.Mover, roles: o.Roles,
	}
	p := &counterPages{
		brought: brought, confirmed: site.NewRepeats(), desk: &o.Desk,
		holdings: &o.Holdings, links: &o.Links,
		services: inSearch.Pages, replyDay: o.Acts.ReplyDay, lists: &o.Lists,
		offices: h.Offices, reception: &o.Reception, books: o.Certification,
		register: &o.Persons, roles: o.Roles, till: &o.Till, behalf: accounts.Behalf,
		memory: &entered.Memory{Env: o.Env},
		province: counterWhom{
			between: mandates.Pages.Desk.Between, finder: &o.Whom.Finder, matter: mandates.Pages.Matter,
			pages: held.Pages,
		},
	}
	h.Desk("GET POST /desk/counter", p.receive)
	h.Menu.Add(site.Entry{
		Group: site.MenuCounter, Rank: 10, Label: "nav.counter", Path: "/desk/counter", Icon: "in",
		For:   func(a directory.Account) bool { return slices.Contains(h.Office.Roles(a), directory.DeskOfficer) },
		Daily: site.Roles(directory.DeskOfficer),
	})
	h.Desk("POST /desk/counter/suggest", p.suggest)
	h.Desk("GET POST "+enterPath, p.enter)
	h.Desk("GET POST /desk/counter/copies", p.copies)
	h.Desk("GET POST /desk/counter/account", p.confirmAccount)
	h.Desk("GET /desk/counter/draft", p.atCounter(brought.ask))
	h.Desk("POST /desk/counter/draft", p.atCounter(brought.open))
	h.Desk("GET /desk/counter/draft/{id}/{blob}", p.atCounter(atPortal.Carry.Paper))
	return &Feature{Open: p.open}
}
