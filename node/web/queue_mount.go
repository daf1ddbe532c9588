package web

import "motcua/node/page"

// mountQueue mounts the waiting hall: its kiosk, its screen, and the calling of numbers.
func mountQueue(h *host) {
	o := h.office
	p := &hallPages{
		lobby: &o.Lobby, lookup: h.lookup, offices: h.Offices, rights: &o.Rights, script: page.HallScript(),
		signIns: &o.SignIns, staff: &o.Staff,
	}
	h.portal("GET /hall", p.numbers)
	h.portal("GET /hall/take", p.kiosk)
	h.portal("POST /hall/take", p.takeNumber)
	h.portal("GET /hall/numbers/{name}", p.number)
	h.desk("GET /desk/hall", p.caller)
	h.desk("POST /desk/hall", p.callerDo)
	h.desk("POST /desk/hall/kiosk", p.openKiosk)
	h.desk("GET /desk/hall/lines", p.lines)
	h.desk("POST /desk/hall/lines", p.linesDo)
	h.menu.link(menuWork, 10, "hall.title", "/desk/hall", nil)
}
