package web

// mountIntegration mounts the keys of programs that use the office's interface.
func mountIntegration(h *host) {
	o := h.office
	p := &keyPages{
		keys: &o.Keys, lookup: h.lookup, mandates: &o.Keys, repeats: h.repeats, secrets: newRepeats(),
		webhooks: &o.Webhooks,
	}
	h.job(o.Feed.Jobs()...)
	h.job(o.Webhooks.Jobs()...)
	h.desk("GET /desk/keys", p.list)
	h.desk("GET /desk/keys/make", fresh(p.makeForm))
	h.desk("POST /desk/keys/make", fresh(p.makeDo))
	h.desk("GET /desk/keys/{id}/{change}", fresh(p.changeForm))
	h.desk("POST /desk/keys/{id}/{change}", fresh(p.changeDo))
	h.menu.link(menuOffice, 20, "keys.title", "/desk/keys", o.Rights.Leads)
}
