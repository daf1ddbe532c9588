// Package apikey is the pages of API keys and webhooks, as the office's admin manages them.
package apikey

import "motcua/node/web/site"

// Mount mounts the keys of programs that use the office's interface.
func Mount(h *site.Host) {
	o := h.Office
	p := &keyPages{
		keys: &o.Keys, secrets: site.NewRepeats(),
		webhooks: &o.Webhooks,
	}
	h.Desk("GET /desk/keys", p.list)
	h.Desk("GET /desk/keys/make", site.Reauthenticated(p.makeForm))
	h.Desk("POST /desk/keys/make", site.Reauthenticated(p.makeDo))
	h.Desk("GET /desk/keys/{id}/{change}", site.Reauthenticated(p.changeForm))
	h.Desk("POST /desk/keys/{id}/{change}", site.Reauthenticated(p.changeDo))
	h.Menu.Add(site.Entry{
		Group: site.MenuSystem, Rank: 20, Label: "keys.title", Path: "/desk/keys", Icon: "key",
		About: "about.keys", For: o.Rights.Leads,
	})
}
