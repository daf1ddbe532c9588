// Package queue is the pages of the waiting hall: its kiosk, its screen, the calling of numbers, and appointments.
package queue

import (
	"motcua/directory"
	"motcua/node/casework/appointment"
	"motcua/node/integration/national/bridge"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/pages/portal"
	"motcua/node/web/site"
)

// Mount mounts the waiting hall and its appointments.
func Mount(h *site.Host, inSearch *catalogue.Feature, atPortal *portal.Feature) {
	o := h.Office
	p := &queuePages{
		lobby: &o.Lobby, rights: &o.Rights,
		signIns: &o.SignIns, staff: &o.Staff, bookings: h.Services.Bookings,
	}
	h.Portal("GET /hall", p.numbers)
	h.Portal("GET /hall/take", p.kiosk)
	h.Portal("POST /hall/take", p.takeNumber)
	h.Portal("GET POST /hall/arrive", p.arrive)
	h.Portal("GET /hall/numbers/{name}", p.number)
	h.Desk("GET /desk/hall", p.caller)
	h.Desk("POST /desk/hall", p.callerDo)
	h.Desk("POST /desk/hall/kiosk", p.openKiosk)
	h.Desk("GET /desk/hall/lines", p.lines)
	h.Desk("POST /desk/hall/lines", p.linesDo)
	h.Menu.Add(site.Entry{
		Group: site.MenuOffice, Rank: 60, Label: "hall.lines", Path: "/desk/hall/lines", Icon: "bell",
		About: "about.hall_lines", For: h.Office.Rights.IsAdmin,
	})
	h.Menu.Add(site.Entry{
		Group: site.MenuCounter, Rank: 40, Label: "hall.title", Path: "/desk/hall", Icon: "bell",
		About: "about.hall", Daily: site.Roles(directory.DeskOfficer), TabOf: "/desk/counter",
		Used: func(directory.Account) bool { return o.Lobby.InUse() },
	})
	mountPortalBookings(h, inSearch, atPortal)
	mountDeskBookings(h)
}

func mountPortalBookings(h *site.Host, inSearch *catalogue.Feature, atPortal *portal.Feature) {
	p := &portalBookings{service: h.Services.Bookings, auth: h.Auth, limiter: h.Limiter}
	h.Portal("GET POST "+bookingsPath, p.serve(bookAtPortal))
	h.Portal("GET POST "+bookingsPath+"/find", p.serve(findAtPortal))
	h.Portal("GET "+bookingsPath+"/{code}", p.serve(found(showAtPortal)))
	h.Portal("GET POST "+bookingsPath+"/{code}/move", p.serve(found((*booker).move)))
	h.Portal("GET POST "+bookingsPath+"/{code}/cancel", p.serve(found((*booker).cancel)))

	inSearch.Slots.Procedure.Add(func(_ *site.Request, s catalogue.ProcedureSlot) error {
		plan, err := p.service.Plan()
		s.Page.Bookable = plan.On || bridge.TermsAt(h.Office.Env).Bridge == h.Office.Code // which books for every office
		return err
	})
	atPortal.Slots.Needs.Add(p.addNeeds)
	atPortal.Slots.OtherCode.Add(func(_ *site.Request, s *portal.OtherCode) error {
		if code, _, ok := appointment.ParseCode(s.Code); ok {
			s.Path = bookingsPath + "/" + code
		}
		return nil
	})
}

func mountDeskBookings(h *site.Host) {
	p := &deskBookings{service: h.Services.Bookings, rights: &h.Office.Rights}
	h.Desk("GET POST "+deskBookingsPath, p.list)
	h.Desk("GET POST "+deskBookingsPath+"/new", p.serve(bookAtDesk))
	h.Desk("GET POST "+deskBookingsPath+"/{code}", p.show)
	h.Desk("GET POST "+deskBookingsPath+"/{code}/move", p.serve(found((*booker).move)))
	h.Desk("GET POST "+deskBookingsPath+"/{code}/cancel", p.serve(found((*booker).cancel)))
	h.Desk("GET POST "+planPath, p.plan)

	h.Menu.Add(site.Entry{
		Group: site.MenuCounter, Rank: 41, Label: "booking.list", Path: deskBookingsPath, Icon: "calendar",
		About: "about.bookings", Daily: site.Roles(directory.DeskOfficer), Count: p.count, TabOf: "/desk/counter",
		Used: func(directory.Account) bool { return p.service.InUse() },
	})
	h.Menu.Add(site.Entry{
		Group: site.MenuOffice, Rank: 61, Label: "booking.plan", Path: planPath, Icon: "calendar",
		About: "about.booking_plan", For: h.Office.Rights.IsAdmin,
	})
}
