package web

// mountOutage mounts the register of outages.
func mountOutage(h *host) {
	p := &outagePages{outages: &h.office.Outages, clocks: &h.office.Clocks, lookup: h.lookup}
	h.job(h.office.Clocks.Jobs()...)
	h.desk("GET /desk/outages", p.list)
	h.desk("POST /desk/outages", p.declare)
	h.desk("GET /desk/outages/{id}", p.one)
	h.desk("GET /desk/outages/{id}/notice", p.notice)
	h.desk("POST /desk/outages/{id}/end", p.end)
	h.desk("POST /desk/outages/{id}/order", fresh(p.order))
	h.menu.link(menuLead, 40, "outage.title", "/desk/outages", nil)
}
