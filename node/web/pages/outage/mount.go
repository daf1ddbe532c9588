// Package outage is the pages of the register of outages, and the orders that put due dates off for them.
package outage

import "motcua/node/web/site"

// Mount mounts the register of outages.
func Mount(h *site.Host) {
	p := &outagePages{outages: &h.Office.Outages, clocks: &h.Office.Clocks}
	h.Desk("GET /desk/outages", p.list)
	h.Desk("POST /desk/outages", p.declare)
	h.Desk("GET /desk/outages/{id}", p.one)
	h.Desk("GET /desk/outages/{id}/notice", p.notice)
	h.Desk("POST /desk/outages/{id}/end", p.end)
	h.Desk("POST /desk/outages/{id}/order", site.Reauthenticated(p.order))
	h.Menu.Add(site.Entry{
		Group: site.MenuLead, Rank: 60, Label: "outage.title", Path: "/desk/outages", Icon: "alert",
		About: "about.outage",
	})
}
