package web

import "motcua/node/office"

// oversightPages are those about time: what stands still, what is late and why.
type oversightPages struct {
	outages *outagePages
}

func (s *site) wireOversight(o *office.Office) {
	s.oversight.outages = &outagePages{outages: &o.Outages, clocks: &o.Clocks, lookup: s.lookup}
}

func (s *site) oversightRoutes(add func(string, handler)) {
	officer, h := s.gate.officer, s.oversight
	add("GET /desk/outages", officer(h.outages.list))
	add("POST /desk/outages", officer(h.outages.declare))
	add("GET /desk/outages/{id}", officer(h.outages.one))
	add("GET /desk/outages/{id}/notice", officer(h.outages.notice))
	add("POST /desk/outages/{id}/end", officer(h.outages.end))
	add("POST /desk/outages/{id}/order", officer(fresh(h.outages.order)))
}
